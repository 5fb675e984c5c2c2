package aeterna.chaos.audit.kubernetes;

import aeterna.chaos.audit.About;
import aeterna.chaos.audit.Findings;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.PodController;
import aeterna.chaos.audit.Severity;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A data store without a persistent volume. */
record StoreWithoutVolume() implements PodRule {
    private static final About ABOUT = new About(
            "data-in-pod",
            Severity.ERROR,
            "The pod's data is lost when the pod is deleted, evicted or updated.",
            "Mount a PersistentVolumeClaim at the data directory. In a StatefulSet, use volumeClaimTemplates. With"
                    + " Strimzi, use storage of type persistent-claim.",
            "https://kubernetes.io/docs/concepts/storage/volumes/#emptydir");

    private static final Set<String> PASSING =
            Set.of("configMap", "downwardAPI", "emptyDir", "ephemeral", "name", "projected", "secret");

    @Override
    public About about() {
        return ABOUT;
    }

    @Override
    public void look(Manifests manifests, Findings findings) {
        PodRule.super.look(manifests, findings);
        Stream.of("Kafka", "KafkaNodePool")
                .flatMap(kind -> manifests.ofKind("kafka.strimzi.io", kind).stream())
                .forEach(resource -> Stream.of(
                                resource.at("spec"), resource.at("spec", "kafka"), resource.at("spec", "zookeeper"))
                        .flatMap(Optional::stream)
                        .forEach(nodes -> Written.word(nodes, "ephemeral", "storage", "type")
                                .ifPresent(type -> findings.atMost(
                                                Severity.WARNING,
                                                nodes.numberAt("replicas").orElse(0) != 1)
                                        .at(type, Manifests.id(resource), "the storage is ephemeral"))));
    }

    @Override
    public void look(PodController pods, Manifests manifests, Findings findings) {
        var lasting = Stream.concat(
                        pods.pod().listAt("volumes").stream()
                                .filter(volume -> volume.isMapping()
                                        && !PASSING.containsAll(volume.map().keySet()))
                                .flatMap(volume -> volume.textAt("name").stream()),
                        pods.object().listAt("spec", "volumeClaimTemplates").stream()
                                .map(Manifests::name))
                .collect(Collectors.toSet());
        pods.containers().stream()
                // The same images are used for their tools, by a command.
                .filter(container -> StoreImages.areIn(container)
                        && (container.at("command").isEmpty()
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
                                        || !Backends.containers(manifests.selecting("Service", pods), pods).stream()
                                                .allMatch(served ->
                                                        Backends.name(served).equals(Backends.name(container))))
                        .at(
                                container,
                                pods.id(),
                                container.textAt("image").orElse("the data store") + " has no persistent volume"));
    }
}
