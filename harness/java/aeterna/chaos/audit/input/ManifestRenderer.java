package aeterna.chaos.audit.input;

import aeterna.chaos.yaml.Yaml;
import java.nio.file.Path;
import java.util.List;

/** Renders Helm charts and Kustomize overlays. A failure is a {@link aeterna.chaos.model.Problem}. */
public interface ManifestRenderer {
    /** The output of {@code helm template} for a chart that is installed after the given objects. */
    String chart(InputChart chart, List<Yaml> earlier);

    /** The output of {@code kustomize build} for a directory. */
    String overlay(Path directory);

    /** Whether installing the chart creates this rendered object. Helm also renders tests and hooks for other events. */
    boolean isInstalled(Yaml object);
}
