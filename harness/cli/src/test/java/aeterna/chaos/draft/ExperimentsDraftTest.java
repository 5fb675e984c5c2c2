package aeterna.chaos.draft;

import static aeterna.chaos.draft.StackDraftTest.draft;
import static aeterna.chaos.draft.StackDraftTest.service;
import static aeterna.chaos.draft.StackDraftTest.text;
import static aeterna.chaos.draft.StackDraftTest.top;
import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.custom.deploy.CustomManifests;
import aeterna.chaos.custom.plan.CustomFaults;
import aeterna.chaos.stackfile.StackFile;
import aeterna.chaos.yaml.Yaml;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExperimentsDraftTest {
    static String pods(String kind, String name, int replicas, String container) {
        return """
            apiVersion: apps/v1
            kind: %1$s
            metadata: {name: %2$s}
            spec: {replicas: %3$d, template: {metadata: {labels: {app: %2$s}}, spec: {containers: [{%4$s}]}}}
            """.formatted(kind, name, replicas, container);
    }

    static String served(String kind, String name, int replicas, String container) {
        return pods(kind, name, replicas, container) + "---\n" + service(name, "app: " + name, "port: 80");
    }

    @Test
    void aDaemonSetGetsNoDrain() {
        assertThat(text(served("Deployment", "web", 2, ""))).contains("drain-web");
        assertThat(text(served("DaemonSet", "web", 2, ""))).doesNotContain("drain-web");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        Deployment  | 2 | ''                                        | 15 | 30
        DaemonSet   | 1 | ''                                        | 15 | 30
        StatefulSet | 3 | ''                                        | 30 | 40
        Deployment  | 1 | ''                                        | 30 | 65
        Deployment  | 1 | 'readinessProbe: {initialDelaySeconds: 60}' | 85 | 120
        """)
    void theLimitsFitTheTimers(String kind, int replicas, String container, long pod, long node) throws IOException {
        var manifests = served(kind, "web", replicas, container);
        var file = draft(manifests);

        assertThat(file.experiment("pod-kill-web").orElseThrow().times().recoveryTime())
                .hasSeconds(pod);
        assertThat(file.promises().recoveryTime()).hasSeconds(node);
        assertThat(text(manifests)).doesNotContain("Expect BROKEN");
    }

    @Test
    void aPodThatCannotMoveGetsAWarningAndAShortFault() throws IOException {
        var manifests = served("StatefulSet", "web", 1, "");
        var failure = draft(manifests).experiment("node-failure-web").orElseThrow();

        assertThat(text(manifests)).contains("Expect BROKEN: only one pod serves web");
        assertThat(failure.hold().orElseThrow().minimum())
                .isGreaterThan(failure.times().recoveryTime());
    }

    @Test
    void aToolPodGetsNeitherAnExperimentNorAWarning() {
        String[] objects = {
            served("Deployment", "web", 2, ""),
            pods("Deployment", "web-box", 1, ""),
            pods("StatefulSet", "shell", 1, "command: [sleep, infinity]"),
            pods("Deployment", "worker", 1, "command: [work]")
        };

        assertThat(text(objects)).doesNotContain("web-box", "shell", "workload: worker");
        assertThat(top(objects).lines()).singleElement().asString().contains("the Deployment 'worker'");
    }

    @Test
    void manyServicesStillTakeAboutTenMinutes() throws IOException {
        var manifests = IntStream.range(0, 20)
                .mapToObj(number -> served("Deployment", "web" + number, 2, ""))
                .collect(Collectors.joining("\n---\n"));
        var faults = new CustomFaults(draft(manifests), CustomManifests.parse("shop", manifests), false);

        assertThat(faults.declared().stream().map(faults::expectedTime).reduce(Duration.ZERO, Duration::plus))
                .isBetween(Duration.ofMinutes(8), Duration.ofMinutes(10));
    }

    @Test
    void aRunningStackGetsOnlyExperimentsThatAnExistingClusterAllows() {
        var manifests = CustomManifests.parse("shop", served("Deployment", "web", 2, ""));
        var text = new StackDraft("shop", Optional.empty(), manifests, List.of(), StackDraftTest.TUNED).text();

        assertThat(StackFile.read(Yaml.parse("stack.yaml", text), Path.of(".")).experiments())
                .isNotEmpty()
                .allMatch(spec -> spec.obstacleInExistingCluster("shop").isEmpty());
    }

    @Test
    void namesAStorageClassThatTheTestbedReplaces() {
        var claim = "{kind: PersistentVolumeClaim, metadata: {name: data}, spec: {storageClassName: gp3}}";

        assertThat(top(served("Deployment", "web", 2, ""), claim)).contains("the StorageClass gp3");
    }

    @Test
    void anApplicationWithADatabaseIsHitWithRequestsInFlight() throws IOException {
        var web = served("Deployment", "web", 2, "");
        var database = pods("StatefulSet", "db", 1, "") + "---\n" + service("db", "app: db", "port: 5432");

        assertThat(draft(web, database)
                        .experiment("in-flight-db")
                        .orElseThrow()
                        .fault()
                        .parameters())
                .containsEntry("inFlight", "true");
        assertThat(text(web, database)).contains("{workload: db, inFlight: true}", "{recoveryAfterHealing: 60s}");
        assertThat(text(web) + text(database)).doesNotContain("inFlight");
    }

    @ParameterizedTest
    @CsvSource({"1, ReadWriteOnce, true", "2, ReadWriteOnce, true", "1, ReadWriteMany, false"})
    void onlyAReadWriteOnceClaimKeepsPodsOnTheirNode(int replicas, String mode, boolean stuck) {
        var web = served("Deployment", "web", replicas, "")
                .replace("containers:", "volumes: [{persistentVolumeClaim: {claimName: data}}], containers:");
        var claim = "{kind: PersistentVolumeClaim, metadata: {name: data}, spec: {accessModes: [" + mode + "]}}";

        assertThat(text(web, claim).contains("Expect BROKEN")).isEqualTo(stuck);
    }

    @Test
    void theFrontEndComesFirstAndIsRolledOut() throws IOException {
        var apis = IntStream.range(0, 9)
                .mapToObj(number -> served("Deployment", "api" + number, 2, ""))
                .collect(Collectors.joining("\n---\n"));
        var file = draft(apis, served("Deployment", "ui", 2, "env: [{name: API_URL, value: 'http://api3'}]"));

        assertThat(file.clients().get(0).name()).isEqualTo("ui");
        assertThat(file.experiment("rollout-ui")).isPresent();
    }

    @Test
    void aServiceForPeersGetsNoClientBesideAnother() throws IOException {
        var peers = served("StatefulSet", "peers", 3, "")
                .replace("spec: {selector", "spec: {clusterIP: None, publishNotReadyAddresses: true, selector");

        assertThat(draft(peers, served("Deployment", "web", 2, "")).clients())
                .extracting(client -> client.name())
                .containsExactly("web");
        assertThat(text(peers)).contains("Expect BROKEN");
    }

    @Test
    void zooKeeperMustHaveAQuorum() {
        assertThat(text(pods("StatefulSet", "zk", 3, ""), service("zk", "app: zk", "port: 2181")))
                .contains("expect: \"Mode:\"");
    }

    @Test
    void anArgoRolloutIsReachedThroughItsStableService() throws IOException {
        var rollout = pods("Rollout", "web", 1, "")
                .replace("apps/v1", "argoproj.io/v1alpha1")
                .replace("{replicas", "{strategy: {canary: {canaryService: canary}}, replicas");
        var file = draft(rollout, service("canary", "app: web", "port: 80"), service("stable", "app: web", "port: 80"));

        assertThat(file.clients()).extracting(client -> client.name()).containsExactly("stable");
        assertThat(file.promises().recoveryTime()).hasSeconds(65);
    }

    @Test
    void aServiceMayBeNamedNull() throws IOException {
        assertThat(draft(served("Deployment", "'null'", 2, "")).clients().get(0).name())
                .isEqualTo("null");
    }

    @Test
    void onlyAMountedVolumeNeedsItsConfigMap() {
        var web = served("Deployment", "web", 2, "volumeMounts: [{name: a}]")
                .replace(
                        "containers:",
                        "volumes: [{name: a, configMap: {name: used}}, {name: b, configMap: {name: spare}}], containers:");

        assertThat(text(web)).contains("ConfigMap 'used'").doesNotContain("spare");
    }
}
