package aeterna.chaos.custom.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.cluster.ClusterObjects;
import aeterna.chaos.cluster.ObjectId;
import aeterna.chaos.cluster.state.Eviction;
import aeterna.chaos.cluster.state.NodeStatus;
import aeterna.chaos.cluster.state.Rollout;
import aeterna.chaos.custom.plan.CustomFaults;
import aeterna.chaos.fakes.AddressedTestbed;
import aeterna.chaos.fakes.FakePrograms;
import aeterna.chaos.fakes.FakeTime;
import aeterna.chaos.fakes.FakeWorld;
import aeterna.chaos.fakes.Rig;
import aeterna.chaos.fault.Fault;
import aeterna.chaos.fault.HeldFault;
import aeterna.chaos.fault.OneShotFault;
import aeterna.chaos.journal.Healer;
import aeterna.chaos.model.Explanation.ObjectPatch;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.model.testbed.Image;
import aeterna.chaos.own.OwnStack;
import aeterna.chaos.process.Output;
import aeterna.chaos.run.Result;
import aeterna.chaos.stack.StackSettings;
import aeterna.chaos.stackfile.StackFile;
import aeterna.chaos.yaml.Yaml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Changes as faults, from the stack file to the verdict. */
class ChangesTest {
    private static final String WEB = """
            {apiVersion: apps/v1, kind: Deployment, metadata: {name: web, namespace: aeterna},
             spec: {template: {spec: {containers: [{name: main, image: 'web:1'}]}}}}
            """;
    private static final String SECRET =
            "{apiVersion: v1, kind: Secret, metadata: {name: login, namespace: aeterna}, data: {key: hunter2}}";
    private static final String MAP = "{apiVersion: v1, kind: ConfigMap, metadata: {name: extra, namespace: aeterna}}";

    @TempDir
    private Path directory;

    private final FakePrograms programs = new FakePrograms().installed("helm");
    private int updated = 1;
    private Runnable onList = () -> {};
    private final FakeWorld world = new FakeWorld() {
        @Override
        public void apply(String manifest) {
            storedObjects.put((ObjectNode) json(Yaml.parse("manifest", manifest)));
        }

        @Override
        public ClusterObjects objects() {
            onList.run();
            return storedObjects;
        }

        @Override
        public List<Rollout> rollouts(String namespace) {
            return List.of(new Rollout("Deployment", "web", 1, 1, updated, 1, true));
        }
    };

    private static JsonNode json(Yaml value) {
        var nodes = JsonNodeFactory.instance;
        if (value.isMapping()) {
            var object = nodes.objectNode();
            value.map().forEach((key, inner) -> object.set(key, json(inner)));
            return object;
        }
        return value.isList()
                ? nodes.arrayNode()
                        .addAll(value.list().stream().map(ChangesTest::json).toList())
                : nodes.stringNode(value.text());
    }

    @BeforeEach
    void deploy() throws IOException {
        world.add("web-1", "node-1", Map.of(), "ReplicaSet/web-5f");
        world.apply(WEB);
        world.apply(SECRET);
        world.writeKubeconfig(directory);
        write("same.yaml", WEB, SECRET);
        write("next.yaml", WEB.replace("web:1", "web:2"), SECRET.replace("hunter2", "hunter3"), MAP);
    }

    private Path write(String name, String... documents) throws IOException {
        return Files.writeString(directory.resolve(name), String.join("\n---\n", documents));
    }

    private StackFile file(String fault) throws IOException {
        return StackFile.read(write("stack.yaml", """
            stack: aeterna
            clients: {web: {tcp: "web:80"}}
            promises: {recoveryTime: 30s, redundancyTime: 3m}
            experiments: {change: {fault: %s}}
            """.formatted(fault)));
    }

    private Fault fault(String text) throws IOException {
        var file = file(text);
        var manifests = CustomManifests.of(file, programs);
        var stack = new OwnStack(
                file,
                manifests,
                Map.of(),
                new StackSettings(
                        AddressedTestbed.of(world.testbed()), OwnStack.profile(file), Map.of(), new FakeTime()));
        return new CustomFaults(file, manifests, false).declared().get(0).on(stack);
    }

    private Set<ObjectNode> state() {
        world.storedObjects
                .all
                .values()
                .forEach(object -> object.withObject("metadata").remove("resourceVersion"));
        return Set.copyOf(world.storedObjects.all.values());
    }

    /** Whatever the verdict, the journal comes first, the objects are restored, and no file has a Secret's data. */
    private Result run(String text) throws IOException {
        var before = state();
        var rig = new Rig(directory);
        var fault = fault(text);
        world.storedObjects.beforeWrite = id -> assertThat(rig.journal.open()).isNotEmpty();
        var experiment = rig.experiment(Duration.ofMillis(500));
        var result = rig.runner(world.testbed())
                .run(
                        fault instanceof HeldFault held
                                ? experiment.inject(held.holdFor(Duration.ofSeconds(5)))
                                : experiment.inject((OneShotFault) fault));
        assertThat(state()).isEqualTo(before);
        assertThat(rig.journal.open()).isEmpty();
        assertThat(Files.readString(rig.journal.file()) + Files.readString(directory.resolve("history.jsonl")))
                .doesNotContain("hunter");
        return result;
    }

    @Test
    void aChangeKeepsTheFixThatIsBeingTried() throws IOException {
        var path = write("stack.yaml", """
            stack: aeterna
            deploy: [same.yaml, {run: "true"}]
            clients: {web: {tcp: "web:80"}}
            promises: {recoveryTime: 30s, redundancyTime: 3m}
            experiments: {change: {fault: {apply: next.yaml}}}
            """);
        var patch = new ObjectPatch("apps/v1", "Deployment", "aeterna", "web", """
            [{"op": "add", "path": "/spec/minReadySeconds", "value": 7}]""");

        var fixed = CustomManifests.of(StackFile.read(path), programs).patched(new ManifestPatches(List.of(patch)));

        assertThat(fixed.changes().get(0).source("aeterna", Map.of()).objects().values())
                .filteredOn(object -> object.is("Deployment", "kind"))
                .singleElement()
                .satisfies(web -> {
                    assertThat(web.numberAt("spec", "minReadySeconds")).contains(7);
                    assertThat(web.document()).contains("web:2");
                });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {apply: next.yaml} | HELD | kept
            {apply: same.yaml} | VOID | changed no object
            {schedule: {steps: [{at: 0s, duration: 5s, fault: {apply: next.yaml}}]}} | HELD | kept
            {upgrade-image: {workload: web, image: "web:2"}} | HELD | kept
            {upgrade-image: {workload: web, image: "docker.io/library/web:1"}} | VOID | changed no object
            {upgrade-image: {workload: web, image: "web:2", container: other}} | VOID | no container
            {run: "true"} | VOID | changed no object
            {run: {command: touch mark, witness: test -e mark, undo: rm -f mark}} | HELD | kept
            {run: {command: "touch mark; exit 4", witness: test -e mark, undo: rm -f mark}} | VOID | exit code 4
            {run: {command: "true", witness: test -e mark, undo: rm -f mark}} | VOID | did not take effect
            """)
    void onlyAChangeThatTookEffectIsJudged(String fault, Verdict verdict, String reason) throws IOException {
        var result = run(fault);
        assertThat(result.because()).contains(reason);
        assertThat(result.verdict()).isEqualTo(verdict);
        assertThat(directory.resolve("mark")).doesNotExist();
    }

    @Test
    void aRollOutThatNeverCompletesIsBroken() throws IOException {
        updated = 0;
        assertThat(run("{apply: next.yaml}").verdict()).isEqualTo(Verdict.BROKEN);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            volumes: [{secret: {secretName: login}}] | hunter3 | note | BROKEN
            initContainers: [{envFrom: [{secretRef: {name: login}}]}] | hunter3 | note | BROKEN
            volumes: [{secret: {secretName: login}}] | hunter3 | aeterna.chaos/no-restart | HELD
            volumes: [{secret: {secretName: login}}] | hunter2 | note | HELD
            volumes: [{configMap: {name: login}}] | hunter3 | note | HELD
            """)
    void theReadersOfAChangedConfigurationMustStartWithIt(
            String reference, String data, String annotation, Verdict verdict) throws IOException {
        updated = 0;
        world.apply(WEB.replace("{containers:", "{" + reference + ", containers:"));
        write(
                "config.yaml",
                SECRET.replace("hunter2", data).replace("login,", "login, annotations: {" + annotation + ": x},"));
        assertThat(run("{apply: config.yaml}").verdict()).isEqualTo(verdict);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            v1 | Pod | {READS} | VOID
            v1 | Pod | {READS, restartPolicy: Never} | HELD
            batch/v1 | CronJob | {jobTemplate: {spec: {template: {spec: {READS}}}}} | VOID
            """)
    void aConfigurationThatNothingStartsWithProvesNothing(String version, String kind, String spec, Verdict verdict)
            throws IOException {
        world.apply(new ObjectId(version, kind, "aeterna", "reader").manifest() + "spec: "
                + spec.replace("READS", "volumes: [{secret: {secretName: login}}]"));
        write("config.yaml", SECRET.replace("hunter2", "hunter3"));
        var result = run("{apply: config.yaml}");
        assertThat(result.verdict()).isEqualTo(verdict);
        assertThat(result.because()).contains(verdict == Verdict.VOID ? kind + "/reader" : "kept");
    }

    @Test
    void aNodeUpgradeThatABudgetBlocksIsBrokenAndLeavesNoCordon() throws IOException {
        world.refusals.put("app-3", new Eviction(Eviction.Decision.NOT_NOW, "the budget allows none"));
        assertThat(run("{upgrade-nodes: {timeout: 3m}}").verdict()).isEqualTo(Verdict.BROKEN);
        assertThat(world.nodes()).noneMatch(NodeStatus::cordoned);
    }

    @ParameterizedTest
    @CsvSource({"kubectl-create, true", "patroni, false"})
    void whatAControllerWritesMeanwhileIsNotTheCommands(String manager, boolean counts) throws Exception {
        var prepared = fault("{run: touch mark}").prepare(world.testbed(), new Random(7));
        onList = () -> {
            if (directory.resolve("mark").toFile().delete()) {
                world.apply(MAP.replace("name: extra", "name: extra, managedFields: [{manager: " + manager + "}]"));
            }
        };
        if (counts) {
            prepared.inject(new FakeTime());
        } else {
            assertThatThrownBy(() -> prepared.inject(new FakeTime())).hasMessageContaining("changed no object");
        }
        prepared.planned().undo().forEach(Healer.through(world.testbed())::heal);
        assertThat(state()).hasSize(counts ? 2 : 3);
    }

    @Test
    void theJournalAloneRollsBackHalfAChange() throws Exception {
        var before = state();
        var prepared = fault("{apply: next.yaml}").prepare(world.testbed(), new Random(7));
        world.storedObjects.beforeWrite = id -> {
            if (id.kind().equals("Deployment")) {
                throw new IllegalStateException("killed");
            }
        };
        assertThatThrownBy(() -> prepared.inject(new FakeTime())).hasMessage("killed");
        assertThat(state().toString()).contains("hunter3");
        for (int i = 0; i < 2; i++) {
            prepared.planned().undo().forEach(Healer.through(world.testbed())::heal);
            assertThat(state()).isEqualTo(before);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{apply: next.yaml}",
                "{upgrade-image: {workload: web, image: 'web:2'}}",
                "{run: {command: ./release, images: ['web:2']}}"
            })
    void newImagesAreLoadedWithTheStack(String fault) throws IOException {
        var image = new Image("web:2", Image.Flavour.REAL, "web:2");
        assertThat(new ManifestImages(CustomManifests.of(file(fault), programs))
                        .use(Map.of("web:2", image), true)
                        .inPods())
                .containsExactly(image);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{apply: next.yaml}",
                "{upgrade-chart: .}",
                "{upgrade-image: {workload: web, image: a}}",
                "{run: kubectl annotate ingress chat touched=yes}",
                "upgrade-nodes",
                "{stop-kubelet: {workload: web}}",
                "{together: {faults: [{roll-out: {workload: mongo}}, {roll-out: {workload: arbiter}}]}}"
            })
    void theyParseAndNeedATestbed(String fault) throws IOException {
        assertThat(file(fault).experiments().get(0).obstacleInExistingCluster("aeterna"))
                .isPresent();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {repeatedly: {fault: {drain-node: {workload: web}}}} | use upgrade-nodes
            {repeatedly: {fault: upgrade-nodes}} | cannot be part
            {apply: absent.yaml} | does not exist
            {upgrade-chart: .} | 0 releases
            {run: {command: a, witness: b}} | set together
            {schedule: {steps: [{at: 0s, duration: 9s, fault: {run: a}}, {at: 5s, duration: 9s, fault: {run: b}}]}} | overlaps
            """)
    void mistakesAreReportedBeforeTheDeployment(String fault, String message) {
        assertThatThrownBy(() -> fault(fault)).hasMessageContainingAll("stack.yaml:", message);
    }

    private static String policy(String name, String rules) {
        return "{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: %s}, spec: {ingress: [%s]}}\n---\n"
                .formatted(name, rules);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        allow | {}            | false
        allow | {ports: [81]} | true
        deny  | ''            | true
        """)
    void anUpgradeThatChangesOrRemovesAPolicyIsRecognised(String name, String rules, boolean alters)
            throws IOException {
        Files.createDirectory(directory.resolve("chart"));
        write("chart/Chart.yaml", "name: web");
        programs.when(
                "helm template",
                helm -> new Output(
                        0,
                        policy("deny", "")
                                + (helm.command().contains("--is-upgrade")
                                        ? policy(name, rules)
                                        : policy("allow", "{}"))
                                + "{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {a: b}, ports: [{port: 80}]}}",
                        ""));
        var file = StackFile.read(write("stack.yaml", """
            stack: aeterna
            deploy: [chart]
            clients: {web: {tcp: "web:80"}}
            promises: {recoveryTime: 30s, redundancyTime: 3m}
            experiments: {change: {fault: {upgrade-chart: {helm: chart}}}}
            """));

        var manifests = CustomManifests.of(file, programs);

        assertThat(manifests.changes().get(0).altersPolicies(manifests.objects()))
                .isEqualTo(alters);
    }

    @ParameterizedTest
    @CsvSource({"aeterna.chaos/admits-clients, VOID", "team, HELD"})
    void aCommandThatChangesABypassedPolicyIsNotJudged(String label, Verdict verdict) throws IOException {
        var policy = "{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {namespace: aeterna, %s}}";
        world.apply(policy.formatted("name: first, labels: {" + label + ": x}"));
        onList = () -> {
            if (directory.resolve("mark").toFile().delete()) {
                world.apply(policy.formatted("name: deny, managedFields: [{manager: kubectl-create}]"));
            }
        };

        assertThat(run("{run: touch mark}").verdict()).isEqualTo(verdict);
    }
}
