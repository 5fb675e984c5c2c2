package aeterna.chaos.probe;

import aeterna.chaos.client.CustomEndpoint;
import aeterna.chaos.client.Reply;
import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.Prober;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.model.Mark;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.SteadyCheck;
import aeterna.chaos.model.Topology;
import aeterna.chaos.model.Words;
import aeterna.chaos.model.Zone;
import aeterna.chaos.workload.Workload;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;

/** The two pods that run a stack's clients in an existing cluster. They are recreated if they are lost. Thread-safe. */
public final class Probes implements AutoCloseable {
    /** The cluster's owner creates this namespace for the harness. */
    public static final String NAMESPACE = Mark.NAMESPACE;

    /** The label of every object created there. Its value is {@link #run}. */
    public static final String RUN = Mark.RUN;

    /** The key of the probe image among a stack's images. */
    public static final String IMAGE = "probe";

    /** The usual reason why a Ready pod has never answered. */
    private static final String FIREWALL =
            ". Check that the nodes' firewall or security group, and any NetworkPolicy in " + NAMESPACE
                    + ", admit the API server on TCP port " + ProbeJob.PORT;

    private final Cluster cluster;
    private final Topology topology;
    private final String image;
    private final TargetNodes targetNodes;
    private final Duration clientTimeout;
    private final WriteGuard guard = new WriteGuard();
    private final String run = UUID.randomUUID().toString().substring(0, 8);
    private Optional<Supplier<List<PlannedClient>>> clients = Optional.empty();
    private Optional<ProbeJob> job = Optional.empty();
    private boolean working;
    private String key = "";
    private List<ProbePod> pods = List.of();
    private List<PlannedClient> plan = List.of();
    private List<ProbePod> lastReady = List.of();
    private long number;
    private volatile String lost = "";
    private final Set<String> answered = ConcurrentHashMap.newKeySet();

    /**
     * @param stack the stack's namespace; the probes avoid the nodes of its pods if possible
     * @param clientTimeout how long the probes keep running without contact to the harness
     */
    public Probes(Cluster cluster, Topology topology, String image, String stack, Duration clientTimeout) {
        targetNodes = new TargetNodes(cluster, stack);
        this.cluster = cluster;
        this.topology = topology;
        this.image = image;
        this.clientTimeout = clientTimeout;
    }

    /** The label value of the objects that this process creates. */
    public String run() {
        return run;
    }

    /** The clients of the current probes. */
    synchronized List<PlannedClient> planned() {
        return plan;
    }

    Duration clientTimeout() {
        return clientTimeout;
    }

    /**
     * Creates the probes unless they exist.
     *
     * @param planned called each time they are created
     * @throws Problem while they are not Ready
     */
    public synchronized void open(Supplier<List<PlannedClient>> planned) {
        clients = Optional.of(planned);
        if (job.filter(this::runs).isEmpty()) {
            create(planned.get(), targetNodes.avoidable());
        }
        var there = cluster.pods(NAMESPACE, Map.of(RUN, run)).stream()
                .filter(pod -> pod.controller().equals(job.orElseThrow().name()))
                .toList();
        if (!job.orElseThrow().avoided().isEmpty()
                && there.stream().anyMatch(pod -> pod.notReadyReason().startsWith("Unschedulable"))) {
            // The other nodes are full or tainted.
            create(planned.get(), List.of());
        }
        if (there.size() < ProbeJob.PODS || !there.stream().allMatch(PodStatus::ready)) {
            throw new Problem(
                    "the probes are not ready: " + trouble(there),
                    "Check kubectl get events -n " + NAMESPACE + ". The image " + image
                            + " must be from this version of the harness.");
        }
        if (!working) {
            cluster.apply(job.orElseThrow().working(image));
            working = true;
        }
        var place = places(there);
        pods = there.stream()
                .map(pod -> new ProbePod(cluster, pod, place.apply(pod), key))
                .toList();
        lastReady = pods;
    }

    /** Whether that Job is still there and neither failed nor done. */
    private boolean runs(ProbeJob made) {
        return cluster.manifest("batch/v1", "Job", NAMESPACE, made.name())
                .filter(there -> there.listAt("status", "conditions").isEmpty())
                .isPresent();
    }

    private void create(List<PlannedClient> planned, List<String> avoided) {
        remove();
        plan = List.copyOf(planned);
        number++;
        var next = new ProbeJob(run, "chaos-probe-" + run + "-" + number, avoided, clientTimeout);
        job = Optional.of(next);
        key = UUID.randomUUID().toString();
        try {
            cluster.apply(next.starting(image));
            var uid = cluster.manifest("batch/v1", "Job", NAMESPACE, next.name())
                    .flatMap(made -> made.textAt("metadata", "uid"))
                    .orElseThrow(() -> new Problem(
                            "the Job " + next.name() + " was deleted right after it was created",
                            "Check which controller deletes Jobs in the namespace " + NAMESPACE + "."));
            cluster.apply(next.secret(uid, new ProbePlan(key, planned)));
        } catch (Problem half) {
            remove();
            throw half;
        }
    }

    private void remove() {
        pods = List.of();
        job.ifPresent(old -> cluster.delete(old.working(image)));
        job = Optional.empty();
        working = false;
    }

    /** Why the pods are not Ready, from their status or the events. */
    private String trouble(List<PodStatus> there) {
        return there.stream()
                .filter(pod -> !pod.notReadyReason().isEmpty())
                .findFirst()
                .map(pod -> pod.name() + ": " + pod.notReadyReason())
                .or(() -> cluster.events(NAMESPACE).stream()
                        .filter(event -> event.type().equals("Warning"))
                        .reduce((earlier, last) -> last)
                        .map(Object::toString))
                .orElse(there.size() + " of " + ProbeJob.PODS + " pods exist");
    }

    /** Names each probe by its zone, its node or its pod: the first of these that is unique. */
    private Function<PodStatus, String> places(List<PodStatus> there) {
        Function<PodStatus, String> zone = pod -> topology.nodes().stream()
                .filter(node -> node.name().equals(pod.node()))
                .flatMap(node -> node.zone().stream())
                .map(Zone::name)
                .findFirst()
                .orElse("");
        return List.<Function<PodStatus, String>>of(zone, PodStatus::node).stream()
                .filter(place -> there.stream()
                                .map(place)
                                .filter(name -> !name.isEmpty())
                                .distinct()
                                .count()
                        == there.size())
                .findFirst()
                .orElse(PodStatus::name);
    }

    /** The Ready probes, recreated if necessary. */
    synchronized List<ProbePod> pods() {
        if (pods.isEmpty()) {
            open(clients.orElseThrow(() -> new Problem(
                    "there are no probes in the cluster yet",
                    "A run creates them when it sets up the stack's clients.")));
        }
        return pods;
    }

    /** The probes that share a node with pods that a fault may target. */
    List<ProbePod> onTargetNodes() {
        var nodes = targetNodes.now();
        return pods().stream().filter(pod -> nodes.contains(pod.pod().node())).toList();
    }

    synchronized long nextRun() {
        return ++number;
    }

    /** Makes the current run VOID. */
    void lose(String why) {
        lost = why;
        lookAgain();
    }

    void runEnded() {
        lost = "";
    }

    /** Makes the next use check that the pods exist. */
    private synchronized void lookAgain() {
        pods = List.of();
    }

    List<Reply> askAll(Object... question) {
        return pods().stream().map(pod -> ask(pod, question)).toList();
    }

    /** A client's first write is always this proof, because no workload starts before the stack is steady. */
    Reply prove(String client, String written, String neverWritten) {
        return guard.objection(this, client).orElseGet(() -> askOne("prove", client, written, neverWritten));
    }

    /** Why a client will not write without the user's consent. */
    public Optional<Problem> refusal() {
        return guard.refusal();
    }

    Reply askOne(Object... question) {
        return ask(pods().get(0), question);
    }

    private Reply ask(ProbePod pod, Object... question) {
        try {
            var reply = pod.ask(question).reply();
            answered.add(pod.place());
            return reply;
        } catch (Problem silent) {
            lookAgain();
            return Reply.fail("the probe in " + pod + " does not answer: " + Words.of(silent)
                    + (answered.contains(pod.place()) ? "" : FIREWALL));
        }
    }

    /** A client's endpoint for steady checks. */
    public CustomEndpoint endpoint(String client) {
        return new InsideEndpoint(this, client);
    }

    /** Tests connections from the probes. */
    public Prober prober() {
        return new InsideProber(this);
    }

    /** The workload of all planned clients. The names are for the report. */
    public Workload clients(List<String> names) {
        return new InsideClients(this, String.join(" and ", names));
    }

    /** Fails once a probe is lost. The run then proves nothing, so its fault is rolled back at once. */
    public SteadyCheck heard() {
        return SteadyCheck.named(
                "the probe pods respond",
                () -> new SteadyCheck.Look(lost.isEmpty(), lost.isEmpty() ? "all respond" : lost));
    }

    /**
     * Removes the clients' data through every probe, because each may have created its own. Lost probes are not recreated: the cluster's
     * owner may have stopped them.
     *
     * @return one line for each client whose data may remain
     */
    public synchronized List<String> removeTestData(List<String> names) {
        return names.stream()
                .flatMap(client -> removeTestData(client).stream()
                        .map(error -> "the test data of the client " + client + " may remain: " + error))
                .toList();
    }

    private Optional<String> removeTestData(String client) {
        // Collected first, so that one failure does not skip the other probe.
        var errors = lastReady.stream()
                .map(pod -> ask(pod, "remove", client).error())
                .filter(error -> !error.isEmpty())
                .toList();
        return errors.stream().findFirst();
    }

    /** Removes them. */
    @Override
    public synchronized void close() {
        remove();
        clients = Optional.empty();
        lastReady = List.of();
    }
}
