package aeterna.chaos.custom.deploy;

import aeterna.chaos.manifest.DataStore;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.OperatorKind;
import aeterna.chaos.manifest.OperatorKind.KindTrait;
import aeterna.chaos.yaml.Yaml;
import java.util.stream.Stream;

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
                        && (specValues(object, POD_COUNT)
                                        .anyMatch(count -> count.numberAt().orElse(0) > 0)
                                || (KubeObjects.kind(object).matches(STORE_KIND)
                                        && specValues(object, VOLUME).anyMatch(Yaml::isMapping))));
    }

    /** Whether it is a workload or a custom resource that runs a data store or has persistent volumes. */
    public static boolean holdsData(Yaml object) {
        if (KubeObjects.isCustom(object)) {
            return hasOperatorPods(object)
                    && (OperatorKind.of(object).has(KindTrait.STORES_DATA)
                            || KubeObjects.kind(object).matches(STORE_KIND)
                            || specValues(object, VOLUME).anyMatch(volume -> volume.isMapping() || volume.isList()));
        }
        return KubeObjects.kind(object).matches("Deployment|StatefulSet")
                && !object.is("0", "spec", "replicas")
                && (DataStore.in(object).isPresent()
                        || specValues(object, "volumeClaimTemplates|persistentVolumeClaim")
                                .anyMatch(claim -> !claim.scalarText().isEmpty()));
    }

    private static Stream<Yaml> specValues(Yaml object, String keys) {
        return object.at("spec").stream().flatMap(spec -> values(spec, keys));
    }

    private static Stream<Yaml> values(Yaml node, String keys) {
        if (!node.isMapping()) {
            return node.listAt().stream().flatMap(item -> values(item, keys));
        }
        return node.map().entrySet().stream()
                .flatMap(field -> Stream.concat(
                        Stream.of(field.getValue())
                                .filter(value -> field.getKey().matches(keys)),
                        values(field.getValue(), keys)));
    }
}
