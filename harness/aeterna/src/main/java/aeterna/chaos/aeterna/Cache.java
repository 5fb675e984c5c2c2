package aeterna.chaos.aeterna;

import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.STABLE;

import aeterna.chaos.client.CacheEndpoint;
import aeterna.chaos.client.Endpoint;
import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.model.Evidence;
import aeterna.chaos.model.FailureMode;
import aeterna.chaos.model.Floor;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.SteadyCheck;
import aeterna.chaos.model.SteadyCheck.Look;
import aeterna.chaos.model.Target;
import aeterna.chaos.model.Wait;
import aeterna.chaos.stack.Component;
import aeterna.chaos.stack.ComponentSpec;
import aeterna.chaos.stack.HasEvidence;
import aeterna.chaos.stack.HasPlacement;
import aeterna.chaos.stack.HasSteadyChecks;
import aeterna.chaos.stack.HasWaits;
import aeterna.chaos.stack.KeepsWrites;
import aeterna.chaos.stack.LiveFloors;
import aeterna.chaos.stack.MovesLeader;
import aeterna.chaos.stack.Profile;
import aeterna.chaos.stack.Selection;
import aeterna.chaos.stack.StackContext;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apiguardian.api.API;

/** The cache: a primary with asynchronous replicas. An operator promotes a replica and sets the label that the Service selects. */
@API(status = STABLE)
public final class Cache
        implements Component, MovesLeader, HasPlacement, HasSteadyChecks, HasWaits, KeepsWrites, HasEvidence {
    /** The component id, as used in {@code @Uses} and in profiles. */
    public static final String ID = "cache";

    private static final String NAME = "aeterna-dragonfly";

    static final Map<String, String> LABELS = Map.of("app", NAME);
    /** The name of the substitute operator's Deployment. */
    public static final String OPERATOR = "aeterna-dragonfly-operator";

    private static final int PORT = 30379;

    static final ComponentSpec SPEC =
            ComponentSpec.of(ID, Cache::new, "redis", "dragonfly-operator").nodePorts(PORT);

    /** The role label that Dragonfly's operator gives the primary. */
    private static final String PRIMARY = "master";

    private static final String ROLE = "role";

    private final Cluster cluster;
    private final String namespace;
    private final Selection pods;
    private final LedPods led;
    private final CacheEndpoint endpoint;
    private final By operator;

    /** The operator that manages replication. */
    enum By {
        /** The substitute operator, with Redis. Lag is the time since a replica's last acknowledgement. */
        OURS(1, "s"),
        /** Dragonfly's operator, in its own namespace. Lag counts missing writes; a busy testbed writes 100 per second. */
        UPSTREAM(100, "changes"),
        /** No operator: the instances are independent. */
        NONE(1, "s");

        /** The highest lag at which a replica counts as caught up. */
        private final int most;

        private final String unit;

        By(int most, String unit) {
            this.most = most;
            this.unit = unit;
        }
    }

    /** Created by the stack. */
    @API(status = INTERNAL)
    public Cache(StackContext context) {
        this(
                context.cluster(),
                context.namespace(),
                context.isReal(ID)
                        ? By.UPSTREAM
                        : context.profile().number("cache.operatorReplicas") > 0 ? By.OURS : By.NONE,
                new CacheEndpoint(ID, context.address(PORT)));
    }

    Cache(Cluster cluster, String namespace, By operator, CacheEndpoint endpoint) {
        this.operator = operator;
        this.cluster = cluster;
        this.namespace = namespace;
        this.endpoint = endpoint;
        pods = new Selection(cluster, namespace, LABELS);
        led = new LedPods(pods, "replica of the cache", this::leader);
    }

    @Override
    public String id() {
        return ID;
    }

    @Override
    public List<String> controllers() {
        return Stream.concat(nodeBound().stream(), stateless().stream()).toList();
    }

    /** Only the substitute operator: upstream's runs in another namespace. */
    @Override
    public List<String> stateless() {
        return operator == By.OURS ? List.of(OPERATOR) : List.of();
    }

    @Override
    public List<String> nodeBound() {
        return List.of(NAME);
    }

    @Override
    public List<Endpoint> endpoints() {
        return List.of(endpoint);
    }

    /** The endpoint that applications use. It routes to the primary. */
    public Endpoint direct() {
        return endpoint;
    }

    @Override
    public List<SteadyCheck> steady(Profile profile) {
        return List.of(replicasCaughtUp(profile.number("cache.instances") - 1));
    }

    @Override
    public Map<String, String> roles() {
        var roles = new TreeMap<String, String>();
        for (var pod : pods.recent()) {
            var role = pod.labels().getOrDefault(ROLE, "");
            if (!role.isEmpty()) {
                roles.put(pod.name(), role.equals(PRIMARY) ? "primary" : role);
            }
        }
        return roles;
    }

    @Override
    @API(status = INTERNAL)
    public void reportWaits(Consumer<Wait> listener) {
        // Without an operator, the pods have no roles.
        if (operator != By.NONE && !roles().containsValue("primary")) {
            listener.accept(Wait.cause("the cache has no primary"));
        }
    }

    /** The operator has no switchover. It promotes a replica when the primary is deleted, and there is usually only one. */
    @Override
    @API(status = INTERNAL)
    public void switchOverTo(String pod) {
        var primary = leader();
        cluster.deletePod(namespace, primary.name(), primary.uid(), Optional.empty());
    }

    /** The pod that the Service routes to. */
    public Target primary() {
        return led.leader("the cache's primary", this::floor);
    }

    /** A random Ready replica. */
    public Target anyReplica() {
        return led.anyFollower("a cache replica", failureMode -> Optional.of(new Floor(List.of())));
    }

    /** A random Ready pod of the substitute operator. Upstream's operator runs in another namespace and cannot be targeted. */
    public Target anyOperator() {
        return new Selection(cluster, namespace, Map.of("app.kubernetes.io/name", OPERATOR))
                .any("a pod of the cache's operator", failureMode -> Optional.of(new Floor(List.of())));
    }

    private Optional<Floor> floor(FailureMode failureMode) {
        var floors = new LiveFloors(cluster, namespace);
        return operator == By.UPSTREAM
                ? floors.ofLeader("dragonflydb.io/v1alpha1", "Dragonfly", NAME, failureMode)
                : floors.ofLeader("apps/v1", "StatefulSet", NAME, failureMode);
    }

    private PodStatus leader() {
        if (operator == By.NONE) {
            return pods.alive().stream()
                    .findFirst()
                    .orElseThrow(() ->
                            new Problem("no instance of the cache is Ready", "Check the pods with `./chaos status`."));
        }
        var labelled = pods.pods().stream()
                .filter(pod -> PRIMARY.equals(pod.labels().get(ROLE)))
                .toList();
        if (labelled.size() != 1) {
            var names = labelled.stream().map(PodStatus::name).toList();
            throw new Problem(
                    labelled.isEmpty()
                            ? "the cache has no primary: no pod has the label " + ROLE + "=" + PRIMARY
                            : "the cache has more than one primary: the label is set on " + String.join(" and ", names),
                    "Wait for the operator to promote a replica, or check its logs.");
        }
        var leader = labelled.get(0);
        if (!leader.ready() || leader.terminating()) {
            throw new Problem(
                    "the cache's primary is already unhealthy: " + leader.name()
                            + " has the primary label but is not Ready",
                    "Wait for the operator to promote a replica.");
        }
        return leader;
    }

    /** Passes when the Service routes to the labelled primary, and the primary reports this many replicas that have caught up. */
    public SteadyCheck replicasCaughtUp(int number) {
        return SteadyCheck.named(
                "cache: " + number + (number == 1 ? " replica has" : " replicas have") + " caught up", () -> {
                    var leader = leader().name();
                    var reached = endpoint.ping();
                    if (!reached.error().isEmpty()) {
                        return new Look(false, "endpoint cache is unreachable: " + reached.error());
                    }
                    if (operator == By.OURS && !reached.instance().equals(leader)) {
                        return new Look(
                                false,
                                leader + " has the primary label, but the Service routes to "
                                        + (reached.instance().isEmpty()
                                                ? "a pod that was not promoted"
                                                : reached.instance()));
                    }
                    var replicas = replicas(replication(leader), operator);
                    var caughtUp =
                            replicas.stream().filter(CacheReplica::caughtUp).count();
                    return new Look(
                            caughtUp >= number,
                            caughtUp + " of " + number + " follow " + leader
                                    + (replicas.isEmpty() ? "" : " " + replicas));
                });
    }

    /** Dragonfly's image may lack a command-line client, but the primary can be queried through the Service. */
    private String replication(String leader) {
        try {
            return operator == By.UPSTREAM
                    ? endpoint.replication()
                    : cluster.exec(namespace, leader, "redis-cli", "info", "replication");
        } catch (IOException silent) {
            throw new Problem(
                    "cannot read the replication status of the cache's primary: " + silent.getMessage(),
                    "Check its pods with `./chaos status`.",
                    silent);
        }
    }

    /** Parses lines such as {@code slave0:ip=…,port=6379,state=online,offset=12,lag=0}. */
    static List<CacheReplica> replicas(String info, By operator) {
        return info.lines()
                .map(String::strip)
                .filter(line -> line.matches("slave[0-9]+:.*"))
                .map(line -> line.substring(line.indexOf(':') + 1))
                .map(fields -> {
                    var values = new TreeMap<String, String>();
                    for (var field : fields.split(",", -1)) {
                        var parts = field.split("=", 2);
                        values.put(parts[0], parts.length == 2 ? parts[1] : "");
                    }
                    return new CacheReplica(
                            values.getOrDefault("ip", ""),
                            values.getOrDefault("state", ""),
                            values.getOrDefault("lag", ""),
                            operator);
                })
                .toList();
    }

    /**
     * A replica as its primary reports it.
     *
     * @param state {@code online}, or Dragonfly's {@code stable_sync}, after the initial synchronization
     * @param lag the unit depends on the operator
     */
    record CacheReplica(String name, String state, String lag, By operator) {
        boolean caughtUp() {
            return (state.equals("online") || state.equals("stable_sync"))
                    && lag.matches("[0-9]{1,6}")
                    && Integer.parseInt(lag) <= operator.most;
        }

        @Override
        public String toString() {
            return name + " " + state + " " + lag + " " + operator.unit + " behind";
        }
    }

    @Override
    public void deleteEarlierWrites() {
        try {
            endpoint.deleteAll();
        } catch (IOException refused) {
            throw new Problem(
                    "cannot delete the keys of earlier runs from the cache: " + refused.getMessage(),
                    "Check its pods with `./chaos status`.",
                    refused);
        }
    }

    @Override
    @API(status = INTERNAL)
    public List<Evidence> evidence() {
        return List.of(Evidence.named("the cache's INFO output", folder -> {
            var text = new StringBuilder();
            for (var pod : pods.pods()) {
                text.append("# " + pod.name() + " " + pod.labels().getOrDefault(ROLE, "-") + "\n");
                try {
                    text.append(cluster.exec(namespace, pod.name(), "redis-cli", "info"));
                } catch (Problem unreachable) {
                    text.append(unreachable.getMessage()).append('\n');
                }
            }
            Files.writeString(folder.resolve("cache.txt"), text);
        }));
    }

    @Override
    public String toString() {
        return ID;
    }
}
