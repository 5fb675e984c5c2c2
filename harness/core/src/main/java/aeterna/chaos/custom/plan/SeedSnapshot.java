package aeterna.chaos.custom.plan;

import aeterna.chaos.cluster.Disks;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.manifest.DataStore;
import aeterna.chaos.model.Disk;
import aeterna.chaos.model.Problem;
import aeterna.chaos.stack.StackSettings;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/**
 * The volumes of a seeded installation, which a later installation of the same version gets in place of the seed.
 *
 * @param testbed the uid of the cluster that keeps the files
 * @param configuration the data of the Secrets and ConfigMaps, because a volume may hold a generated password
 */
record SeedSnapshot(String testbed, List<String> claims, Map<String, JsonNode> configuration) {
    private static final Duration POLL = Duration.ofMillis(250);

    /** An installation as it is now. */
    private record Installed(
            StackSettings settings, List<String> namespaces, List<PodStatus> pods, Disks.DiskLayout layout) {
        static Installed in(StackSettings settings, List<String> namespaces) {
            var testbed = settings.testbed();
            var pods = namespaces.stream()
                    .flatMap(namespace -> testbed.cluster().pods(namespace, Map.of()).stream())
                    .filter(pod -> pod.phase().equals("Running"))
                    .toList();
            var nodes = pods.stream().map(PodStatus::node).distinct().toList();
            return new Installed(settings, namespaces, pods, testbed.disks().layout(nodes));
        }

        List<Disks.DataMount> mounts() {
            return pods.stream().flatMap(pod -> layout.of(pod).stream()).toList();
        }

        List<Disk> disks() {
            return mounts().stream()
                    .flatMap(mount -> mount.disk().stream())
                    .distinct()
                    .sorted(Comparator.comparing(Disk::claim))
                    .toList();
        }

        boolean hasStoreInMemory() {
            var cluster = settings.testbed().cluster();
            return pods.stream()
                    .flatMap(pod ->
                            cluster.manifest("v1", "Pod", pod.namespace(), pod.name()).flatMap(DataStore::in).stream())
                    .anyMatch(Set.of(DataStore.REDIS, DataStore.MEMCACHED)::contains);
        }

        SeedSnapshot describe() {
            var cluster = settings.testbed().cluster();
            var configuration = new HashMap<String, JsonNode>();
            for (var namespace : namespaces) {
                for (var object : cluster.objects().list(namespace, Set.of())) {
                    // Helm's record of a release has its date.
                    if (object.has("data") && !object.path("type").asString("").startsWith("helm.sh/")) {
                        var name = object.path("kind").asString() + " " + namespace + "/"
                                + object.at("/metadata/name").asString();
                        configuration.put(name, object.get("data"));
                    }
                }
            }
            return new SeedSnapshot(
                    cluster.uid(), disks().stream().map(Disk::claim).toList(), configuration);
        }
    }

    /** Saves the volumes; empty if there is none, or if the seed may have written to memory or to another directory that a pod keeps. */
    static Optional<SeedSnapshot> take(StackSettings settings, List<String> namespaces, long seedBegan) {
        var installed = Installed.in(settings, namespaces);
        var sinceSeed = settings.clock().since(seedBegan);
        if (installed.disks().isEmpty()
                || installed.hasStoreInMemory()
                || installed.mounts().stream()
                        .filter(mount -> mount.disk().isEmpty())
                        .flatMap(mount -> mount.idle().stream())
                        .anyMatch(idle -> idle.compareTo(sinceSeed) <= 0)) {
            return Optional.empty();
        }
        settings.testbed().disks().save(installed.disks());
        return Optional.of(installed.describe());
    }

    /** Returns when the pods are Ready with the saved files. Returns false, and changes nothing, if the installation differs. */
    boolean restore(StackSettings settings, List<String> namespaces, Duration patience) {
        var installed = Installed.in(settings, namespaces);
        if (!equals(installed.describe())) {
            return false;
        }
        var killed = installed.pods().stream()
                .filter(pod -> installed.layout().of(pod).stream()
                        .anyMatch(mount -> mount.disk().isPresent()))
                .toList();
        settings.testbed().disks().restore(installed.disks());
        var cluster = settings.testbed().cluster();
        for (var pod : killed) {
            var restarted = settings.clock()
                    .eventually(
                            patience,
                            POLL,
                            () -> cluster.pod(pod.namespace(), pod.name()).orElseThrow(),
                            now -> now.ready()
                                    && (now.restarts() > pod.restarts()
                                            || !now.uid().equals(pod.uid())));
            if (restarted.isEmpty()) {
                throw new Problem(
                        "the pod " + pod.id() + " did not become Ready on the saved volume of the seed",
                        "See its log. Its data must survive a crash.");
            }
        }
        return true;
    }

    /** Without the Secrets. */
    @Override
    public String toString() {
        return "a snapshot of " + claims;
    }
}
