package aeterna.chaos.audit.input;

import aeterna.chaos.yaml.Yaml;
import java.nio.file.Path;

/** Renders Helm charts and Kustomize overlays. A failure is a {@link aeterna.chaos.model.Problem}. */
public interface ManifestRenderer {
    /** The output of {@code helm template} for a chart directory or archive. */
    String chart(Path chart);

    /** The output of {@code kustomize build} for a directory. */
    String overlay(Path directory);

    /** Whether installing the chart creates this rendered object. Helm also renders tests and hooks for other events. */
    boolean isInstalled(Yaml object);
}
