package aeterna.chaos.stack;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.cluster.ClusterPolling;
import aeterna.chaos.cluster.state.ClusterEvent;
import aeterna.chaos.cluster.state.PodStartup;
import aeterna.chaos.cluster.state.PodStartup.ContainerCrash;
import aeterna.chaos.cluster.state.PodStartup.ContainerStartup;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.fakes.FakeCluster;
import aeterna.chaos.fakes.FakeMachines;
import aeterna.chaos.fakes.FakeTime;
import aeterna.chaos.fakes.RecordedProgress;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.SteadyCheck;
import aeterna.chaos.model.SteadyCheck.Look;
import aeterna.chaos.yaml.Yaml;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HopelessDeploymentTest {
    private static final int NEVER = 100_000;
    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    /** When the kubelet starts a container that always crashes at once, in seconds. */
    private List<Integer> restarts = List.of(0, 1, 12, 36, 80, 165, 330, 635);

    private final FakeTime time = new FakeTime();
    private final Instant began = time.wallTime();
    private final FakeCluster cluster = new FakeCluster();
    private final RecordedProgress progress = new RecordedProgress();
    private final List<Simulated> pods = new ArrayList<>();
    private final StackSettings settings = new StackSettings(
            cluster.on(new FakeMachines("node-1")), new Profile("any", new TreeMap<>()), Map.of(), time);

    private Set<String> ignored = Set.of();
    private boolean operated;

    HopelessDeploymentTest() {
        cluster.startups = () -> pods.stream().map(Simulated::now).toList();
    }

    /** A pod with one container. By default it runs from the start, and is never Ready. */
    private final class Simulated {
        final String name;
        String owner;
        int readyAt = NEVER;
        int crashesUntil = -1;
        int age;
        String reason = "Error";
        String waiting = "";
        String unschedulable = "";
        String addresses = "";
        boolean init;
        boolean probed = true;
        List<String> claims = List.of();

        Simulated(String name) {
            this.name = name;
            owner = "ReplicaSet/" + name + "-1";
            cluster.objects.put(
                    "Service/" + name, "{metadata: {name: %s}, spec: {selector: {app: %s}}}".formatted(name, name));
            pods.add(this);
        }

        Simulated crashes(String log, int until) {
            cluster.logs.put(name, log);
            crashesUntil = until;
            readyAt = restarts.stream()
                    .filter(start -> start >= until)
                    .findFirst()
                    .orElse(NEVER);
            return this;
        }

        PodStartup now() {
            var ready = seconds() >= readyAt;
            var starts =
                    restarts.stream().filter(start -> start <= seconds() + age).toList();
            var crashes =
                    (int) starts.stream().filter(start -> start < crashesUntil).count();
            var running = crashes < starts.size() && waiting.isEmpty() && unschedulable.isEmpty();
            var crash = Optional.of(new ContainerCrash("run " + crashes, 1, reason, "", Duration.ZERO))
                    .filter(any -> crashes > 0);
            var scheduled = unschedulable.isEmpty() && claims.isEmpty();
            return new PodStartup(
                    new PodStatus(
                            "shop",
                            name,
                            scheduled ? "node-1" : "",
                            running || crashes > 0 ? "Running" : "Pending",
                            ready,
                            false,
                            name,
                            0,
                            "",
                            Map.of("app", name),
                            owner,
                            unschedulable),
                    began,
                    began.plusSeconds(ready ? readyAt : 0),
                    false,
                    probed,
                    claims,
                    List.of(new ContainerStartup(
                            "main",
                            init,
                            running,
                            running ? crashes : Math.max(0, crashes - 1),
                            waiting,
                            addresses,
                            crash)));
        }
    }

    private long seconds() {
        return Duration.between(began, time.wallTime()).toSeconds();
    }

    private boolean allReady() {
        return pods.stream().allMatch(pod -> pod.now().status().ready());
    }

    private void deploy() {
        deploy(() -> new Look(allReady(), "not all ready"));
    }

    private void deploy(Supplier<Look> check) {
        new StackDeployer(new StackDefinition("shop", List.of()), settings, progress, TIMEOUT, ExpectedIssues.none())
                .awaitSteady(List.of(), List.of(SteadyCheck.named("ready", check)), scope());
    }

    private StartupScope scope() {
        return new StartupScope(List.of("shop"), ignored, operated);
    }

    private StepWait step() {
        return new StepWait(
                settings, scope(), Yaml.parse("stack.yaml", "app.yaml"), TIMEOUT, progress.begin("step", TIMEOUT));
    }

    @Test
    void aJobThatHasGivenUpIsNotAwaited() {
        restarts = List.of(0);
        new Simulated("migrate").crashes("syntax error", NEVER).owner = "Job/migrate";
        cluster.objects.put("Job/migrate", "{status: {conditions: [{type: Failed, status: 'True'}]}}");

        assertThatThrownBy(this::deploy).hasMessageContainingAll("cannot start", "migrate", "syntax error");
        assertThat(seconds()).isBetween(90L, 100L);
    }

    @Test
    void aStackMayStartSlowlyWithoutItsFailedJob() {
        restarts = List.of(0);
        new Simulated("report").crashes("no mail server", NEVER).owner = "Job/report";
        cluster.objects.put("Job/report", "{status: {conditions: [{type: Failed, status: 'True'}]}}");
        new Simulated("web").readyAt = 200;

        deploy(() -> new Look(seconds() >= 200, "web"));
        assertThat(seconds()).isGreaterThanOrEqualTo(200);
    }

    private void failsWithinAMinute(String... causes) {
        assertThatThrownBy(this::deploy).isInstanceOf(Problem.class).hasMessageContainingAll(causes);
        assertThat(seconds()).isLessThan(60);
    }

    @Test
    void aCrashLoopEndsTheWaitAndIsShownFromTheStart() {
        new Simulated("web").crashes("starting\nsetting SHOP_MODE is missing", NEVER);

        failsWithinAMinute("web: CrashLoopBackOff, container main exited with code 1", "starting\n  setting SHOP_MODE");
        assertThat(progress.lines().get(1)).contains("last log line: setting SHOP_MODE is missing");
    }

    @Test
    void aCrashingInitContainerEndsAStep() {
        var step = step();
        new Simulated("web").crashes("no such migration", NEVER).init = true;

        assertThatThrownBy(() -> step.until(() -> Optional.of("the release is being installed")))
                .hasMessageContainingAll("init container main", "no such migration");
        assertThat(seconds()).isLessThan(60);
        assertThat(progress.lines().get(1)).contains("last log line: no such migration");
    }

    @Test
    void aHealthyNeighbourDoesNotDelayTheEnd() {
        new Simulated("web").crashes("setting SHOP_MODE is missing", NEVER);
        var cache = new Simulated("cache");
        cache.readyAt = 3;
        cache.probed = false;

        failsWithinAMinute("SHOP_MODE");
    }

    @Test
    void oomKillsDoNotWaitForOtherPods() {
        new Simulated("web").crashes("", NEVER).reason = "OOMKilled";
        new Simulated("db");

        failsWithinAMinute("container main was OOMKilled");
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 35, 79, 81, 170})
    void aPodThatCrashesUntilItsDatabaseIsUpDeploys(int upAt) {
        new Simulated("db").readyAt = upAt;
        new Simulated("web").crashes("fatal", upAt);

        deploy();

        assertThat(allReady()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"true, 10, 38", "false, 1, 85"})
    void aDatabaseMayBeReadyBeforeItServes(boolean probed, int readyAt, int servesAt) {
        var db = new Simulated("db");
        db.readyAt = readyAt;
        db.probed = probed;
        new Simulated("web").crashes("connection refused", servesAt);

        deploy();

        assertThat(allReady()).isTrue();
    }

    @Test
    void aCrashDoesNotCountWhileItsDependencyIsStillBackingOff() {
        new Simulated("db").readyAt = 90;
        new Simulated("api").crashes("fatal", 90);
        var web = new Simulated("web").crashes("fatal", 200);
        // Its restarts fall between those of the API.
        web.age = 35;
        web.readyAt = 295;

        var step = step();
        step.until(() -> Optional.of("api, web").filter(any -> !allReady()));

        assertThat(seconds()).isGreaterThanOrEqualTo(295);
    }

    @ParameterizedTest
    @ValueSource(strings = {"lookup etcd-1.etcd: no such host", "failed to reach primary view", "no quorum"})
    void peersMayCrashTogetherUntilTheirNamesResolve(String log) {
        // A kubelet may miss the end of the first back-off.
        restarts = List.of(0, 1, 23, 48);
        for (var name : List.of("etcd-0", "etcd-1", "etcd-2")) {
            new Simulated(name).crashes(log, 30).owner = "StatefulSet/etcd";
        }

        var step = step();
        step.until(() -> Optional.of("StatefulSet/etcd").filter(any -> !allReady()));

        assertThat(seconds()).isEqualTo(48);
    }

    @Test
    void aCrashAfterTheDatabaseIsUpEndsTheWait() {
        new Simulated("db").readyAt = 50;
        new Simulated("web").crashes("unknown flag", NEVER);

        assertThatThrownBy(this::deploy).hasMessageContaining("unknown flag");
        assertThat(seconds()).isBetween(80L, 85L);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aPodThatOnlyWaitsForTheCrashingOneIsNotProgress(boolean inInitContainer) {
        new Simulated("store").crashes("invalid value for shared_buffers", NEVER);
        var web = new Simulated("web");
        web.addresses = "until nc -z store 5432; do sleep 1; done";
        web.init = inInitContainer;

        failsWithinAMinute("shared_buffers");
    }

    @Test
    void aStartingPodThatTheCrashingOneNamesIsProgress() {
        new Simulated("worker").crashes("api said no", 100);
        var api = new Simulated("api");
        api.addresses = "http://worker";
        api.readyAt = 100;

        deploy();

        assertThat(allReady()).isTrue();
    }

    @Test
    void anUnschedulablePodEndsTheWait() {
        new Simulated("web").unschedulable = "Unschedulable: 0/7 nodes are available: 6 Insufficient nvidia.com/gpu";

        failsWithinAMinute("Insufficient nvidia.com/gpu");
    }

    @Test
    void aPodThatNoNodeSuitsDoesNotWaitForItsPeers() {
        new Simulated("db-0");
        new Simulated("db-2").unschedulable = "Unschedulable: 6 node(s) didn't match pod anti-affinity rules";

        failsWithinAMinute("db-2", "anti-affinity");
    }

    @ParameterizedTest
    @CsvSource({
        "didn't match pod affinity rules, ReplicaSet/other-1",
        "pod has unbound immediate PersistentVolumeClaims, ReplicaSet/other-1",
        "didn't match pod anti-affinity rules, ReplicaSet/web-2",
        "Insufficient example.com/fuse, DaemonSet/plugin"
    })
    void anUnschedulablePodWaitsForAPodThatMayMakeRoom(String reason, String owner) {
        new Simulated("other").owner = owner;
        new Simulated("web").unschedulable = "Unschedulable: " + reason;

        deploy(() -> new Look(seconds() >= 200, "starting"));

        assertThat(seconds()).isEqualTo(200);
    }

    @ParameterizedTest
    @CsvSource({"shop:2: not found, ImagePullBackOff: Failed to pull", "pull QPS exceeded, not ready after"})
    void aMissingImageEndsTheWaitButABusyRegistryDoesNot(String answer, String outcome) {
        var step = step();
        new Simulated("web").waiting = "ImagePullBackOff: Back-off pulling image";
        cluster.events.add(new ClusterEvent(
                began, "Warning", "Failed", "Pod/web", "Failed to pull image \"shop:2\": " + answer, 1));

        assertThatThrownBy(() -> step.until(() -> Optional.of("Helm is running")))
                .hasMessageContaining(outcome);
    }

    @Test
    void anOperatorHasTimeToCreateTheDatabaseAndItsSecret() {
        operated = true;
        new Simulated("web").crashes("no such host", 85);
        new Simulated("worker").waiting = "CreateContainerConfigError: secret \"login\" not found";

        deploy(() -> new Look(seconds() >= 85, "starting"));

        assertThat(seconds()).isEqualTo(85);
    }

    @Test
    void anOperatorDoesNotDelayACrashThatAwaitsNothing() {
        operated = true;
        new Simulated("web").crashes("setting SHOP_MODE is missing", NEVER);

        failsWithinAMinute("SHOP_MODE");
    }

    @Test
    void anErrorThatCannotPassIsNotRetried() {
        var bug = new IllegalStateException("duplicate key annotations");
        Supplier<Optional<String>> broken = () -> {
            throw bug;
        };

        assertThatThrownBy(() -> step().until(broken)).isSameAs(bug);
        assertThatThrownBy(() -> new ClusterPolling(cluster, time)
                        .until(
                                TIMEOUT,
                                Duration.ofSeconds(1),
                                () -> broken.get().isEmpty()))
                .isSameAs(bug);
        assertThat(seconds()).isZero();
    }

    @Test
    void aLostConnectionIsRetried() {
        step().until(() -> unavailableUntil(20));
        var answered = new ClusterPolling(cluster, time)
                .until(
                        TIMEOUT,
                        Duration.ofSeconds(1),
                        () -> unavailableUntil(40).isEmpty());

        assertThat(answered).isTrue();
        assertThat(seconds()).isEqualTo(40);
    }

    private Optional<String> unavailableUntil(int second) {
        if (seconds() < second) {
            throw new UncheckedIOException(new IOException("connection reset"));
        }
        return Optional.empty();
    }

    @Test
    void aMissingSecretEndsTheWaitUnlessItHasAppeared() {
        var web = new Simulated("web");
        web.waiting = "CreateContainerConfigError: secret \"login\" not found";
        failsWithinAMinute("secret \"login\" not found");

        cluster.objects.put("Secret/login", "{}");
        web.readyAt = 200;
        deploy();
        assertThat(allReady()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "ebs.csi.aws.com, the PersistentVolumeClaim data is not bound",
        "rancher.io/local-path, not steady after"
    })
    void aClaimIsHopelessUnlessTheTestbedProvisionsIt(String provisioner, String outcome) {
        new Simulated("db").claims = List.of("data");
        cluster.objects.put("PersistentVolumeClaim/data", "{status: {phase: Pending}}");
        cluster.events.add(new ClusterEvent(
                began,
                "Normal",
                "ExternalProvisioning",
                "PersistentVolumeClaim/data",
                "Waiting for a volume to be created either by the external provisioner '" + provisioner
                        + "' or manually",
                1));

        assertThatThrownBy(this::deploy).hasMessageContaining(outcome);
    }

    @Test
    void thePodsOfAnEarlierReplicaSetDoNotCount() {
        new Simulated("web").crashes("the old bug", NEVER);
        var revision = "{metadata: {annotations: {deployment.kubernetes.io/revision: '%d'}}}";
        cluster.objects.put("ReplicaSet/web-1", revision.formatted(1));
        cluster.objects.put("Deployment/web", revision.formatted(2));

        deploy(() -> new Look(seconds() > 200, "rolling out"));

        assertThat(cluster.acts).isEmpty();
    }

    @Test
    void aFailingPodOfAnEarlierRunIsReplacedOnce() {
        var db = new Simulated("db").crashes("the old bug", NEVER);
        db.owner = "StatefulSet/db";
        db.age = 100;

        deploy(() -> new Look(seconds() > 30, "rolling out"));

        assertThat(cluster.acts).containsExactly("delete shop/db own grace");
    }

    @Test
    void aStepIgnoresThePodsOfOtherSteps() {
        new Simulated("left").crashes("the old bug", NEVER);
        ignored = Set.of("Deployment/web");
        var step = step();
        new Simulated("web").crashes("needs the next step", NEVER);

        step.until(() -> Optional.of("Cluster/db: not Ready").filter(any -> seconds() < 200));

        assertThat(seconds()).isEqualTo(200);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "28P01 FATAL: password authentication failed for user \"shop\"",
                "1045 Access denied for user 'shop'@'10.42.0.1'",
                "WRONGPASS invalid username-password pair",
                "NOAUTH Authentication required.",
                "ACCESS_REFUSED - Login was refused",
                "HTTP 401 bad token",
                "gRPC status 16 (UNAUTHENTICATED)"
            })
    void aRefusedLoginEndsTheWait(String error) {
        assertThatThrownBy(() -> deploy(() -> new Look(false, "endpoint db failed with " + error)))
                .hasMessageContainingAll("login has been refused", error);
        assertThat(seconds()).isLessThan(60);
    }

    @Test
    void aLoginMayBeRefusedWhileAnythingIsStarting() {
        new Simulated("setup").readyAt = 100;

        deploy(() -> new Look(seconds() >= 130, "28P01 FATAL: password authentication failed"));

        assertThat(seconds()).isEqualTo(130);
    }
}
