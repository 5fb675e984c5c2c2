package aeterna.chaos.expect;

import aeterna.chaos.model.Expectation;
import aeterna.chaos.yaml.Yaml;

/**
 * An entry of {@code expected} in a stack file.
 *
 * @param fault the name of the experiment or fault kind, with its position in the file
 */
public record ExpectedVerdict(Yaml fault, Expectation expectation) {}
