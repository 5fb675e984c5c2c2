package aeterna.chaos.custom.deploy;

import aeterna.chaos.manifest.DataStore;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.OperatorKind;
import aeterna.chaos.manifest.OperatorKind.KindTrait;
import aeterna.chaos.manifest.PodClaims;
import aeterna.chaos.manifest.PodTemplates;
import aeterna.chaos.yaml.Yaml;

/** Recognises the objects whose pods hold data, including the custom resources of unknown operators. */
public final class DataOwners {
    private static final String POD_COUNT =
            "replicas(Count)?|replicaCount|instances|numberOfInstances|size|clusterSize|members|count";
    private static final String VOLUME =
            "storage|storageConfig|persistence|volume|volumeSpec|\\w*[vV]olumeClaim(Templates?|Spec)";
    private static final String STORE_KIND =
            "(?i).*(postgres(ql)?|mysql|mariadb|mongodb|redis|valkey|etcd|elasticsearch|opensearch|cassandra|zookeeper)"
                    + "(cluster|failover|replication)?";

    private DataOwners() {}

    /** Whether an operator seems to run pods for it: its kind is known, or its spec has a number of pods at any depth. */
    public static boolean hasOperatorPods(Yaml object) {
        return OperatorKind.of(object).has(KindTrait.RUNS_PODS)
                || (KubeObjects.isCustom(object)
                        && (KubeObjects.specValues(object, POD_COUNT)
                                        .anyMatch(count -> count.numberAt().orElse(0) > 0)
                                || (KubeObjects.kind(object).matches(STORE_KIND)
                                        && KubeObjects.specValues(object, VOLUME)
                                                .anyMatch(Yaml::isMapping))));
    }

    /** Whether it is a workload or a custom resource that runs a data store or has persistent volumes. */
    public static boolean holdsData(Yaml object) {
        if (KubeObjects.isCustom(object)) {
            return hasOperatorPods(object)
                    && (OperatorKind.of(object).has(KindTrait.STORES_DATA)
                            || KubeObjects.kind(object).matches(STORE_KIND)
                            || KubeObjects.specValues(object, VOLUME)
                                    .anyMatch(volume -> volume.isMapping() || volume.isList()));
        }
        return KubeObjects.kind(object).matches("Deployment|StatefulSet")
                && !object.is("0", "spec", "replicas")
                && (DataStore.in(object).isPresent()
                        || PodTemplates.spec(object)
                                .flatMap(pod -> PodClaims.writtenHostPaths(pod).findAny())
                                .isPresent()
                        || KubeObjects.specValues(object, "volumeClaimTemplates|persistentVolumeClaim")
                                .anyMatch(claim -> !claim.scalarText().isEmpty()));
    }
}
