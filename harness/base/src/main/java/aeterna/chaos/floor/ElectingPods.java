package aeterna.chaos.floor;

import aeterna.chaos.manifest.OperatorResources;
import aeterna.chaos.manifest.PodTemplates;
import aeterna.chaos.model.FailureMode;
import aeterna.chaos.yaml.Yaml;
import java.util.Optional;

/**
 * Pods that elect a leader with timers that no formula models. Kubernetes' timers are still a lower bound, but the recovery time is
 * unknown.
 *
 * @param pods the recovery without the election
 * @param system what holds the election, such as {@code etcd}
 */
record ElectingPods(Formula pods, String system) implements Formula {
    /** The formula of a workload: these pods if it is annotated or recognised as a quorum, otherwise the given formula. */
    static Formula of(Yaml workload, Formula pods, Configuration configuration) {
        var pod = PodTemplates.spec(workload).orElse(workload);
        var declared = workload.textAt("metadata", "annotations", OperatorResources.NEEDS_MAJORITY);
        return declared.map(name -> name.equals("true") ? "the application" : name)
                .or(() -> QuorumSystem.in(
                                pod, pattern -> configuration.related().configures(pod, pattern))
                        .filter(system -> configuration.replicas(workload) > 1)
                        .map(QuorumSystem::label))
                .filter(name -> !name.equals("false"))
                .<Formula>map(name -> new ElectingPods(pods, name))
                .orElse(pods);
    }

    @Override
    public String object() {
        return pods.object();
    }

    @Override
    public RecoveryTime after(FailureMode failureMode) {
        return pods.after(failureMode);
    }

    @Override
    public Optional<String> unknownTimer() {
        return Optional.of("the leader election of " + system + ", which is not modelled");
    }
}
