package aeterna.chaos.manifest;

import aeterna.chaos.yaml.Yaml;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the pod template of a workload. A bare Pod is its own template. */
public final class PodTemplates {
    /** Kubernetes' own kinds that run pods. */
    public static final List<String> KINDS = List.of(
            "Deployment", "StatefulSet", "DaemonSet", "ReplicaSet", "ReplicationController", "Job", "CronJob", "Pod");

    /** The label with the name of a StatefulSet's pod. */
    public static final String POD_NAME = "statefulset.kubernetes.io/pod-name";

    /** The labels that identify one pod of a StatefulSet. */
    public static final List<String> IDENTITY_LABELS = List.of(POD_NAME, "apps.kubernetes.io/pod-index");

    private PodTemplates() {}

    /** Whether an object has one of the {@link #KINDS}. */
    public static boolean isWorkload(Yaml object) {
        return KINDS.contains(KubeObjects.kind(object));
    }

    /** The keys that lead to the template. Custom resources are read like a Deployment. */
    public static String[] path(Yaml object) {
        return switch (KubeObjects.kind(object)) {
            case "Pod" -> new String[0];
            case "CronJob" -> new String[] {"spec", "jobTemplate", "spec", "template"};
            default -> new String[] {"spec", "template"};
        };
    }

    /** The template. */
    public static Optional<Yaml> of(Yaml object) {
        return object.at(path(object));
    }

    /** The pod spec. */
    public static Optional<Yaml> spec(Yaml object) {
        return of(object).flatMap(template -> template.at("spec"));
    }

    /** The pod spec of a built-in workload. An operator may change or ignore the one in a custom resource. */
    public static Optional<Yaml> workloadSpec(Yaml object) {
        return spec(object).filter(pod -> isWorkload(object));
    }

    /** The labels of the pods. */
    public static Map<String, String> labels(Yaml object) {
        return of(object)
                .map(template -> template.textsAt("metadata", "labels"))
                .orElse(Map.of());
    }

    /** The containers, without init containers. */
    public static List<Yaml> containers(Yaml object) {
        return spec(object).map(pod -> pod.listAt("containers")).orElse(List.of());
    }

    /** The containers of a pod spec, followed by its init containers. */
    public static Stream<Yaml> allContainers(Yaml podSpec) {
        return Stream.of("containers", "initContainers").flatMap(key -> podSpec.listAt(key).stream());
    }

    /** The tolerations that keep a pod on a node with a {@code NoExecute} taint. One without a key tolerates every taint. */
    public static Stream<Yaml> tolerating(String taint, List<Yaml> tolerations) {
        return tolerations.stream()
                .filter(one -> one.textAt("key").orElse(taint).equals(taint)
                        && one.textAt("effect").orElse("NoExecute").equals("NoExecute"));
    }

    /** The spec of an object from which pods or claims are created. Operators embed Kubernetes' fields in it at any depth. */
    public static Stream<Yaml> creatingSpec(Yaml object) {
        return object
                .at("spec")
                .filter(spec -> isWorkload(object)
                        || KubeObjects.isCustom(object)
                        || object.is("PersistentVolumeClaim", "kind"))
                .stream();
    }

    /** Whether a workload replaces all its pods by itself after a change. */
    public static boolean replacesItsPods(Yaml workload) {
        return !workload.isTrue("spec", "paused")
                && !workload.is("OnDelete", "spec", "updateStrategy", "type")
                && workload.numberAt("spec", "updateStrategy", "rollingUpdate", "partition")
                                .orElse(0)
                        == 0;
    }
}
