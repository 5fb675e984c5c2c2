package aeterna.chaos.audit.kubernetes.pods;

import aeterna.chaos.audit.Findings;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.Rule.ManifestCheck;
import aeterna.chaos.audit.Rule.SubjectCheck;
import aeterna.chaos.manifest.PodController;
import java.util.List;
import java.util.stream.Stream;

/** Applies checks to the long-running workloads, one at a time. Their findings are {@link Findings#of} that workload. */
public final class WorkloadCheck {
    private WorkloadCheck() {}

    /** Applies a check to each of the {@link #written} workloads. */
    public static ManifestCheck of(SubjectCheck<PodController> check) {
        return (manifests, findings) ->
                written(manifests).forEach(pods -> check.check(pods, manifests, findings.of(pods)));
    }

    /** Also applies the check to DaemonSets, whose pods never move to another node. */
    public static ManifestCheck includingDaemonSets(SubjectCheck<PodController> check) {
        return (manifests, findings) -> {
            var daemons = manifests.podControllers().stream()
                    .filter(pods -> pods.kind().equals("DaemonSet") && !Placement.isBesideTheStack(pods));
            Stream.concat(written(manifests), daemons).forEach(pods -> check.check(pods, manifests, findings.of(pods)));
        };
    }

    /** The long-running workloads of the input. Those that an operator creates are left out: most of their fields are unknown. */
    public static Stream<PodController> written(Manifests manifests) {
        // Cached, because most rules need it.
        record CheckedWorkloads(List<PodController> workloads) {}
        return manifests
                .once(
                        CheckedWorkloads.class,
                        any -> new CheckedWorkloads(manifests.podControllers().stream()
                                .filter(pods -> pods.isLongRunning()
                                        && manifests.isDeclared(pods.object())
                                        // A borrowed pod template is checked with its Deployment.
                                        && !pods.object().has("spec", "workloadRef")
                                        && !Placement.isBesideTheStack(pods))
                                .toList()))
                .workloads()
                .stream();
    }
}
