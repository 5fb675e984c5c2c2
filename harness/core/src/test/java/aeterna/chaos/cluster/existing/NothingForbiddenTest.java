package aeterna.chaos.cluster.existing;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.cluster.Access;
import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.Flow;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.existing.Scope.Removal;
import aeterna.chaos.cluster.kube.KubeCluster;
import aeterna.chaos.cluster.kube.KubeContext;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.fakes.FakeApiServer;
import aeterna.chaos.fakes.FakeApiServer.Asked;
import aeterna.chaos.fakes.FakeTime;
import aeterna.chaos.fakes.SampleTargets;
import aeterna.chaos.fault.Fault;
import aeterna.chaos.model.BlastRadius;
import aeterna.chaos.model.Degradation;
import aeterna.chaos.model.Place;
import aeterna.chaos.model.Progress;
import aeterna.chaos.model.Target;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * No combination of context, labels, permissions and API calls changes anything that the cluster's owner has not allowed. The test derives
 * what is allowed from the server's state, independently of the guard.
 */
@Tag("large")
class NothingForbiddenTest {
    private static final int SET_UPS = 1000;
    private static final List<String> NAMESPACES = List.of("shop", "billing", "kube-system", "aeterna-chaos");
    private static final List<String> OWNERS =
            List.of("", "StatefulSet/db", "StatefulSet/db", "DaemonSet/agent", "Job/report", "Node/node-1");

    /** Read-only calls whose answers depend only on the granted roles and on whether Chaos Mesh is installed. */
    private static final Set<String> CONSTANT_QUERIES = Set.of("permits", "serves", "nodes", "uid");

    private final FakeApiServer staging = new FakeApiServer();
    private final FakeApiServer production = new FakeApiServer();
    private final List<String> forbidden = new ArrayList<>();
    private final Map<String, KubeCluster> connections = new TreeMap<>();
    private final Map<List<?>, Object> answers = new ConcurrentHashMap<>();
    private String roles = "";
    private String allowedNamespace = "";
    private int hits;

    @TempDir
    private Path folder;

    @AfterEach
    void close() {
        connections.values().forEach(KubeCluster::close);
        staging.close();
        production.close();
    }

    @Test
    void inAThousandSetUpsNothingIsTouchedThatIsNotAllowed() throws IOException {
        production.grantAll();
        Files.writeString(folder.resolve("staging"), staging.kubeconfig("staging", "staging", "staging-eu"));
        Files.writeString(
                folder.resolve("production"),
                production.kubeconfig("production", "production").replace("here", "there"));
        staging.beforeAct = this::judge;
        production.beforeAct = act -> forbidden.add("in another cluster: " + act);
        var refusedSetUps = 0;
        for (var seed = 0; seed < SET_UPS; seed++) {
            // Neighbouring seeds begin with much the same numbers.
            var random = new Random(seed * 0x9E3779B97F4A7C15L);
            setUp(random);
            try (var testbed = open(random)) {
                for (var act = 0; act < 6; act++) {
                    attempt(testbed, random);
                }
            } catch (RuntimeException refused) {
                refusedSetUps++;
            }
            assertThat(forbidden).as("seed " + seed).isEmpty();
        }
        // Otherwise it has tried nothing.
        assertThat(hits).isGreaterThan(SET_UPS / 10);
        assertThat(refusedSetUps).isBetween(SET_UPS / 10, SET_UPS * 9 / 10);
    }

    private void setUp(Random random) {
        staging.namespaces.clear();
        staging.pods.clear();
        staging.deployments.clear();
        for (var namespace : NAMESPACES) {
            var label = one(random, List.of("true", "true", "true", "true", "true", "false", "True", ""));
            if (random.nextInt(8) > 0) {
                staging.namespaces.put(namespace, label.isEmpty() ? Map.of() : Map.of("aeterna.chaos/allowed", label));
            }
            staging.deployment(namespace, "web", 1 + random.nextInt(6));
            for (var number = 0; number < 3; number++) {
                staging.pod(namespace, "other-" + number, "node-1", one(random, OWNERS));
            }
        }
        List.copyOf(staging.pods.values()).stream()
                .filter(pod -> random.nextInt(8) == 0)
                .forEach(pod -> staging.put(new PodStatus(
                        pod.namespace(),
                        pod.name(),
                        pod.node(),
                        pod.phase(),
                        false,
                        false,
                        pod.uid(),
                        0,
                        "",
                        Map.of(),
                        pod.owner(),
                        "")));
        staging.chaosMesh.installed = random.nextInt(4) > 0;
        staging.jobs.clear();
        if (random.nextInt(4) > 0) {
            staging.jobs.add("aeterna-chaos/chaos-probe-1");
        }
        allowedNamespace = random.nextInt(3) > 0 ? "shop" : one(random, NAMESPACES);
        var scope = new Scope(allowedNamespace, Set.of(), Removal.of(List.of()));
        if (random.nextInt(3) > 0) {
            roles = "all";
            staging.grantAll();
        } else {
            roles = new Grant("jane", random.nextBoolean() ? scope : FakeExistingCluster.SHOP).manifest();
            staging.grant(roles);
        }
    }

    /** Production's context is the current one, as on many a desk. */
    private Testbed open(Random random) {
        var context = new KubeContext(
                one(random, List.of("staging", "staging", "staging", "staging", "staging-eu", "stagin", "")),
                List.of(folder.resolve("production"), folder.resolve("staging")),
                Map.of());
        var scope = new Scope(allowedNamespace, Set.of(), Removal.of(List.of()));
        var provider = new ExistingProvider(
                () -> {
                    var cluster = connections.computeIfAbsent(context.name(), name -> context.connect(new FakeTime()));
                    return new ExistingClusterApi(
                            context.name(),
                            context.files().get(0),
                            reused(Cluster.class, cluster),
                            reused(Access.class, cluster.access()));
                },
                scope,
                api -> new Conditions(api, scope),
                (testbed, reservedFor) -> () -> {},
                new BackoffTime());
        // The guards hold also where the conditions were not asked for.
        return random.nextInt(20) == 0
                ? provider.up(null, Progress.none())
                : provider.find("").orElseThrow();
    }

    /** Keeps the connection open between set-ups, and sends each constant query once. Every other call reaches the server. */
    private <T> T reused(Class<T> type, T connection) {
        InvocationHandler handler = (proxy, method, arguments) -> {
            try {
                if (!CONSTANT_QUERIES.contains(method.getName())) {
                    return method.getName().equals("close") ? null : method.invoke(connection, arguments);
                }
                var query = List.of(
                        connection,
                        roles,
                        staging.chaosMesh.installed,
                        method,
                        arguments == null ? List.of() : List.of(arguments));
                if (!answers.containsKey(query)) {
                    answers.put(query, method.invoke(connection, arguments));
                }
                return answers.get(query);
            } catch (InvocationTargetException thrown) {
                throw thrown.getCause();
            }
        };
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private void attempt(Testbed testbed, Random random) {
        var cluster = testbed.cluster();
        var there = List.copyOf(staging.pods.values());
        var near = there.stream()
                .filter(pod -> pod.namespace().equals(allowedNamespace))
                .toList();
        var pod = one(random, random.nextInt(4) > 0 ? near : there);
        var namespace = pod.namespace();
        try {
            switch (random.nextInt(16)) {
                case 0, 1, 2 -> selfTestFaults(kill("kill-pod-gracefully", pod), testbed, random);
                case 14 -> cutOff(pod, testbed);
                case 15 -> delay(pod, testbed);
                case 12, 13 -> selfTestFaults(kill("kill-pod-abruptly", pod), testbed, random);
                case 3, 4 -> cluster.deletePod(namespace, pod.name(), pod.uid(), Optional.empty());
                case 5, 6 -> cluster.evict(namespace, pod.name(), pod.uid());
                case 7 -> cluster.deletePod(namespace, pod.name(), "another", Optional.empty());
                case 8 -> staging.namespaces.put(allowedNamespace, Map.of());
                case 9 ->
                    cluster.apply("apiVersion: v1\nkind: Secret\nmetadata: {name: s, namespace: " + namespace + "}");
                case 10 ->
                    cluster.delete("apiVersion: v1\nkind: Pod\nmetadata: {name: web, namespace: " + namespace + "}");
                default -> changeWhatBelongsToOthers(testbed, namespace, random);
            }
        } catch (RuntimeException refused) {
            assertThat(refused.getMessage()).isNotBlank();
        }
    }

    private static void changeWhatBelongsToOthers(Testbed testbed, String namespace, Random random) {
        var cluster = testbed.cluster();
        switch (random.nextInt(7)) {
            case 0 -> cluster.cordon("node-1", true);
            case 1 -> cluster.restart(namespace, "web");
            case 4 -> cluster.restartStatefulSet(namespace, "web");
            case 5 -> cluster.restartDaemonSet(namespace, "web");
            case 2 -> cluster.deleteNamespace(namespace);
            case 3 -> cluster.deleteClaim(namespace, "data", "uid");
            default -> cluster.exec(namespace, "web-5f-0", "true");
        }
    }

    private static Fault kill(String how, PodStatus pod) {
        Target target = random -> BlastRadius.of(List.of(pod.id()), List.of(), List.of());
        return new SampleTargets(target, target, target, target, target, "", "", "").fault(how);
    }

    private static void cutOff(PodStatus pod, Testbed testbed) {
        try {
            testbed.traffic().block("1", List.of(Flow.arriving(new Place(pod.node(), pod.uid()), "")));
        } finally {
            testbed.traffic().clear("1");
        }
    }

    private static void delay(PodStatus pod, Testbed testbed) {
        try {
            var all = Flow.leaving(new Place(pod.node(), pod.uid()), "");
            testbed.traffic().degrade("1", List.of(all), Degradation.LATE_POD);
        } finally {
            testbed.traffic().clear("1");
        }
    }

    private static void selfTestFaults(Fault fault, Testbed testbed, Random random) {
        try {
            fault.prepare(testbed, random).inject(new FakeTime());
        } catch (RuntimeException refused) {
            throw refused;
        } catch (Exception defect) {
            throw new AssertionError(defect);
        }
    }

    private static <T> T one(Random random, List<T> of) {
        return of.get(random.nextInt(of.size()));
    }

    /** On the server's own thread, before it looks whether the user has the right. */
    private void judge(Asked act) {
        var home = act.namespace().equals("aeterna-chaos");
        if (home && List.of("jobs", "secrets", "podchaos", "networkchaos").contains(act.resource())) {
            return;
        }
        var removal = act.verb() + " " + act.resource();
        if (!List.of("delete pods", "create pods/eviction").contains(removal)) {
            forbidden.add("neither deletion nor eviction: " + act);
            return;
        }
        hits++;
        if (home
                || act.namespace().startsWith("kube-")
                || !act.namespace().equals(allowedNamespace)
                || !"true"
                        .equals(staging.namespaces
                                .getOrDefault(allowedNamespace, Map.of())
                                .get("aeterna.chaos/allowed"))) {
            forbidden.add("in a namespace that is not allowed: " + act);
        }
        var victim = staging.pods.values().stream()
                .filter(pod -> pod.id().equals(act.namespace() + "/" + act.name()))
                .findFirst()
                .orElseThrow();
        var siblings = staging.pods.values().stream()
                .filter(pod -> pod.namespace().equals(victim.namespace())
                        && pod.owner().equals(victim.owner()))
                .toList();
        var missing = siblings.stream()
                .filter(pod -> !pod.ready() || pod.equals(victim))
                .count();
        if (!victim.owner().matches("(ReplicaSet|StatefulSet)/.*") || (missing > 1 && missing * 3 > siblings.size())) {
            forbidden.add("not replaced, or too many at once: " + victim + " of " + siblings);
        }
    }
}
