package aeterna.chaos.audit.cause;

import aeterna.chaos.audit.cause.Spans.Span;
import aeterna.chaos.fakes.Histories;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.VersionPair;
import aeterna.chaos.model.BlastRadius;
import aeterna.chaos.model.Client;
import aeterna.chaos.model.ClientOrigin;
import aeterna.chaos.model.Diagnostic;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Expectation;
import aeterna.chaos.model.Explanation;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Hold;
import aeterna.chaos.model.Injected;
import aeterna.chaos.model.Ledger;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Outage;
import aeterna.chaos.model.Phase;
import aeterna.chaos.model.PodState;
import aeterna.chaos.model.PodState.PodStep;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.ReleaseEvent;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.model.Undo;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.topology.TopologyFile;
import aeterna.chaos.yaml.Yaml;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Writes the history of a small stack. Times are seconds since the fault, and a Service follows its pods' readiness. */
final class Scene {
    static final String REFUSED = "not sent: ConnectException: Failed to connect";
    private static final String CLIENT = "visitor read new";
    private static final int END = 60;

    private final List<Yaml> objects = new ArrayList<>();
    private final List<Entry> entries = new ArrayList<>();
    private final Map<String, ScenePod> pods = new LinkedHashMap<>();
    private final Map<Span, String> failures = new LinkedHashMap<>();
    private final Set<String> hitPods = new TreeSet<>();
    private final Set<String> hitNodes = new TreeSet<>();
    private final List<Undo> undo = new ArrayList<>();
    private Op.Kind kind = Op.Kind.READ;
    private final List<Outage> otherOutages = new ArrayList<>();
    private boolean unchecked;
    private List<ScenePod> turns = List.of();
    private Duration limit = Duration.ofSeconds(5);
    private Optional<Duration> latency = Optional.empty();
    private Span slow = new Span(0, 0);
    private long slowNanos;
    private Optional<List<Yaml>> earlier = Optional.empty();

    static long at(double seconds) {
        return (long) ((100 + seconds) * Spans.SECOND);
    }

    /** A Deployment with its Service and Ready pods, each on its own node. Each patch changes its {@code spec}. */
    Scene workload(String name, int replicas, String... patches) {
        return controller("Deployment", name, replicas, patches);
    }

    Scene controller(String type, String name, int replicas, String... patches) {
        var object = Yaml.parse("app.yaml", """
            apiVersion: apps/v1
            kind: %s
            metadata: {name: %2$s}
            spec:
              replicas: %3$d
              selector: {matchLabels: {app: %2$s}}
              template:
                metadata: {labels: {app: %2$s}}
                spec:
                  containers:
                    - name: main
                      image: shop:1
                      ports: [{containerPort: 8080}]
                      readinessProbe: {httpGet: {path: /ready, port: 8080}, periodSeconds: 1}
            """.formatted(type, name, replicas));
        for (var patch : patches) {
            object = object.patched(Yaml.parse("patch", "spec: {" + patch + "}"));
        }
        objects.add(object);
        for (var i = 1; i <= replicas; i++) {
            var pod = new ScenePod(
                    name,
                    name + "-" + i,
                    type.equals("Deployment") ? "ReplicaSet/" + name + "-a" : type + "/" + name,
                    "a");
            pods.put(pod.name, pod.on("node-" + i).is(-50, PodStep.READY));
        }
        return object(
                "{apiVersion: v1, kind: Service, metadata: {name: %s}, spec: {selector: {app: %1$s}, ports: [{port: 8080}]}}"
                        .formatted(name));
    }

    /** A Ready pod without a controller. */
    ScenePod barePod(String name) {
        object("{apiVersion: v1, kind: Pod, metadata: {name: %s}, spec: {containers: [{name: main}]}}".formatted(name));
        pods.put(name, new ScenePod(name, name, "", ""));
        return pod(name).on("node-1").is(-50, PodStep.READY);
    }

    static String podSpec(String fields) {
        return "template: {spec: {" + fields + "}}";
    }

    static String container(String fields) {
        return podSpec("containers: [{name: main, " + fields + "}]");
    }

    /** Adds an object, or replaces the one with its kind and name. */
    Scene object(String text) {
        var object = Yaml.parseAll("app.yaml", 100 * (objects.size() + 1), text).get(0);
        objects.removeIf(other -> KubeObjects.id(other).equals(KubeObjects.id(object)));
        objects.add(object);
        return this;
    }

    Scene calls(String caller, String called) {
        return add(new RunEvent.ConnectionsSeen(
                at(-1), true, Set.of(), Map.of("shop/" + caller, Set.of("shop/" + called)), List.of()));
    }

    Scene add(Entry entry) {
        entries.add(entry);
        return this;
    }

    ScenePod pod(String name) {
        return pods.get(name);
    }

    /** A new pod of the same revision, {@code a}, or of another. */
    ScenePod successor(String workload, String revision) {
        var owner = pod(workload + "-1").owner.replaceFirst("-a$", "-" + revision);
        var pod = new ScenePod(workload, workload + "-new" + pods.size(), owner, revision);
        pods.put(pod.name, pod);
        return pod.on("node-6");
    }

    /** A new pod of another owner, which the workload's Service selects too. */
    ScenePod stranger(String workload, String owner) {
        var pod = new ScenePod(workload, "stranger", owner, "");
        pods.put(pod.name, pod);
        return pod.on("node-6");
    }

    /** A further pod of that Job. */
    ScenePod job(String job) {
        var number =
                pods.values().stream().filter(pod -> pod.workload.equals(job)).count() + 1;
        var pod = new ScenePod(job, job + "-" + number, "Job/" + job, "");
        pods.put(pod.name, pod);
        return pod.on("node-6").unselected();
    }

    /** The new version lacks that object. */
    Scene without(String id) {
        objects.removeIf(object -> KubeObjects.id(object).equals(id));
        return this;
    }

    /** The pod that was added last. */
    ScenePod latest() {
        return List.copyOf(pods.values()).get(pods.size() - 1);
    }

    Scene hits(String... names) {
        Stream.of(names).forEach(name -> hitPods.add("shop/" + name));
        return this;
    }

    Scene hitsNodes(String... names) {
        hitNodes.addAll(List.of(names));
        return this;
    }

    /** A later fault of a sequence powers that node off. */
    Scene thenPowersOff(double seconds, String node) {
        var later = new Injected(
                BlastRadius.of(List.of(), List.of(node), List.of()), List.of(new Undo.PowerOn(new TreeSet<>())));
        return add(new RunEvent.ActedAgain(at(seconds), Optional.of(later)));
    }

    /** The fault adds 100 ms in each direction for 30 s, and requests take that long until then. */
    Scene delaying(double took, double until) {
        latency = Optional.of(Duration.ofMillis(100));
        slow = new Span(at(0), at(until));
        slowNanos = (long) (took * Spans.SECOND);
        return hitsNodes("node-5").heldUntil(30, new Undo.ClearTraffic("tag"));
    }

    Explanation slowerThan(Duration most) {
        limit = most;
        return explain("latency.p99", Reason.SLOW, List.of());
    }

    /** The client writes, and the jobs that it created in that time never finish. */
    Explanation unfinished(double from, double to) {
        kind = Op.Kind.WRITE;
        var read = ops().stream()
                .collect(Collectors.toMap(
                        Op::key, op -> op.ended() < at(from) || op.ended() > at(to) ? 1 : Ledger.UNFINISHED));
        add(Entry.ReadBack.of(at(END), CLIENT, "through the Service", true, read));
        return explain("noDataLoss", Reason.DATA_LOST, List.of());
    }

    Scene heldUntil(double healed, Undo step) {
        undo.add(step);
        return add(new Entry.Healed(at(healed)));
    }

    /** The fault is an upgrade from the objects so far. Each patch changes the {@code spec} of the Deployment web. */
    Scene upgrading(String... patches) {
        earlier = Optional.of(List.copyOf(objects));
        for (var patch : patches) {
            objects.replaceAll(object -> KubeObjects.id(object).equals("Deployment/web")
                    ? object.patched(Yaml.parse("patch", "spec: {" + patch + "}"))
                    : object);
        }
        return add(new ReleaseEvent.UpgradeBegan(at(0)));
    }

    Scene rolledBack(double seconds) {
        return add(new Entry.PhaseBegan(at(seconds), Phase.HEAL)).add(new Entry.Healed(at(seconds + 5)));
    }

    Scene failing(double from, double to, String error) {
        failures.put(new Span(at(from), at(to)), error);
        return this;
    }

    /** Requests go to the two pods in turn, and those to the first one fail in that time. */
    Scene failingAt(ScenePod failing, ScenePod other, double from, double to, String error) {
        turns = List.of(failing, other);
        return failing(from, to, error);
    }

    /** The client writes, and the read-back lacks what it wrote in that time. */
    Explanation lost(double from, double to) {
        kind = Op.Kind.WRITE;
        var kept = ops().stream()
                .filter(op -> op.ok() && (op.ended() < at(from) || op.ended() > at(to)))
                .collect(Collectors.toMap(Op::key, op -> 1));
        add(Entry.ReadBack.of(at(END), CLIENT, "through the Service", true, kept));
        return explain("noDataLoss", Reason.DATA_LOST, List.of());
    }

    /** One request that was sent early, and failed late. */
    Scene failsInFlight(double sent, double ended) {
        return add(new Op(
                CLIENT, kind, Op.Connection.NEW, at(sent), at(sent), at(ended), Op.Outcome.FAIL, "", "reset", "", 0));
    }

    /** A second client, which fails in that time. */
    Scene alsoFailing(String client, double from, double to) {
        add(new Entry.ClientBegan(
                at(-5),
                new Client(client, kind, Op.Connection.NEW, Duration.ofMillis(100), Duration.ofSeconds(2), 25)));
        for (var tenth = (int) (10 * from); tenth < 10 * to; tenth++) {
            var due = at(tenth / 10.0);
            add(new Op(client, kind, Op.Connection.NEW, due, due, due + 1000, Op.Outcome.FAIL, "", REFUSED, "", 0));
        }
        otherOutages.add(new Outage(client, at(0), at(to), Duration.ofSeconds((long) to), Duration.ZERO, false, false));
        return this;
    }

    Scene writingUnchecked() {
        unchecked = true;
        return this;
    }

    Scene writing() {
        kind = Op.Kind.WRITE;
        return this;
    }

    Explanation outage() {
        return outage(Spans.of(failures.keySet().stream()));
    }

    /** @param spans what the judge measured */
    Explanation outage(Spans spans) {
        var length = Duration.ofNanos(spans.end() - spans.start());
        return explain(
                "recoveryTime",
                Reason.LATE,
                List.of(new Outage(
                        CLIENT, spans.start(), spans.end(), length, Duration.ZERO, spans.end() >= at(END), false)));
    }

    Explanation stuck(String what) {
        add(new RunEvent.FaultStuck(at(40), what));
        return broken("faultCompletes");
    }

    Explanation broken(String promise) {
        return explain(promise, Reason.VIOLATED, List.of());
    }

    private Explanation explain(String promise, Reason reason, List<Outage> outages) {
        var began = Histories.began("shop.fault", Expectation.held());
        var all = new ArrayList<>(entries);
        all.add(new Entry.ClientBegan(
                at(-5),
                new Client(
                        CLIENT,
                        kind,
                        Op.Connection.NEW,
                        Duration.ofMillis(100),
                        Duration.ofSeconds(2),
                        25,
                        "",
                        "",
                        Duration.ofSeconds(2),
                        "",
                        "GET /",
                        Optional.empty(),
                        ClientOrigin.ofClient(CLIENT),
                        ClientOrigin.labelOfClient(CLIENT),
                        false,
                        unchecked)));
        all.add(new Entry.Injecting(
                at(0),
                new Injected(BlastRadius.of(hitPods, hitNodes, List.of()), undo, List.of(), List.of(), latency)));
        all.add(new Entry.PhaseBegan(at(END), Phase.READ_BACK));
        all.addAll(ops());
        all.addAll(connections());
        all.sort(Comparator.comparingLong(Entry::at));
        all.addAll(routes(all));
        all.sort(Comparator.comparingLong(Entry::at));
        all.add(
                0,
                new Entry.Began(
                        0,
                        Instant.EPOCH,
                        began.setting(),
                        "survives",
                        "a fault",
                        undo.isEmpty() && earlier.isEmpty() ? Hold.oneShot() : Hold.untilServed(),
                        List.of()));
        all.add(new Finding(
                promise,
                Verdict.BROKEN,
                Optional.of(limit),
                Optional.of(Duration.ofSeconds(END + 5)).filter(any -> promise.startsWith("scaleOut")),
                Duration.ZERO,
                "",
                Stream.concat(outages.stream(), otherOutages.stream()).toList(),
                promise,
                reason));
        var topology = new TopologyFile(Path.of("kind-config")).read("three-zones");
        return earlier.map(before -> new VersionPair("shop", before, objects, Set.of(), false))
                .map(versions -> new CauseRules().explain(new History(all), versions, topology))
                .orElseGet(() -> new CauseRules().explain(new History(all), objects, topology));
    }

    private List<Op> ops() {
        return IntStream.range(-50, END * 10)
                .mapToObj(i -> {
                    var due = at(i / 10.0) + 1000;
                    var error = failures.entrySet().stream()
                            .filter(one -> one.getKey().from() <= due
                                    && due < one.getKey().to())
                            .map(Map.Entry::getValue)
                            .filter(any -> turns.isEmpty() || podOf(i).equals(turns.get(0)))
                            .findFirst();
                    return new Op(
                            CLIENT,
                            kind,
                            Op.Connection.NEW,
                            due,
                            due,
                            due + (slow.from() <= due && due < slow.to() ? slowNanos : 5_000_000),
                            error.isPresent() ? Op.Outcome.FAIL : Op.Outcome.OK,
                            "key" + i,
                            error.orElse(""),
                            "",
                            0);
                })
                .toList();
    }

    private ScenePod podOf(int request) {
        return turns.get(Math.floorMod(request, 2));
    }

    private List<Entry> connections() {
        var ops = new ArrayList<>(turns.isEmpty() ? List.<Op>of() : ops());
        var regular = ops.size();
        entries.stream().filter(entry -> regular > 0 && entry instanceof Op).forEach(entry -> ops.add((Op) entry));
        var seen = new ArrayList<Entry>();
        for (var i = 0; i < ops.size(); i++) {
            var op = ops.get(i);
            seen.add(new Diagnostic.PortsUsed(op.ended(), CLIENT, Map.of(op.scheduled(), 40_000 + i)));
            seen.add(new Diagnostic.PortsRouted(
                    op.ended(), Map.of(podOf(i < regular ? i : 0).name, List.of(40_000 + i))));
        }
        return seen;
    }

    private List<Entry> routes(List<Entry> inOrder) {
        var ready = new HashMap<String, Set<String>>();
        var routes = new ArrayList<Entry>();
        for (var entry : inOrder) {
            if (entry instanceof Entry.PodSeen seen) {
                var pod = pod(seen.uid());
                var endpoints = ready.computeIfAbsent(pod.workload, any -> new TreeSet<>());
                var routed = (seen.ready() || (pod.published && !seen.gone())) && pod.selected;
                if (routed ? endpoints.add(pod.name) : endpoints.remove(pod.name)) {
                    routes.add(new Entry.RouteSeen(
                            seen.at() + 1000, pod.workload, List.copyOf(endpoints), pod.workload.equals("web")));
                }
            }
        }
        return routes;
    }

    final class ScenePod {
        private final String workload;
        private final String name;
        private final String owner;
        private final String revision;
        private String node = "";
        private int restarts;
        private Optional<PodState.Exit> exit = Optional.empty();
        private boolean selected = true;
        private boolean published;

        private ScenePod(String workload, String name, String owner, String revision) {
            this.workload = workload;
            this.name = name;
            this.owner = owner;
            this.revision = revision;
        }

        ScenePod on(String other) {
            node = other;
            return this;
        }

        ScenePod unselected() {
            selected = false;
            return this;
        }

        ScenePod published() {
            published = true;
            return this;
        }

        ScenePod is(double seconds, PodStep step) {
            return is(seconds, step, "");
        }

        ScenePod initializes(double seconds, String container) {
            return is(seconds, PodStep.INITIALIZING, container, "");
        }

        ScenePod is(double seconds, PodStep step, String message) {
            return is(seconds, step, step == PodStep.CREATING ? "" : "main", message);
        }

        private ScenePod is(double seconds, PodStep step, String container, String message) {
            var gone = step == PodStep.TERMINATING || step == PodStep.DELETED;
            add(new Entry.PodSeen(
                    at(seconds), "shop/" + name, name, restarts, owner, node, step == PodStep.READY, gone));
            add(new Diagnostic.PodStateSeen(
                    at(seconds), "shop/" + name, name, revision, new PodState(step, container, message, exit)));
            return this;
        }

        /** Moves a pod that was Ready before the fault. */
        ScenePod ranOn(String other) {
            return on(other).is(-40, PodStep.READY);
        }

        ScenePod starts(double created, double ready) {
            return is(created, PodStep.CREATING)
                    .is(created + 0.5, PodStep.UNREADY)
                    .is(ready, PodStep.READY);
        }

        ScenePod stops(double from, double to, int code) {
            is(from, PodStep.TERMINATING);
            exit = Optional.of(new PodState.Exit("main", code, "Error"));
            return is(to, PodStep.DELETED);
        }

        ScenePod ends(double seconds, int code) {
            exit = Optional.of(new PodState.Exit("main", code, code == 0 ? "Completed" : "Error"));
            return is(seconds, PodStep.ENDED);
        }

        ScenePod killed() {
            hits(name);
            return is(0.1, PodStep.TERMINATING).is(0.11, PodStep.DELETED);
        }

        ScenePod restarts(double seconds, int code, String reason) {
            restarts++;
            exit = Optional.of(new PodState.Exit("main", code, reason));
            return is(seconds, PodStep.UNREADY);
        }

        ScenePod event(double seconds, String reason, String message) {
            add(new Diagnostic.EventSeen(at(seconds), reason, "Pod/" + name, message, 1));
            return this;
        }

        /** An inspection finds that it listens, and that those pods have connected to it. */
        ScenePod listens(double seconds, String... callers) {
            add(new Diagnostic.PortsSeen(at(seconds), name, List.of(8080), List.of(callers)));
            return this;
        }

        void listensOn(double seconds, int port) {
            add(new Diagnostic.PortsSeen(at(seconds), name, List.of(port), List.of()));
        }

        ScenePod listensNowhere(double seconds) {
            add(new Diagnostic.PortsSeen(at(seconds), name, List.of(), List.of()));
            return this;
        }

        ScenePod storesKeysIn(String... directories) {
            return inspected(false, List.of(), List.of(directories));
        }

        ScenePod locks(String file) {
            return inspected(false, List.of(file), List.of());
        }

        ScenePod ignoresItsSignal(boolean ignores) {
            return inspected(ignores, List.of(), List.of());
        }

        private ScenePod inspected(boolean ignoresStop, List<String> locked, List<String> keys) {
            add(new Diagnostic.ContainerSeen(at(END + 5), name, "main", "sh", ignoresStop, locked, keys));
            return this;
        }

        ScenePod logs(double first, double last, String line) {
            add(new Diagnostic.NewLogLines(
                    at(END),
                    "shop/" + name,
                    List.of(new Diagnostic.LogLine(at(first), at(last), first == last ? 1 : 50, line))));
            return this;
        }
    }
}
