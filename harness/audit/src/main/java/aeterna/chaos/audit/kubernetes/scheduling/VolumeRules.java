package aeterna.chaos.audit.kubernetes.scheduling;

import aeterna.chaos.audit.Findings;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.Rule;
import aeterna.chaos.audit.Severity;
import aeterna.chaos.audit.kubernetes.pods.Remedies;
import aeterna.chaos.audit.kubernetes.pods.UpdateStrategy;
import aeterna.chaos.audit.kubernetes.pods.WorkloadCheck;
import aeterna.chaos.manifest.Backends;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.OperatorKind;
import aeterna.chaos.manifest.PodClaims;
import aeterna.chaos.manifest.PodController;
import aeterna.chaos.manifest.StorePods;
import aeterna.chaos.yaml.Yaml;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The rules for volumes and StorageClasses. */
public final class VolumeRules {
    private VolumeRules() {}

    /** A rolling update of a single pod with a ReadWriteOnce volume. */
    public static final Rule ROLLOUT_WITH_RWO_VOLUME = new Rule(
            "volume-taken",
            Severity.WARNING,
            "A rollout hangs if the new pod is scheduled on another node. It waits for the volume, which the old pod keeps"
                    + " until the new pod is ready.",
            "Set spec.strategy.type to Recreate, or use a ReadWriteMany volume.",
            "https://kubernetes.io/docs/concepts/storage/persistent-volumes/#access-modes",
            "RollingUpdateScenario",
            WorkloadCheck.of(VolumeRules::rolloutWithRwoVolume));

    private static void rolloutWithRwoVolume(PodController pods, Manifests manifests, Findings findings) {
        if (pods.kind().equals("Deployment") && pods.replicas() == 1 && UpdateStrategy.mostAway(pods) == 0) {
            PodClaims.sharedOfOneNode(manifests, pods).stream()
                    .findFirst()
                    .ifPresent(claim -> findings.at(
                            pods.object().atOrSelf("spec", "strategy"),
                            pods.id(),
                            "the new pod starts before the old pod releases the claim "
                                    + KubeObjects.displayName(claim),
                            Remedies.ofSpec(Remedies.RECREATE)));
        }
    }

    /** Several replicas that share a ReadWriteOnce volume. */
    public static final Rule SHARED_RWO_VOLUME = new Rule(
            "volume-shared",
            Severity.ERROR,
            "Only the pods on one node can start, so the failure of that node takes down the whole service.",
            "Use a ReadWriteMany volume. Use a StatefulSet with volumeClaimTemplates only if the application replicates its data.",
            "https://kubernetes.io/docs/concepts/storage/persistent-volumes/#access-modes",
            WorkloadCheck.of(VolumeRules::sharedRwoVolume));

    private static void sharedRwoVolume(PodController pods, Manifests manifests, Findings findings) {
        if (pods.replicas() > 1) {
            PodClaims.sharedOfOneNode(manifests, pods).stream()
                    .findFirst()
                    .ifPresent(claim -> findings.counting(pods)
                            // Pods that are kept on one node on purpose do start.
                            .atMost(
                                    Severity.WARNING,
                                    pods.pod().has("affinity", "podAffinity")
                                            || pods.pod().has("nodeSelector", PodController.HOSTNAME)
                                            || pods.pod().has("nodeName"))
                            .at(
                                    claim.atOrSelf("spec", "accessModes"),
                                    pods.id(),
                                    pods.replicas() + " pods share the claim " + KubeObjects.displayName(claim)
                                            + ", which only one node can mount"));
        }
    }

    /** A single pod with a ReadWriteOnce volume. */
    public static final Rule SINGLE_POD_WITH_RWO_VOLUME = new Rule(
            "volume-holds-pod",
            Severity.WARNING,
            "If the volume is local or zonal and its node or zone fails, the pod cannot start elsewhere.",
            "Run several replicas that replicate the data, each with its own volume, or use storage that spans zones.",
            "https://kubernetes.io/docs/reference/labels-annotations-taints/#topologykubernetesiozone",
            "ZoneOutageScenario",
            WorkloadCheck.of(VolumeRules::singlePodWithRwoVolume));

    private static void singlePodWithRwoVolume(PodController pods, Manifests manifests, Findings findings) {
        if (pods.voters() != 1 || pods.replicasDoubt().isPresent()) {
            return;
        }
        Stream.concat(
                        PodClaims.sharedOfOneNode(manifests, pods).stream(),
                        pods.object().listAt("spec", "volumeClaimTemplates").stream()
                                .filter(PodClaims::isOfOneNode))
                .findFirst()
                .ifPresent(claim -> findings.at(
                        pods.object(),
                        pods.id(),
                        "the only pod is tied to volume " + KubeObjects.displayName(claim)
                                + ", which most storage keeps in one zone"));
    }

    /** A StorageClass for zonal or local volumes with immediate binding. */
    public static final Rule IMMEDIATE_VOLUME_BINDING = new Rule(
            "volume-bound-early",
            Severity.WARNING,
            "A volume can be created in a zone where its pod cannot run. The pod then stays Pending.",
            "Set volumeBindingMode: WaitForFirstConsumer. The field is immutable, so recreate the StorageClass.",
            "https://kubernetes.io/docs/concepts/storage/storage-classes/#volume-binding-mode",
            Rule.forKind("StorageClass", VolumeRules::immediateVolumeBinding));

    /** Provisioners of zonal or node-local volumes. */
    private static final Set<String> ZONAL_PROVISIONERS = Set.of(
            "disk.csi.azure.com",
            "ebs.csi.aws.com",
            "ebs.csi.eks.amazonaws.com",
            "kubernetes.io/aws-ebs",
            "kubernetes.io/azure-disk",
            "kubernetes.io/gce-pd",
            "kubernetes.io/no-provisioner",
            "pd.csi.storage.gke.io",
            "rancher.io/local-path");

    private static void immediateVolumeBinding(Yaml storageClass, Manifests manifests, Findings findings) {
        if (storageClass
                        .textAt("provisioner")
                        .filter(ZONAL_PROVISIONERS::contains)
                        .isPresent()
                && !storageClass.is("WaitForFirstConsumer", "volumeBindingMode")) {
            findings.at(
                    storageClass.atOrSelf("volumeBindingMode"),
                    KubeObjects.id(storageClass),
                    "volumes are bound before their pods are scheduled",
                    "volumeBindingMode: WaitForFirstConsumer");
        }
    }

    /** A data store without a persistent volume. */
    public static final Rule STORE_WITHOUT_VOLUME = new Rule(
            "data-in-pod",
            Severity.ERROR,
            "The pod's data is lost when the pod is deleted, evicted or updated.",
            "Mount a PersistentVolumeClaim at the data directory. In a StatefulSet, use volumeClaimTemplates. With"
                    + " Strimzi, use storage of type persistent-claim.",
            "https://kubernetes.io/docs/concepts/storage/volumes/#emptydir",
            VolumeRules::storeWithoutVolume);

    private static final Set<String> EPHEMERAL_VOLUME_KEYS =
            Set.of("configMap", "downwardAPI", "emptyDir", "ephemeral", "name", "projected", "secret");

    private static void storeWithoutVolume(Manifests manifests, Findings findings) {
        WorkloadCheck.of(VolumeRules::checkStoreVolumes).check(manifests, findings);
        Stream.of(OperatorKind.KAFKA, OperatorKind.KAFKA_NODE_POOL)
                .flatMap(kind -> manifests.ofKind(kind).stream())
                .forEach(resource -> Stream.of(
                                resource.at("spec"), resource.at("spec", "kafka"), resource.at("spec", "zookeeper"))
                        .flatMap(Optional::stream)
                        .forEach(nodes -> nodes.matching("ephemeral", "storage", "type")
                                .ifPresent(type -> findings.atMost(
                                                Severity.WARNING,
                                                nodes.numberAt("replicas").orElse(0) != 1)
                                        .at(type, KubeObjects.id(resource), "the storage is ephemeral"))));
    }

    private static void checkStoreVolumes(PodController pods, Manifests manifests, Findings findings) {
        var lasting = Stream.concat(
                        pods.pod().listAt("volumes").stream()
                                .filter(volume -> volume.isMapping()
                                        && !EPHEMERAL_VOLUME_KEYS.containsAll(
                                                volume.map().keySet()))
                                .flatMap(volume -> volume.textAt("name").stream()),
                        pods.object().listAt("spec", "volumeClaimTemplates").stream()
                                .map(KubeObjects::displayName))
                .collect(Collectors.toSet());
        pods.containers().stream()
                // With a command, the image may be running a client tool.
                .filter(container -> StorePods.keepsData(container)
                        && (!container.has("command")
                                || !container.listAt("ports").isEmpty()))
                .filter(container -> Stream.of("volumeMounts", "volumeDevices")
                        .flatMap(mounts -> container.listAt(mounts).stream())
                        .flatMap(mount -> mount.textAt("name").stream())
                        .noneMatch(lasting::contains))
                .forEach(container -> findings
                        // Replicas may restore each other, and a sidecar may be a cache.
                        .atMost(
                                Severity.WARNING,
                                pods.voters() > 1
                                        || !StorePods.isCertain(container)
                                        || !Backends.containers(manifests.selecting("Service", pods), pods).stream()
                                                .allMatch(served ->
                                                        Backends.name(served).equals(Backends.name(container))))
                        .at(
                                container,
                                pods.id(),
                                container.textAt("image").orElse("the data store") + " has no persistent volume"));
    }

    /** Pods that write to a hostPath volume. */
    public static final Rule WRITABLE_HOST_PATH = new Rule(
            "data-on-node",
            Severity.WARNING,
            "A pod that starts on another node, for example after a node failure, does not find its data.",
            "Use a PersistentVolumeClaim, or mount the directory with readOnly: true.",
            "https://kubernetes.io/docs/concepts/storage/volumes/#hostpath",
            WorkloadCheck.of(VolumeRules::writableHostPath));

    private static void writableHostPath(PodController pods, Manifests manifests, Findings findings) {
        PodClaims.writtenHostPaths(pods.pod())
                .forEach(path ->
                        findings.at(path, pods.id(), "the pods write to " + path.text() + " on their current node"));
    }
}
