package aeterna.chaos.floor;

import aeterna.chaos.floor.Adjustment.Option;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.OperatorKind;
import aeterna.chaos.manifest.PodController;
import aeterna.chaos.manifest.PodTemplates;
import aeterna.chaos.manifest.PostgresSettings;
import aeterna.chaos.manifest.StorePods;
import aeterna.chaos.model.testbed.NodeTimers;
import aeterna.chaos.yaml.Yaml;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/** The tunable settings of one object and its nodes. */
final class Adjustments {
    /** Round values to suggest, in seconds. */
    private static final List<Integer> SECONDS =
            List.of(600, 300, 180, 120, 90, 60, 45, 40, 35, 30, 25, 20, 15, 12, 10, 8, 6, 5, 4, 3, 2, 1, 0);

    /** With a shorter grace period, a brief pause would mark a node NotReady. */
    private static final int LEAST_GRACE = 10;

    /** With a shorter lease, one slow answer of the API server would cost a healthy primary its role. */
    private static final int LEAST_LEASE = 4;

    /** More frequent probes add load for little gain. */
    private static final int LEAST_PERIOD = 2;

    /** How long a standby's connections may still be routed to a node that is NotReady. */
    private static final Duration STILL_ROUTED = Duration.ofSeconds(4);

    private static final String TOLERATIONS =
            "tolerations: [{key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute,"
                    + " tolerationSeconds: %d}]";

    private final String object;

    private Adjustments(String object) {
        this.object = object;
    }

    /** The adjustments that apply to an object, cheapest first. */
    static List<Adjustment> of(Yaml object) {
        var adjustments = new Adjustments(KubeObjects.id(object));
        return switch (OperatorKind.of(object)) {
            case CNPG_CLUSTER -> adjustments.ofCluster();
            case DRAGONFLY -> adjustments.ofDragonfly();
            default -> adjustments.ofPods(object);
        };
    }

    private List<Adjustment> ofCluster() {
        return List.of(
                lower(PostgresSettings::smartShutdown, 0, "spec: {smartShutdownTimeout: %d}"::formatted),
                lower(PostgresSettings::failoverDelay, 0, "spec: {failoverDelay: %d}"::formatted),
                once(timers -> timers.needsEveryStandby() && timers.standbys() > 1
                        ? "spec: {postgresql: {synchronous: {number: " + (timers.standbys() - 1) + "}}}"
                        : ""),
                lower(PostgresSettings::lease, LEAST_LEASE, Adjustments::lease),
                new Adjustment(Adjustments::nodes),
                new Adjustment(this::receiver),
                lower(
                        timers -> Duration.ofSeconds(timers.probe("readiness").period()),
                        LEAST_PERIOD,
                        period -> probe("readiness", period, "")),
                lower(
                        timers -> Duration.ofSeconds(timers.probe("liveness").period())
                                .plusSeconds(timers.hungStop().toSeconds() > 1 ? 1 : 0),
                        LEAST_PERIOD,
                        period -> probe("liveness", period, ", terminationGracePeriodSeconds: 1")),
                once(timers -> timers.livenessSeesPostgres()
                        ? ""
                        : "metadata: {annotations: {cnpg.io/podPatch: '[{\"op\": \"replace\", \"path\":"
                                + " \"/spec/containers/0/livenessProbe/httpGet/path\", \"value\": \"/startupz\"}]'}}"));
    }

    /** The holder must give up before the lease ends, and have time for more than one attempt. */
    private static String lease(int seconds) {
        return "spec: {primaryLease: {leaseDurationSeconds: " + seconds + ", renewDeadlineSeconds: " + seconds * 3 / 4
                + ", retryPeriodSeconds: " + (seconds < 10 ? 1 : 2) + "}}";
    }

    private static String probe(String name, int period, String more) {
        return "spec: {probes: {" + name + ": {periodSeconds: " + period + ", timeoutSeconds: " + Math.min(5, period)
                + ", failureThreshold: 3" + more + "}}}";
    }

    /** The shortest timeout with which no standby reconnects to a silent primary. */
    private List<Option> receiver(Configuration now) {
        var least =
                NodeFailureTimers.of(now.nodeTimers()).declared().most().total().plus(STILL_ROUTED);
        var current = new PostgresSettings(now.object()).walTimer("wal_receiver_timeout");
        return current.equals(least)
                ? List.of()
                : List.of(patched(
                        now, "spec: {postgresql: {parameters: {wal_receiver_timeout: " + least.toSeconds() + "s}}}"));
    }

    private List<Adjustment> ofDragonfly() {
        return List.of(
                new Adjustment(Adjustments::nodes),
                below(
                        now -> NodeFailureTimers.of(now.nodeTimers())
                                .deleted(now.object().listAt("spec", "tolerations"))
                                .least()
                                .total(),
                        0,
                        seconds -> "spec: {" + TOLERATIONS.formatted(seconds) + "}"));
    }

    /** A second replica of a stateless workload is cheapest. An existing probe can also run more often. */
    private List<Adjustment> ofPods(Yaml written) {
        var isPooler = OperatorKind.of(written) == OperatorKind.CNPG_POOLER;
        var count = isPooler ? "instances" : "replicas";

        var probed = PodTemplates.containers(written).stream()
                .filter(container -> container.has("readinessProbe"))
                .flatMap(container -> container.textAt("name").stream())
                .findFirst();
        var second = new Adjustment(now -> pods(now).replicas() == 1 && (isPooler || canRunTwice(pods(now)))
                ? List.of(patched(now, "spec: {" + count + ": 2}"))
                : List.of());
        var adjustments = new ArrayList<>(List.of(second, new Adjustment(Adjustments::nodes)));
        probed.ifPresent(name -> adjustments.add(below(
                now -> Probe.of(pods(now), "readiness").map(Probe::period).orElse(Duration.ZERO),
                LEAST_PERIOD,
                period -> "spec: {template: {spec: {containers: [{name: " + name + ", readinessProbe: {periodSeconds: "
                        + period + "}}]}}}")));
        return adjustments;
    }

    /** False if a second pod would have other data, share the files of the first, or act at the same time as an operator. */
    private static boolean canRunTwice(PodController pods) {
        return !StorePods.areStateful(pods) && !pods.controller().mustRunAlone();
    }

    private static PodController pods(Configuration now) {
        return now.manifests().workload(now.object()).orElseThrow();
    }

    /** Shortens the node grace period, while still allowing three lease renewals within it. */
    private static List<Option> nodes(Configuration now) {
        var current = NodeFailureTimers.of(now.nodeTimers());
        return SECONDS.stream()
                .filter(grace -> grace >= LEAST_GRACE && grace < current.grace().toSeconds())
                .map(grace -> {
                    var look = Math.min(current.look().toSeconds(), Math.max(1, grace / 10));
                    var lease = Math.min(4 * current.renewal().toSeconds(), grace * 6 / 5);
                    var controllerManager = with(
                            now.nodeTimers().controllerManager(),
                            Map.of("node-monitor-grace-period", grace + "s", "node-monitor-period", look + "s"));
                    var kubelet =
                            with(now.nodeTimers().kubelet(), Map.of("nodeLeaseDurationSeconds", Long.toString(lease)));
                    return new Option(
                            "nodes: kube-controller-manager --node-monitor-grace-period=" + grace
                                    + "s --node-monitor-period=" + look + "s, kubelets nodeLeaseDurationSeconds: "
                                    + lease,
                            now.with(new NodeTimers(
                                    now.nodeTimers().name(),
                                    controllerManager,
                                    now.nodeTimers().apiServer(),
                                    kubelet)));
                })
                .toList();
    }

    private static Map<String, String> with(Map<String, String> settings, Map<String, String> changes) {
        var changed = new HashMap<>(settings);
        changed.putAll(changes);
        return changed;
    }

    private Adjustment lower(Function<PostgresSettings, Duration> value, int least, IntFunction<String> patch) {
        return below(now -> value.apply(new PostgresSettings(now.object())), least, patch);
    }

    private Adjustment below(Function<Configuration, Duration> value, int least, IntFunction<String> patch) {
        return new Adjustment(now -> SECONDS.stream()
                .filter(seconds ->
                        seconds >= least && seconds < value.apply(now).toSeconds())
                .map(seconds -> patched(now, patch.apply(seconds)))
                .toList());
    }

    /** @param patch empty where nothing is to be changed */
    private Adjustment once(Function<PostgresSettings, String> patch) {
        return new Adjustment(now -> Stream.of(patch.apply(new PostgresSettings(now.object())))
                .filter(text -> !text.isEmpty())
                .map(text -> patched(now, text))
                .toList());
    }

    private Option patched(Configuration now, String patch) {
        return new Option(object + ": " + patch, now.patched(Yaml.parse("patch", patch)));
    }
}
