package aeterna.chaos.fault.change;

import aeterna.chaos.cluster.ObjectId;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.yaml.Yaml;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * What the stack supplies for one change.
 *
 * @param directory that of the file which declares the change
 * @param images the references that the nodes have, by the reference as written
 * @param objects the manifests to apply, in order, each with its namespace
 * @param upgrade prepares the change instead if it is a chart, given the limit of each hook
 */
public record ChangeSource(
        String namespace,
        Path directory,
        Map<String, String> images,
        Map<ObjectId, Yaml> objects,
        Optional<BiFunction<Testbed, Duration, HelmUpgrade>> upgrade) {}
