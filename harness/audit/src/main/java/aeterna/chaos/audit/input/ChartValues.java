package aeterna.chaos.audit.input;

import aeterna.chaos.audit.ProductCharts;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.yaml.Yaml;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Approximates the objects that Helm values produce, assuming the layout of {@code helm create}: a block with {@code replicaCount}
 * is a workload with the block's name, its {@code pdb} a budget, its {@code autoscaling} an autoscaler.
 * A missing setting is assumed to be correct, because the chart may supply it.
 */
public final class ChartValues {
    /** Software that uses Raft, and therefore needs a majority of its pods. */
    private static final Set<String> VOTERS = Set.of("qdrant", "etcd", "consul", "vault");

    private static final List<String> POD =
            List.of("affinity", "tolerations", "nodeSelector", "topologySpreadConstraints");

    private ChartValues() {}

    /** The objects for several values files. Later files override earlier ones. */
    static List<Yaml> workloads(List<Yaml> values) {
        var made = values.stream()
                .filter(Yaml::isMapping)
                .reduce(Yaml::patched)
                .map(ChartValues::objects)
                .orElse(List.of());
        // These charts omit the replica count when autoscaling is enabled.
        var scaled = made.stream()
                .filter(object -> KubeObjects.kind(object).equals("HorizontalPodAutoscaler"))
                .map(KubeObjects::displayName)
                .toList();
        return made.stream()
                .map(object -> scaled.contains(KubeObjects.displayName(object)) && object.has("spec", "template")
                        ? object.patched(Yaml.parse("values", "{spec: {replicas: null}}"))
                        : object)
                .toList();
    }

    private static List<Yaml> objects(Yaml values) {
        List<Yaml> made = new ArrayList<>();
        // Top-level values describe the release's main workload.
        collect(values.textAt("fullnameOverride").orElse("release"), values, made);
        for (var product : ProductCharts.load().toList()) {
            made = product.objects(values, made);
        }
        return made;
    }

    private static void collect(String name, Yaml block, List<Yaml> made) {
        if (!block.isMapping() || !name.matches("[A-Za-z0-9][\\w.-]*")) {
            return;
        }
        if (block.has("replicaCount")) {
            made.addAll(workload(name.replaceAll("([a-z])([A-Z])", "$1-$2").toLowerCase(Locale.ROOT), block));
        }
        block.map().forEach((inner, below) -> collect(inner, below, made));
    }

    private static List<Yaml> workload(String name, Yaml block) {
        var place = block.atOrSelf("replicaCount");
        var made = new ArrayList<Yaml>();
        var votes = VOTERS.contains(name);
        var workload = place.parseGenerated("""
            apiVersion: apps/v1
            kind: %s
            metadata: {name: "%s", annotations: {%s}}
            spec:
              minReadySeconds: 10
              selector: {matchLabels: {app.kubernetes.io/name: "%2$s"}}
              template:
                metadata: {labels: {app.kubernetes.io/name: "%2$s"}}
                spec: {containers: []}
            """.formatted(
                        votes ? "StatefulSet" : "Deployment", name, votes ? "aeterna.chaos/needs-majority: Raft" : ""))
                .get(0)
                .patched(place.under("spec", "replicas"));
        made.add(POD.stream()
                .flatMap(key -> block.at(key).map(value -> value.under("spec", "template", "spec", key)).stream())
                .reduce(workload, Yaml::patched));
        enabled(block, "pdb", "podDisruptionBudget")
                .forEach(budget -> made.add(generated(budget, """
                            apiVersion: policy/v1
                            kind: PodDisruptionBudget
                            metadata: {name: "%s"}
                            spec: {unhealthyPodEvictionPolicy: AlwaysAllow, selector: {matchLabels: {app.kubernetes.io/name: "%1$s"}}}
                            """.formatted(name), "minAvailable", "maxUnavailable")));
        enabled(block, "autoscaling")
                .forEach(autoscaling -> made.add(generated(
                        autoscaling, """
                                    apiVersion: autoscaling/v2
                                    kind: HorizontalPodAutoscaler
                                    metadata: {name: "%s"}
                                    spec: {scaleTargetRef: {apiVersion: apps/v1, kind: %s, name: "%1$s"}}
                                    """.formatted(name, KubeObjects.kind(workload)), "minReplicas", "maxReplicas")));
        return made;
    }

    /** The blocks of these names that are not switched off. */
    private static Stream<Yaml> enabled(Yaml block, String... names) {
        return Stream.of(names).flatMap(name -> block.at(name).stream()).filter(there -> !there.isFalse("enabled"));
    }

    /** An object at the position of a values block, with the block's settings in the spec's fields of the same names. */
    public static Yaml generated(Yaml block, String object, String... settings) {
        return Stream.of(settings)
                .flatMap(setting -> block.at(setting).map(value -> value.under("spec", setting)).stream())
                .reduce(block.parseGenerated(object).get(0), Yaml::patched);
    }
}
