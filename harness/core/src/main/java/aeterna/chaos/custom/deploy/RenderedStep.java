package aeterna.chaos.custom.deploy;

import aeterna.chaos.yaml.Yaml;
import java.time.Duration;
import java.util.Optional;

/** An entry of a {@code deploy} list that is ready to be carried out. */
public sealed interface RenderedStep permits RenderedSource, SetupCommand {
    /** The position of its path, URL or command in the stack file. */
    Yaml place();

    /** How long it may take; empty for the value of {@code --steady-within}. */
    Optional<Duration> timeout();

    /** A checksum of what can be done only once in a deployment; empty if the whole step can be repeated. */
    Optional<String> fingerprint();
}
