package aeterna.chaos.report;

import aeterna.chaos.model.BlastRadius;
import aeterna.chaos.model.Entry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The stack's pods in a sample run, and what a cluster tells of them when some are struck. */
final class SamplePods {
    /**
     * One pod.
     *
     * @param component whose pod it is; empty where there are no roles
     */
    private record Pod(String name, String owner, String node, String service, String component, String role) {
        String id() {
            return "aeterna/" + name;
        }

        boolean returnsByItsName() {
            return owner.startsWith("StatefulSet/");
        }
    }

    private static final List<Pod> ALL = Stream.of(
                    deployed("api-7d9", "api", "x2 k4 m8"),
                    numbered("aeterna-postgres", "aeterna-postgres-rw", 3, "postgres", "primary", "replica"),
                    deployed("aeterna-pooler-rw-5c4d8", "aeterna-pooler-rw", "q7xlz b2k9d"),
                    numbered("qdrant", "qdrant", 3, "qdrant", "leader", "follower"),
                    deployed("opal-server-66f9b", "opal-server", "t5 w1"),
                    numbered("dragonfly", "dragonfly", 2, "cache", "primary", "replica"),
                    deployed("dragonfly-operator-84c7", "", "h3"),
                    deployed("prometheus-5bd", "prometheus", "z9"),
                    deployed("alertmanager-7c2", "alertmanager", "p4"),
                    deployed("exporter-9f1", "exporter", "r6"),
                    deployed("object-store-3aa", "object-store", "c8"),
                    deployed("api-gateway-1e7", "", "f2 j5"),
                    deployed("aeterna-vantage-4d0", "", "a1 b2 c3 d4 e5 f6"),
                    deployed("opal-client-2b6", "", "g7 n3"))
            .flatMap(List::stream)
            .toList();

    private final List<Entry> entries = new ArrayList<>();

    private static List<Pod> deployed(String replicaSet, String service, String suffixes) {
        var pods = new ArrayList<Pod>();
        for (var suffix : suffixes.split(" ", -1)) {
            pods.add(
                    new Pod(replicaSet + "-" + suffix, "ReplicaSet/" + replicaSet, node(pods.size()), service, "", ""));
        }
        return pods;
    }

    private static List<Pod> numbered(
            String set, String service, int count, String component, String leads, String follows) {
        var pods = new ArrayList<Pod>();
        for (var i = 1; i <= count; i++) {
            var role = i == 1 ? leads : follows;
            pods.add(new Pod(set + "-" + i, "StatefulSet/" + set, node(i - 1), service, component, role));
        }
        return pods;
    }

    private static String node(int number) {
        return "node-" + (2 * number % 6 + 1);
    }

    /** What a watch hears at its beginning. */
    static List<Entry> before(long at) {
        var pods = new SamplePods();
        for (var pod : ALL) {
            pods.see(at, pod, "u1", true, false);
            pods.role(at, pod, pod.role(), "");
        }
        pods.routes(at, pod -> true);
        return pods.entries;
    }

    /**
     * What it hears of pods that are struck: by themselves, or with their node, in which case they are whole again some time
     * after the end.
     *
     * @param dark for how long clients are not served: the heirs take over towards its end
     */
    static List<Entry> struck(long act, BlastRadius blastRadius, Duration held, Duration dark) {
        var pods = new SamplePods();
        Predicate<Pod> hitItself = pod -> blastRadius.pods().contains(pod.id());
        Predicate<Pod> hitWithNode = pod -> blastRadius.nodes().contains(pod.node()) && !held.isZero();
        ALL.stream().filter(hitWithNode).forEach(pod -> {
            pods.see(act + Math.max(millis(14_200), dark.toNanos() * 6 / 10), pod, "u1", false, false);
            pods.see(act + held.toNanos() + millis(6_300), pod, "u1", true, false);
        });
        ALL.stream().filter(hitItself.and(hitWithNode.negate())).forEach(pod -> {
            var next = pod.returnsByItsName()
                    ? pod
                    : new Pod(pod.name().replaceFirst("-\\w+$", "-n0w"), pod.owner(), "node-6", pod.service(), "", "");
            pods.see(act + millis(250), pod, "u1", false, true);
            pods.see(act + millis(900), new Pod(next.name(), next.owner(), "", "", "", ""), "u2", false, false);
            pods.see(act + millis(4_000), next, "u2", false, false);
            pods.see(act + millis(11_000), next, "u2", true, false);
        });
        var heir = act + Math.max(millis(2_600), dark.toNanos() * 8 / 10);
        pods.routes(heir + millis(200), hitItself.or(hitWithNode).negate());
        pods.routes(act + held.toNanos() + millis(11_010), pod -> true);
        ALL.stream()
                .filter(hitItself.or(hitWithNode))
                .filter(pod -> pod.role().matches("primary|leader"))
                .forEach(pod -> pods.succeeded(pod, heir));
        return pods.entries;
    }

    private void succeeded(Pod fallen, long at) {
        ALL.stream()
                .filter(pod -> pod.component().equals(fallen.component())
                        && !pod.role().equals(fallen.role()))
                .findFirst()
                .ifPresent(heir -> {
                    role(at, fallen, heir.role(), fallen.role());
                    role(at, heir, fallen.role(), heir.role());
                });
    }

    private void see(long at, Pod pod, String uid, boolean ready, boolean gone) {
        entries.add(new Entry.PodSeen(at, pod.id(), uid, 0, pod.owner(), pod.node(), ready, gone));
    }

    private void role(long at, Pod pod, String role, String before) {
        if (!role.isEmpty()) {
            entries.add(new Entry.RoleChanged(at, pod.component(), pod.name(), role, before, Duration.ofMillis(1500)));
        }
    }

    private void routes(long at, Predicate<Pod> ready) {
        ALL.stream()
                .map(Pod::service)
                .filter(service -> !service.isEmpty())
                .distinct()
                .forEach(service -> entries.add(new Entry.RouteSeen(
                        at,
                        service,
                        ALL.stream()
                                .filter(pod -> pod.service().equals(service))
                                .filter(ready)
                                .map(Pod::name)
                                .toList())));
    }

    private static long millis(long millis) {
        return millis * 1_000_000;
    }
}
