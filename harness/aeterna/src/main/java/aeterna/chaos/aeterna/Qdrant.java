package aeterna.chaos.aeterna;

import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.STABLE;

import aeterna.chaos.aeterna.client.QdrantEndpoint;
import aeterna.chaos.aeterna.client.QdrantPeer;
import aeterna.chaos.aeterna.observe.HasIssues;
import aeterna.chaos.aeterna.observe.HasMetrics;
import aeterna.chaos.client.Endpoint;
import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.model.Evidence;
import aeterna.chaos.model.FailureMode;
import aeterna.chaos.model.Floor;
import aeterna.chaos.model.Issue;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.SteadyCheck;
import aeterna.chaos.model.Target;
import aeterna.chaos.model.Wait;
import aeterna.chaos.stack.Component;
import aeterna.chaos.stack.ComponentSpec;
import aeterna.chaos.stack.ExpectedIssues;
import aeterna.chaos.stack.HasEvidence;
import aeterna.chaos.stack.HasPlacement;
import aeterna.chaos.stack.HasSteadyChecks;
import aeterna.chaos.stack.HasWaits;
import aeterna.chaos.stack.KeepsWrites;
import aeterna.chaos.stack.LiveFloors;
import aeterna.chaos.stack.MovesLeader;
import aeterna.chaos.stack.NeedsRepair;
import aeterna.chaos.stack.NeedsSetup;
import aeterna.chaos.stack.Profile;
import aeterna.chaos.stack.Selection;
import aeterna.chaos.stack.StackContext;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;
import org.apiguardian.api.API;

/** Qdrant, the vector store. Its peers agree on membership through Raft, and replicate shards of points. */
@API(status = STABLE)
public final class Qdrant
        implements Component,
                MovesLeader,
                HasPlacement,
                HasSteadyChecks,
                HasWaits,
                NeedsSetup,
                NeedsRepair,
                KeepsWrites,
                HasIssues,
                HasEvidence,
                HasMetrics {
    /** The component id, as used in {@code @Uses} and in profiles. */
    public static final String ID = "qdrant";

    /** The collection of the API's memories and the harness's writes. */
    static final String COLLECTION = "aeterna_memories";

    /** The name of the StatefulSet. */
    public static final String CONTROLLER = "aeterna-qdrant";

    private static final int ANY_PEER = 30633;

    /** The next two peers have the next two ports. */
    private static final int FIRST_PEER = 30634;

    static final ComponentSpec SPEC =
            ComponentSpec.of(ID, Qdrant::new, "qdrant").nodePorts(ANY_PEER, FIRST_PEER, FIRST_PEER + 1, FIRST_PEER + 2);

    private static final Map<String, String> LABELS =
            Map.of("app.kubernetes.io/name", "qdrant", "app.kubernetes.io/instance", CONTROLLER);

    private final Selection pods;
    private final LedPods led;
    private final QdrantEndpoint anyPeer;
    private final List<QdrantPeer> peers;
    private final LiveFloors floors;
    private final ExpectedIssues known;

    /** Created by the stack. */
    @API(status = INTERNAL)
    public Qdrant(StackContext context) {
        this(
                context.cluster(),
                context.namespace(),
                context.known(),
                new QdrantEndpoint(
                                ID,
                                context.http(ANY_PEER),
                                COLLECTION,
                                context.profile().number("qdrant.dimensions"))
                        .waiting(context.profile().flag("qdrant.wait")),
                IntStream.range(0, context.profile().number("qdrant.peers"))
                        .mapToObj(peer -> new QdrantPeer(context.http(FIRST_PEER + peer)))
                        .toList());
    }

    /**
     * @param known the known issues, which may include unschedulable peers
     * @param anyPeer the endpoint of the Service
     * @param peers one endpoint for each peer, by ordinal
     */
    Qdrant(Cluster cluster, String namespace, ExpectedIssues known, QdrantEndpoint anyPeer, List<QdrantPeer> peers) {
        this.known = known;
        this.anyPeer = anyPeer;
        this.peers = List.copyOf(peers);
        floors = new LiveFloors(cluster, namespace);
        pods = new Selection(cluster, namespace, LABELS);
        led = new LedPods(pods, "follower of Qdrant", this::leading);
    }

    /** As {@link #anyPeer}, for further clients in the same experiment. */
    Endpoint anyPeerNamed(String name) {
        return anyPeer.named(name);
    }

    @Override
    public String id() {
        return ID;
    }

    @Override
    public List<String> controllers() {
        return List.of(CONTROLLER);
    }

    @Override
    public List<String> nodeBound() {
        return List.of(CONTROLLER);
    }

    @Override
    public Map<String, String> metricsLabels() {
        return LABELS;
    }

    @Override
    public List<Endpoint> endpoints() {
        return List.of(anyPeer);
    }

    /** The endpoint of the Service, which routes to any Ready peer. */
    public Endpoint anyPeer() {
        return anyPeer;
    }

    @Override
    public List<SteadyCheck> steady(Profile profile) {
        return List.of(
                votersAgree(expectsPendingPeers() ? () -> ordinals().size() : () -> profile.number("qdrant.peers")),
                shards().replicasActive(profile.number("qdrant.replicationFactor")));
    }

    /** The role that each peer reports. */
    @Override
    public Map<String, String> roles() {
        return views().roles();
    }

    @Override
    @API(status = INTERNAL)
    public void reportWaits(Consumer<Wait> listener) {
        var views = views();
        if (views.leader(peers.size()).isEmpty()) {
            listener.accept(Wait.cause("Qdrant has no leader with a majority: " + views));
        }
    }

    /** One query for each peer, because a frozen peer blocks its query until the timeout. */
    @Override
    public List<Callable<Map<String, String>>> rolesApart() {
        return IntStream.range(0, peers.size())
                .<Callable<Map<String, String>>>mapToObj(ordinal ->
                        () -> QdrantViews.of(peers, ordinal, ordinal + 1).roles())
                .toList();
    }

    /** Qdrant cannot transfer its leadership, so this restarts the leader. */
    @Override
    @API(status = INTERNAL)
    public void switchOverTo(String pod) {
        var leader = leading();
        pods.cluster().deletePod(leader.namespace(), leader.name(), leader.uid(), Optional.empty());
    }

    /** The Raft leader. */
    public Target leader() {
        return led.leader("the Qdrant leader", this::leaderFloor);
    }

    /** A random Ready follower. */
    public Target anyFollower() {
        return led.anyFollower("a Qdrant follower", this::followerFloor);
    }

    /** All followers. Without them, Qdrant has no quorum. */
    public Target followers() {
        return led.followers("the Qdrant followers", failureMode -> Optional.empty());
    }

    /** A random Ready peer. */
    public Target anyPod() {
        return pods.any("a Qdrant peer", this::followerFloor);
    }

    /** All Ready peers. */
    public Target peers() {
        return pods.every("the Qdrant peers", failureMode -> Optional.empty());
    }

    private Optional<Floor> leaderFloor(FailureMode failureMode) {
        return floors.ofLeader("apps/v1", "StatefulSet", CONTROLLER, failureMode);
    }

    private Optional<Floor> followerFloor(FailureMode failureMode) {
        return floors.ofFollower("apps/v1", "StatefulSet", CONTROLLER, failureMode);
    }

    private PodStatus leading() {
        var views = views();
        return views.leader(peers.size())
                .flatMap(leader -> pods.alive().stream()
                        .filter(pod -> pod.name().equals(leader))
                        .findFirst())
                .orElseThrow(() -> new Problem(
                        "Qdrant has no Ready leader with a majority: " + views,
                        "Wait for the leader election, or check the logs of the Qdrant pods."));
    }

    private QdrantShards shards() {
        return new QdrantShards(peers, this::ordinals);
    }

    private QdrantViews views() {
        return QdrantViews.of(peers, 0, peers.size());
    }

    private boolean expectsPendingPeers() {
        return known.has(Issue.Kind.PENDING, CONTROLLER);
    }

    /** The peers to query. Unschedulable peers are skipped if they are a known issue. */
    private List<Integer> ordinals() {
        return expectsPendingPeers()
                ? pods.pods().stream()
                        .filter(pod -> !pod.node().isEmpty())
                        .map(pod -> Integer.valueOf(pod.name().substring(QdrantViews.POD.length())))
                        .toList()
                : IntStream.range(0, peers.size()).boxed().toList();
    }

    /** Reports shards with a single replica. */
    @Override
    @API(status = INTERNAL)
    public List<Issue> flaws() {
        return shards().unreplicated();
    }

    /** That many peers have a vote, follow one leader in one term, and no other is registered. */
    SteadyCheck votersAgree(IntSupplier wanted) {
        return SteadyCheck.named("qdrant: all voters agree on a leader", () -> views().agreeing(wanted.getAsInt()));
    }

    @Override
    @API(status = INTERNAL)
    public void settle(Profile profile) {
        try {
            new QdrantSetup(peers, COLLECTION, profile).carryOut(views());
        } catch (IOException refused) {
            throw new Problem(
                    "Qdrant could not be set up: " + refused.getMessage(),
                    "Check the Qdrant pods with `./chaos status`.",
                    refused);
        }
    }

    @Override
    @API(status = INTERNAL)
    public Optional<String> repair() {
        return new QdrantLostVolumes(pods, peers).removeOldId();
    }

    @Override
    public void deleteEarlierWrites() {
        try {
            anyPeer.deleteAll();
        } catch (IOException refused) {
            throw new Problem(
                    "cannot delete the points of earlier runs from Qdrant: " + refused.getMessage(),
                    "Remove the testbed with `./chaos down` and run again.",
                    refused);
        }
    }

    /** The cluster and its replicas, as every peer sees them. */
    @Override
    @API(status = INTERNAL)
    public List<Evidence> evidence() {
        return List.of(Evidence.named("the cluster status of each Qdrant peer", folder -> {
            var text = new StringBuilder();
            for (var ordinal : IntStream.range(0, peers.size()).toArray()) {
                text.append("# as ").append(QdrantViews.POD).append(ordinal).append(" sees it\n");
                try {
                    text.append(peers.get(ordinal).everything()).append('\n');
                } catch (IOException silent) {
                    text.append(silent.getMessage()).append('\n');
                }
            }
            Files.writeString(folder.resolve("qdrant.txt"), text);
        }));
    }

    @Override
    public String toString() {
        return ID;
    }
}
