package aeterna.chaos.draft;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.audit.Manifests;
import aeterna.chaos.custom.deploy.CustomManifests;
import aeterna.chaos.custom.plan.CustomFaults;
import aeterna.chaos.floor.Configuration;
import aeterna.chaos.floor.FloorTable;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.ManifestFiles;
import aeterna.chaos.model.FailureMode;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Topology;
import aeterna.chaos.model.testbed.NodeTimers;
import aeterna.chaos.stackfile.StackFile;
import aeterna.chaos.topology.TopologyFile;
import aeterna.chaos.yaml.Yaml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The audit and the causes, which share {@link Manifests}, agree with the floors, the drafts and the target checks. */
class ManifestAgreementTest {
    static final Topology TOPOLOGY = new TopologyFile(Path.of("kind-config")).read("three-zones");

    /** The examples and fixtures that are plain manifests. */
    private static List<Path> files() throws IOException {
        var files = new ArrayList<Path>();
        for (var root : List.of("examples", "src/test", "stack", "harness")) {
            try (var all = Files.walk(Path.of(root))) {
                all.filter(file -> file.toString().matches("(?!.*/(target|templates)/).*\\.yaml"))
                        .sorted()
                        .forEach(files::add);
            }
        }
        return files;
    }

    private static List<Yaml> objects(Path file) {
        try {
            return ManifestFiles.in(file).objects();
        } catch (Problem template) {
            return List.of();
        }
    }

    @Test
    void allCommandsSeeTheSamePods() throws IOException {
        var softly = new SoftAssertions();
        var compared = 0;
        for (var file : files()) {
            compared += compare(file, softly);
        }
        softly.assertAll();
        assertThat(compared).isGreaterThan(50);
    }

    /** Returns the number of workloads that all commands described. */
    private static int compare(Path path, SoftAssertions softly) {
        var manifests = new CustomManifests(objects(path));
        var audited = Manifests.of(manifests.objects(), TOPOLOGY);
        if (audited.podControllers().isEmpty() || manifests.services().isEmpty()) {
            return 0;
        }
        String text;
        try {
            text = new StackDraft(
                            "shop", Optional.of("\n  - {manifests: .}"), manifests, List.of(), StackDraftTest.TUNED)
                    .text();
        } catch (Problem refused) {
            softly.assertThat(refused.getMessage()).as("%s", path).contains("no Service that a client can use");
            return 0;
        }
        softly.assertThat(refusal(text, manifests)).as("%s", path).isEmpty();
        var namespace = StackDraft.namespaceOf(manifests).orElse("shop");
        var compared = 0;
        for (var pods : audited.podControllers()) {
            var kill = "kill-pod-abruptly: {workload: " + pods.name();
            var alone = audited.selecting("Service", pods).stream()
                    .allMatch(service -> audited.behind(service).size() == 1);
            if (!text.contains(kill + "}")
                    || !alone
                    || !pods.isLongRunning()
                    || !pods.object()
                            .textAt("metadata", "namespace")
                            .orElse(namespace)
                            .equals(namespace)) {
                continue;
            }
            compared++;
            var subject = path + " " + pods.id();
            var formula = new Configuration(audited, StackDraftTest.TUNED.timers()).formula(pods);
            var restarts = formula.after(FailureMode.ABRUPT).most().total().toSeconds() >= 30;
            softly.assertThat(List.of(restarts, text.contains("Only one pod serves " + pods.name() + ",")))
                    .as(subject)
                    .containsOnly(pods.replicas() < 2);
            if (text.contains("node-failure-" + pods.name() + ":")) {
                softly.assertThat(text.contains("power-off-node: {workload: " + pods.name() + "}, duration"))
                        .as(subject)
                        .isEqualTo(formula.after(FailureMode.SILENT).most().never());
            }
            var most = pods.mostReplicas();
            softly.assertThat(refusal(text.replace(kill + "}", kill + ", pick: " + most + "}"), manifests))
                    .as(subject)
                    .isEmpty();
            if (!manifests.haveOperators()
                    && manifests.ofKind("MutatingWebhookConfiguration").isEmpty()) {
                softly.assertThat(refusal(text.replace(kill + "}", kill + ", pick: " + (most + 1) + "}"), manifests))
                        .as(subject)
                        .contains("the manifests have " + most);
            }
        }
        return compared;
    }

    /** The error of {@code list}; empty if it accepts the file. */
    private static String refusal(String text, CustomManifests manifests) {
        try {
            new CustomFaults(StackFile.read(Yaml.parse("stack.yaml", text), Path.of(".")), manifests, false)
                    .planned(TOPOLOGY);
            return "";
        } catch (Problem refused) {
            return refused.getMessage();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
    env: [{name: QDRANT__CLUSTER__ENABLED, value: "true"}]                                                        | true
    env: [{name: QDRANT__CLUSTER__ENABLED, valueFrom: {configMapKeyRef: {name: db, key: CLUSTER__ENABLED}}}]      | true
    envFrom: [{prefix: QDRANT__, configMapRef: {name: db}}]                                                       | true
    envFrom: [{prefix: QDRANT__, configMapRef: {name: db}}], env: [{name: QDRANT__CLUSTER__ENABLED, value: "false"}] | false
    """)
    void aVariableCountsWhereverItIsDefined(String variables, boolean clustered) {
        var objects = Yaml.parseAll("app.yaml", """
        {apiVersion: v1, kind: ConfigMap, metadata: {name: db}, data: {CLUSTER__ENABLED: "true"}}
        ---
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: db}
        spec: {replicas: 3, template: {spec: {containers: [{name: db, image: qdrant/qdrant, %s}]}}}
        """.formatted(variables));
        var audited = Manifests.of(objects, TOPOLOGY);
        var pods = audited.podControllers().get(0);
        var floor = new Configuration(audited, StackDraftTest.TUNED.timers())
                .formula(pods)
                .after(FailureMode.ABRUPT)
                .least();
        var index = ManifestIndex.byNamespace(objects, "shop").get("shop");
        var drafted = new DraftEnvironment(index, index.podControllers()).variable("QDRANT__CLUSTER__ENABLED");

        assertThat(pods.quorum().isPresent()).isEqualTo(clustered);
        assertThat(floor.total()).hasMillis(clustered ? 1_800 : 0);
        assertThat(drafted.orElseThrow().text()).contains(String.valueOf(clustered));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
    number: 1                                | false
    number: 2                                | true
    number: 2, dataDurability: preferred     | false
    number: 2, standbyNamesPost: [remote]    | false
    number: 1, maxStandbyNamesFromCluster: 1 | false
    number: 1, maxStandbyNamesFromCluster: 0 | true
    """)
    void writesStopOnlyIfNoOtherStandbyCanConfirm(String synchronous, boolean writesStop) {
        var cluster = Yaml.parse("db.yaml", """
        apiVersion: postgresql.cnpg.io/v1
        kind: Cluster
        metadata: {name: db}
        spec: {instances: 3, postgresql: {synchronous: {method: any, %s}}}
        """.formatted(synchronous));
        var formula = new Configuration(Manifests.of(List.of(cluster), TOPOLOGY), StackDraftTest.TUNED.timers())
                .formula(cluster)
                .orElseThrow();

        assertThat(formula.afterFollowerFailure(FailureMode.SILENT).least().never())
                .isEqualTo(writesStop);
    }

    @Test
    void floorsTellNamesakesApart() {
        var objects = objects(Path.of("harness/cli/src/test/resources/manifests/autoscaler-of-namesake.yaml"));
        var table = FloorTable.of(new Configuration(Manifests.of(objects, TOPOLOGY), StackDraftTest.TUNED.timers()));

        assertThat(String.join("\n", table)).contains("Deployment/web in shop", "Deployment/web in admin");
    }

    @ParameterizedTest
    @CsvSource({
        "keda-minimum, '', 3, 40, 30",
        "autoscaler-of-namesake, shop, 3, 40, 30",
        "autoscaler-of-namesake, admin, 1, 341, 65"
    })
    void anAutoscalerCountsOnlyInItsNamespace(String name, String namespace, int replicas, long floor, long limit)
            throws IOException {
        var objects = objects(Path.of("harness/cli/src/test/resources/manifests", name + ".yaml"));
        var audited = Manifests.of(objects, TOPOLOGY);
        var pods = audited.podControllersNamed("web", namespace).findFirst().orElseThrow();
        var formula = new Configuration(audited, new NodeTimers("stock", Map.of(), Map.of(), Map.of()))
                .formula(pods.object())
                .orElseThrow();
        // Of two equal namespaces, the draft takes the first.
        var draft = StackDraftTest.draft(objects.stream()
                .sorted(Comparator.comparing(
                        object -> !KubeObjects.namespace(object).equals(namespace)))
                .map(Yaml::document)
                .toArray(String[]::new));

        assertThat(pods.replicas()).isEqualTo(replicas);
        assertThat(formula.after(FailureMode.SILENT).least().total()).hasSeconds(floor);
        assertThat(draft.promises().recoveryTime()).hasSeconds(limit);
    }
}
