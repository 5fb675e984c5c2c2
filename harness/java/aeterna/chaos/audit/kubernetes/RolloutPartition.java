package aeterna.chaos.audit.kubernetes;

import aeterna.chaos.audit.About;
import aeterna.chaos.audit.Findings;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.PodController;
import aeterna.chaos.audit.Severity;

/** A StatefulSet with a rolling update partition. */
record RolloutPartition() implements PodRule {
    private static final About ABOUT = new About(
            "half-updated",
            Severity.WARNING,
            "The pods below the partition keep the old version, even when they are recreated.",
            "Remove the partition when the new version is verified.",
            "https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#partitions",
            "RollingUpdateScenario");

    @Override
    public About about() {
        return ABOUT;
    }

    @Override
    public void look(PodController pods, Manifests manifests, Findings findings) {
        Written.value(pods.object(), "spec", "updateStrategy", "rollingUpdate", "partition")
                .filter(partition -> partition.text().matches("[1-9]\\d*"))
                .ifPresent(partition -> findings.at(
                        partition,
                        pods.id(),
                        "pods with an ordinal below " + partition.text() + " are not updated",
                        "spec: {updateStrategy: {rollingUpdate: {partition: 0}}}"));
    }
}
