package aeterna.chaos.manifest;

import aeterna.chaos.yaml.Yaml;
import java.util.Optional;

/**
 * An environment variable of a container.
 *
 * @param entry the item of {@code env} or {@code envFrom} that defines it
 * @param value empty if it is in a Secret, or not in the manifests
 * @param source the ConfigMap or Secret that it comes from
 * @param key its key in that source
 */
public record ContainerVariable(
        String name, Yaml entry, Optional<Yaml> value, Optional<ConfigReference> source, String key) {}
