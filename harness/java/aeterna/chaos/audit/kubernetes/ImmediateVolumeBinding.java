package aeterna.chaos.audit.kubernetes;

import aeterna.chaos.audit.About;
import aeterna.chaos.audit.Findings;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.Rule;
import aeterna.chaos.audit.Severity;
import java.util.Set;

/** A StorageClass for zonal or local volumes with immediate binding. */
record ImmediateVolumeBinding() implements Rule {
    private static final About ABOUT = new About(
            "volume-bound-early",
            Severity.WARNING,
            "A volume can be created in a zone where its pod cannot run. The pod then stays Pending.",
            "Set volumeBindingMode: WaitForFirstConsumer. The field is immutable, so recreate the StorageClass.",
            "https://kubernetes.io/docs/concepts/storage/storage-classes/#volume-binding-mode");

    /** Those that make volumes in one zone, or on one node. */
    private static final Set<String> BOUND = Set.of(
            "disk.csi.azure.com",
            "ebs.csi.aws.com",
            "ebs.csi.eks.amazonaws.com",
            "kubernetes.io/aws-ebs",
            "kubernetes.io/azure-disk",
            "kubernetes.io/gce-pd",
            "kubernetes.io/no-provisioner",
            "pd.csi.storage.gke.io",
            "rancher.io/local-path");

    @Override
    public About about() {
        return ABOUT;
    }

    @Override
    public void look(Manifests manifests, Findings findings) {
        for (var storageClass : manifests.ofKind("StorageClass")) {
            if (storageClass.textAt("provisioner").filter(BOUND::contains).isPresent()
                    && !Written.says(storageClass, "WaitForFirstConsumer", "volumeBindingMode")) {
                findings.at(
                        storageClass.at("volumeBindingMode").orElse(storageClass),
                        Manifests.id(storageClass),
                        "volumes are bound before their pods are scheduled",
                        "volumeBindingMode: WaitForFirstConsumer");
            }
        }
    }
}
