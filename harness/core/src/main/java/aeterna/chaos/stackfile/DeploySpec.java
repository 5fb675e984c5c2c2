package aeterna.chaos.stackfile;

import aeterna.chaos.yaml.Yaml;
import java.util.List;

/**
 * The {@code deploy} key of a stack file.
 *
 * @param ordered false for a single local source that is not in a list: its objects are applied all at once
 */
public record DeploySpec(Yaml place, List<DeployStep> steps, boolean ordered, TestChanges changes) {
    /** The manifests, charts and kustomizations that it names by their paths. */
    public List<ManifestSource> localSources() {
        return steps.stream()
                .filter(DeployStep.ApplyStep.class::isInstance)
                .flatMap(step -> ((DeployStep.ApplyStep) step).source().stream())
                .filter(source -> source.remote().isEmpty())
                .toList();
    }

    public DeploySpec with(TestChanges others) {
        return new DeploySpec(place, steps, ordered || !others.equals(TestChanges.NONE), others);
    }
}
