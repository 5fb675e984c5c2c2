package aeterna.chaos.audit.kubernetes.pods;

import aeterna.chaos.audit.Findings;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.PodController;
import aeterna.chaos.audit.Rule.ManifestCheck;
import java.util.List;
import java.util.stream.Stream;

/** A check that examines the long-running workloads one at a time. */
@FunctionalInterface
public interface WorkloadCheck {
    void look(PodController pods, Manifests manifests, Findings findings);

    /** Applies a check to each of the {@link #written} workloads. */
    static ManifestCheck of(WorkloadCheck check) {
        return (manifests, findings) ->
                written(manifests).forEach(pods -> check.look(pods, manifests, findings.of(pods)));
    }

    /** Also applies the check to DaemonSets, whose pods never move to another node. */
    static ManifestCheck includingDaemonSets(WorkloadCheck check) {
        return (manifests, findings) -> {
            var daemons = manifests.podControllers().stream()
                    .filter(pods -> pods.kind().equals("DaemonSet") && !Placement.isBesideTheStack(pods));
            Stream.concat(written(manifests), daemons).forEach(pods -> check.look(pods, manifests, findings.of(pods)));
        };
    }

    /** The long-running workloads of the input. Those that an operator creates are left out: most of their fields are unknown. */
    static Stream<PodController> written(Manifests manifests) {
        // Cached, because most rules need it.
        record CheckedWorkloads(List<PodController> workloads) {}
        return manifests
                .once(
                        CheckedWorkloads.class,
                        any -> new CheckedWorkloads(manifests.podControllers().stream()
                                .filter(pods -> pods.isLongRunning()
                                        && manifests.isDeclared(pods.object())
                                        && !Placement.isBesideTheStack(pods))
                                .toList()))
                .workloads()
                .stream();
    }
}
