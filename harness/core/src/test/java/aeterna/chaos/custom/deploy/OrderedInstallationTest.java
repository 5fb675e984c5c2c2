package aeterna.chaos.custom.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.client.Endpoint;
import aeterna.chaos.cluster.Inventory;
import aeterna.chaos.cluster.Refusal;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.cluster.state.Rollout;
import aeterna.chaos.fakes.FakeCluster;
import aeterna.chaos.fakes.FakeMachines;
import aeterna.chaos.fakes.FakePrograms;
import aeterna.chaos.fakes.FakeTime;
import aeterna.chaos.journal.Healer;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.model.Explanation.ObjectPatch;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Progress;
import aeterna.chaos.model.Undo;
import aeterna.chaos.own.OwnStack;
import aeterna.chaos.process.Output;
import aeterna.chaos.stack.Component;
import aeterna.chaos.stack.ComponentSpec;
import aeterna.chaos.stack.ComponentStack;
import aeterna.chaos.stack.HasInstallation;
import aeterna.chaos.stack.Installation;
import aeterna.chaos.stack.StackDefinition;
import aeterna.chaos.stack.StackSettings;
import aeterna.chaos.stackfile.StackFile;
import aeterna.chaos.yaml.Yaml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OrderedInstallationTest {
    private static final String OPERATOR = """
        {apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingWebhookConfiguration, metadata: {name: guard},
          webhooks: [{name: guard, clientConfig: {caBundle: Y2E=, service: {name: guard, namespace: operators}}}]}
        ---
        {apiVersion: apps/v1, kind: Deployment, metadata: {name: operator}, spec: {template: {spec: {}}}}
        ---
        {apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: clusters}}
        """;

    private static final String DATABASE =
            "{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, metadata: {name: db}, spec: {imageName: 'up/postgres:18'}}";

    private static final String JOB =
            "{apiVersion: batch/v1, kind: Job, metadata: {name: seed}, spec: {ttlSecondsAfterFinished: 0}}";

    private static final String LIST =
            "[{manifests: operator.yaml, namespace: operators}, db.yaml, job.yaml, {run: sh seed.sh}]";

    @TempDir
    private Path directory;

    private final FakeCluster cluster = new FakeCluster();
    private final FakeTime time = new FakeTime();
    private final FakePrograms programs = new FakePrograms().installed("sh", "helm");

    /** Such as {@code +Job/seed} and {@code -Job/seed}, without the harness's own objects. */
    private final List<String> changes = new ArrayList<>();

    /** The status that an object gets when it is applied, if it differs from a healthy one. */
    private final Map<String, String> statuses = new HashMap<>();

    private record Installed(Optional<Installation> installation) implements Component, HasInstallation {
        @Override
        public String id() {
            return "shop";
        }

        @Override
        public List<String> controllers() {
            return List.of();
        }

        @Override
        public List<Endpoint> endpoints() {
            return List.of();
        }
    }

    @BeforeEach
    void setUp() throws IOException {
        cluster.kubeconfig = Files.writeString(directory.resolve("kubeconfig"), "current-context: testbed");
        write("operator.yaml", OPERATOR);
        write("db.yaml", DATABASE);
        write("job.yaml", JOB);
        write("seed.sh", "true");
        cluster.rollouts.add(new Rollout("Deployment", "operator", 1, 1, 1, 1, true));
        cluster.objects.put("Endpoints/guard", "subsets: [{addresses: [{ip: 10.0.0.1}]}]");
        cluster.applied = this::apply;
        cluster.deleted = text -> remove(KubeObjects.id(Yaml.parse("deleted", text)));
        cluster.namespaceDeleted = name -> {
            remove("Namespace/" + name);
            cluster.annotations.remove("namespace " + name);
            cluster.objects
                    .values()
                    .removeIf(text -> Yaml.parse("stored", text)
                            .textAt("metadata", "namespace")
                            .equals(Optional.of(name)));
        };
    }

    private void apply(String text) {
        var object = Yaml.parse("applied", text);
        var key = KubeObjects.id(object);
        if (KubeObjects.kind(object).equals("Namespace")) {
            cluster.annotations.put("namespace " + KubeObjects.name(object), object.textsAt("metadata", "annotations"));
        }
        var healthy = "{conditions: [{type: Established, status: 'True'}, {type: Ready, status: 'True'},"
                + " {type: Complete, status: 'True'}]}";
        var status = Yaml.parse("status", "status: " + statuses.getOrDefault(key, healthy));
        cluster.objects.put(key, object.patched(status).document());
        note("+" + key);
    }

    private void remove(String key) {
        cluster.objects.remove(key);
        note("-" + key);
    }

    private void note(String change) {
        if (!change.contains("/aeterna-chaos-")) {
            changes.add(change);
        }
    }

    private void write(String name, String text) throws IOException {
        Files.writeString(directory.resolve(name), text);
    }

    private ComponentStack deploy(String name, String list, ObjectPatch... fix) {
        changes.clear();
        var file = StackFile.read(Yaml.parse("stack.yaml", """
            stack: %s
            namespace: shop
            deploy: %s
            clients: {web: {http: "web.edge:80/"}}
            promises: {recoveryTime: 30s, redundancyTime: 3m}
            """.formatted(name, list)), directory);
        var manifests = CustomManifests.of(file.source().orElseThrow(), "shop", programs)
                .patched(new ManifestPatches(List.of(fix)))
                .withImages(Map.of("up/postgres:18", "built/postgres:15"));
        var settings =
                new StackSettings(cluster.on(new FakeMachines("node-1")), OwnStack.profile(file), Map.of(), time);
        var component =
                ComponentSpec.of(name, context -> new Installed(OrderedInstallation.of(file, manifests, settings)));
        var stack = new ComponentStack(new StackDefinition("shop", List.of(component)), settings);
        stack.deploy(Progress.none(), Duration.ofSeconds(10));
        return stack;
    }

    private ComponentStack deploy(String list) {
        return deploy("shop", list);
    }

    @Test
    void thePortOfAClientInAnotherNamespaceIsClaimedWithThatNamespace() {
        deploy(LIST);

        assertThat(cluster.objects.get("ConfigMap/aeterna-chaos-ways-in")).contains("web.edge");
    }

    private static ObjectPatch ofDatabase(String operations) {
        return new ObjectPatch("postgresql.cnpg.io/v1", "Cluster", "shop", "db", operations.replace('\'', '"'));
    }

    private static ObjectPatch threeInstances() {
        return ofDatabase("[{'op': 'add', 'path': '/spec/instances', 'value': 3}]");
    }

    private static ObjectPatch newClaim() {
        return new ObjectPatch("v1", "PersistentVolumeClaim", "shop", "data", """
            [{"op": "add", "path": "", "value": {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "data"}}}]
            """);
    }

    @Test
    void aFixIsInstalledFromScratchWithItsNewObjectsInTheChangedSource() {
        deploy(LIST);

        deploy("shop", LIST, threeInstances(), newClaim());

        assertThat(changes)
                .containsSubsequence(
                        "-Namespace/shop",
                        "+Deployment/operator",
                        "+PersistentVolumeClaim/data",
                        "+Cluster/db",
                        "+Job/seed");
        assertThat(cluster.objects.get("Cluster/db"))
                .contains("built/postgres:15")
                .containsPattern("instances\"?: 3");
    }

    @Test
    void aFixCanDeleteAnObject() {
        deploy(LIST);

        deploy("shop", LIST, ofDatabase("[{'op': 'remove', 'path': ''}]"));

        assertThat(cluster.objects).containsKey("Job/seed").doesNotContainKey("Cluster/db");
    }

    @Test
    void noLaterDeploymentKeepsAFix() {
        for (var sources : List.of(LIST, "db.yaml")) {
            deploy("shop", sources, threeInstances(), newClaim());

            deploy(sources);

            assertThat(cluster.objects).doesNotContainKey("PersistentVolumeClaim/data");
            assertThat(cluster.objects.get("Cluster/db")).doesNotContain("instances");
        }
    }

    @Test
    void theRollbackRemovesAStackOnlyIfItHasAFix() {
        var healer = Healer.through(cluster.on(new FakeMachines("node-1")));
        deploy(LIST);
        healer.heal(new Undo.RemovePatchedStack("shop"));
        assertThat(cluster.objects).containsKey("Cluster/db");

        deploy("shop", LIST, threeInstances());
        healer.heal(new Undo.RemovePatchedStack("shop"));
        assertThat(cluster.objects).doesNotContainKeys("Cluster/db", "Deployment/operator");
    }

    @Test
    void aPatchThatDoesNotFitChangesNothing() {
        Map.of(
                        ofDatabase("[{'op': 'remove', 'path': '/spec/storage/size'}]"),
                        "storage",
                        ofDatabase("[{'op': "),
                        "not JSON",
                        ofDatabase("[{'op': 'add', 'path': '', 'value': {}}]"),
                        "already have it",
                        new ObjectPatch("postgresql.cnpg.io/v1", "Cluster", "other", "db", "[]"),
                        "do not have it")
                .forEach((patch, why) -> assertThatThrownBy(() -> deploy("shop", LIST, patch))
                        .hasMessageContainingAll("cannot patch Cluster/db", why));
        assertThat(cluster.objects).doesNotContainKey("Namespace/shop");
    }

    @Test
    void sourcesAreInstalledInOrder() {
        deploy(LIST);

        assertThat(changes)
                .containsExactly(
                        "+Namespace/shop",
                        "+Namespace/operators",
                        "+CustomResourceDefinition/clusters",
                        "+Deployment/operator",
                        "+ValidatingWebhookConfiguration/guard",
                        "+Cluster/db",
                        "+Job/seed");
        assertThat(cluster.objects.get("Deployment/operator")).contains("namespace: operators");
        assertThat(cluster.objects.get("Cluster/db")).contains("built/postgres:15");
        assertThat(cluster.objects.get("Job/seed")).doesNotContain("ttlSeconds");
        assertThat(programs.invocations()).singleElement().satisfies(command -> {
            assertThat(command.command()).containsExactly("sh", "-c", "sh seed.sh");
            assertThat(command.directory()).contains(directory);
            assertThat(command.environment()).containsKey("KUBECONFIG").containsEntry("CHAOS_NAMESPACE", "shop");
        });
    }

    @Test
    void nothingIsAppliedBeforeItsCrdIsEstablished() {
        statuses.put("CustomResourceDefinition/clusters", "{}");

        assertThatThrownBy(() -> deploy(LIST)).hasMessageContainingAll("stack.yaml:3", "no Established condition");
        assertThat(changes).doesNotContain("+Deployment/operator");
    }

    @Test
    void theNextSourceWaitsForWorkloadsAndWebhooks() {
        cluster.objects.put("Endpoints/guard", "subsets: [{notReadyAddresses: [{ip: 10.0.0.1}]}]");
        assertThatThrownBy(() -> deploy(LIST)).hasMessageContaining("guard has no ready endpoint");
        assertThat(changes).doesNotContain("+Cluster/db");

        cluster.rollouts.set(0, new Rollout("Deployment", "operator", 1, 1, 1, 0, true));
        assertThatThrownBy(() -> deploy(LIST)).hasMessageContaining("Deployment/operator: 0 of 1 ready");
        assertThat(changes).doesNotContain("+Cluster/db");
    }

    @Test
    void customResourcesAreAwaitedAndArePartOfTheSteadyState() {
        statuses.put("Cluster/db", "{}");
        assertThatThrownBy(() -> deploy("[db.yaml]")).hasMessageContaining("Cluster/db: no Ready condition");
        deploy("[{manifests: db.yaml, waitFor: {Cluster/db: none}}]");

        statuses.clear();
        assertThatThrownBy(() -> deploy("[{manifests: db.yaml, waitFor: {Cluster/db: Archiving}}]"))
                .hasMessageContaining("no Archiving condition");
        var stack = deploy("[db.yaml]");
        var steady = stack.everythingReady();
        assertThat(steady.look().steady()).isTrue();
        cluster.objects.put("Cluster/db", "status: {conditions: [{type: Ready, status: 'False'}]}");
        assertThat(steady.look().steady()).isFalse();
        assertThat(stack.status(stack.components().get(0)).look().steady()).isFalse();
    }

    @Test
    void aStartingWebhookIsRetriedAndARejectionIsNot() {
        var ready = time.nanos() + Duration.ofSeconds(3).toNanos();
        cluster.applied = text -> {
            if (text.contains("kind: Cluster") && time.nanos() < ready) {
                throw new Problem("failed calling webhook", "Wait.");
            }
            apply(text);
        };
        deploy("[db.yaml]");
        assertThat(changes).contains("+Cluster/db");

        cluster.refusals.put("kind: Cluster", new Refusal("spec.imageName", "denied"));
        assertThatThrownBy(() -> deploy("[db.yaml]")).hasMessageContainingAll("db.yaml:1", "denied");
    }

    @Test
    void hooksRunByWeightAroundTheResources() throws IOException {
        var hook = "{apiVersion: %s, kind: %s, metadata: {%s, annotations: {helm.sh/hook: '%s',"
                + " helm.sh/hook-weight: '%s', helm.sh/hook-delete-policy: '%s'}}}\n---\n";
        write(
                "chart.yaml",
                hook.formatted("batch/v1", "Job", "generateName: after-", "post-install,post-upgrade", "-9", "")
                        + hook.formatted("batch/v1", "Job", "name: a", "pre-install", "10", "")
                        + hook.formatted("batch/v1", "Job", "name: b", "pre-upgrade, pre-install", "9", "")
                        + hook.formatted("v1", "ServiceAccount", "name: c", "pre-install", "-1", "hook-succeeded")
                        + hook.formatted("v1", "Pod", "name: test", "test", "0", "")
                        + hook.formatted("batch/v1", "Job", "name: farewell", "pre-delete", "0", "")
                        + DATABASE);

        statuses.put("Job/b", "{}");
        assertThatThrownBy(() -> deploy("[chart.yaml]")).hasMessageContaining("Job/b: not complete");
        assertThat(changes).containsExactly("+Namespace/shop", "+ServiceAccount/c", "+Job/b");

        statuses.clear();
        deploy("[chart.yaml]");
        assertThat(changes)
                .containsExactly(
                        "+Namespace/shop",
                        "+ServiceAccount/c",
                        "-Job/b",
                        "+Job/b",
                        "+Job/a",
                        "-ServiceAccount/c",
                        "+Cluster/db",
                        "+Job/after-chaos");

        deploy("[chart.yaml]");
        assertThat(changes).containsExactly("+Namespace/shop", "+Cluster/db");
    }

    @Test
    void aFailedJobStopsWithItsLogAndIsRetriedByTheNextDeployment() {
        statuses.put("Job/seed", "{conditions: [{type: Failed, status: 'True', message: backoff limit}]}");
        cluster.pods.put(
                "seed-1",
                new PodStatus(
                        "shop", "seed-1", "node-1", "Failed", false, false, "1", 0, "", Map.of(), "Job/seed", ""));
        cluster.logs.put("seed-1", "column already exists");

        assertThatThrownBy(() -> deploy(LIST))
                .hasMessageContainingAll("job.yaml:1", "backoff limit", "column already exists");
        assertThat(programs.commands()).isEmpty();

        statuses.clear();
        cluster.pods.clear();
        deploy(LIST);
        assertThat(changes).endsWith("-Job/seed", "+Job/seed");
    }

    @Test
    void theClassesThatASourceNamesAreSuppliedBeforeIt() throws IOException {
        write("db.yaml", DATABASE.replace("imageName", "storage: {storageClass: gp3}, imageName"));

        deploy("[db.yaml]");

        assertThat(changes).containsSubsequence("+StorageClass/gp3", "+Cluster/db");
    }

    @Test
    void anEarlierCommandMayCreateAClassItself() throws IOException {
        write("db.yaml", DATABASE.replace("imageName", "storage: {storageClass: gp3}, imageName"));
        programs.fails("sh", "stops here");

        assertThatThrownBy(() -> deploy("[job.yaml, {run: ./create-class}, db.yaml]"))
                .hasMessageContaining("stops here");
        assertThat(changes).contains("+Job/seed").doesNotContain("+StorageClass/gp3");
    }

    @Test
    void aFailedCommandStopsWithItsOutput() {
        programs.fails("sh", "no such table");

        assertThatThrownBy(() -> deploy("[{run: ./seed}, db.yaml]"))
                .hasMessageContainingAll("stack.yaml:3", "exit code 1", "no such table");
        assertThat(changes).doesNotContain("+Cluster/db");
    }

    @Test
    void aSecondDeploymentUpdatesAndPrunesButRepeatsNoTask() throws IOException {
        write("db.yaml", DATABASE + "\n---\n{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: db}}");
        deploy(LIST);
        write("db.yaml", DATABASE);

        deploy(LIST);

        assertThat(changes).contains("+Cluster/db").doesNotContain("+Job/seed");
        assertThat(changes).filteredOn(change -> change.startsWith("-")).containsExactly("-PodDisruptionBudget/db");
        assertThat(programs.commands()).hasSize(1);
    }

    @Test
    void aChangedScriptReinstallsTheStack() throws IOException {
        deploy(LIST);
        write("seed.sh", "false");

        deploy(LIST);

        assertThat(changes).containsSubsequence("-Namespace/shop", "+Namespace/shop", "+Job/seed");
        assertThat(programs.commands()).hasSize(2);
    }

    @Test
    void aDeletedNamespaceRepeatsTheTasks() {
        deploy(LIST);
        cluster.deleteNamespace("shop");

        deploy(LIST);

        assertThat(changes).contains("+Job/seed");
    }

    @Test
    void anotherStackRemovesResourcesBeforeTheirOperatorAndKeepsCrds() {
        deploy(LIST);

        deploy("other", "[job.yaml]");

        assertThat(changes)
                .containsExactly(
                        "-Cluster/db",
                        "-ValidatingWebhookConfiguration/guard",
                        "-Namespace/shop",
                        "-Deployment/operator",
                        "-Namespace/operators",
                        "+Namespace/shop",
                        "+Job/seed");
    }

    @Test
    void anOperatorThatExistedBeforeIsKept() {
        cluster.objects.putAll(Map.of(
                "Namespace/operators",
                "{}",
                "Deployment/operator",
                "{}",
                "ValidatingWebhookConfiguration/guard",
                "{}"));
        deploy(LIST);

        deploy("other", "[job.yaml]");

        assertThat(changes)
                .filteredOn(change -> change.startsWith("-"))
                .containsExactly("-Cluster/db", "-Namespace/shop");
    }

    @Test
    void aSingleSourceIsAppliedAsWrittenWithoutWaitingOrPruning() throws IOException {
        var hook = "{apiVersion: v1, kind: Pod, metadata: {name: hook, annotations: {helm.sh/hook: pre-install}}}";
        write("all.yaml", String.join("\n---\n", DATABASE, JOB, hook, OPERATOR));
        statuses.putAll(Map.of("Job/seed", "{}", "Cluster/db", "{}"));

        assertThat(deploy("{manifests: all.yaml}").everythingReady().look().steady())
                .isTrue();
        assertThat(changes)
                .containsExactly(
                        "+Namespace/shop",
                        "+CustomResourceDefinition/clusters",
                        "+Cluster/db",
                        "+Job/seed",
                        "+Pod/hook",
                        "+ValidatingWebhookConfiguration/guard",
                        "+Deployment/operator");
        assertThat(cluster.objects.get("Job/seed")).contains("ttlSeconds");
        assertThat(cluster.objects.get("Cluster/db")).contains("built/postgres:15");

        deploy("{manifests: job.yaml}");
        assertThat(changes).containsExactly("+Namespace/shop", "+Job/seed");

        cluster.refusals.put("kind: Job", new Refusal("spec", "field is immutable"));
        assertThatThrownBy(() -> deploy("{manifests: job.yaml}")).hasMessageContainingAll("job.yaml:1", "immutable");
    }

    @Test
    void changingBetweenAListAndASingleSourceReinstalls() {
        deploy("[job.yaml]");
        for (var other : List.of("{manifests: job.yaml}", "[job.yaml]")) {
            deploy(other);
            assertThat(changes).containsExactly("-Namespace/shop", "+Namespace/shop", "+Job/seed");
        }
    }

    /** A chart whose password differs in each rendering, and which installs a Cluster where it renders a Job. */
    private void chart() throws IOException {
        Files.createDirectory(directory.resolve("chart"));
        write("chart/Chart.yaml", "name: shop");
        var hook =
                "{apiVersion: batch/v1, kind: Job, metadata: {name: migrate, annotations: {helm.sh/hook: pre-install}}}";
        var secret = "{apiVersion: v1, kind: Secret, metadata: {name: login}, stringData: {password: p%d}}";
        programs.when(
                        "helm template",
                        call -> new Output(0, String.join("\n---\n", JOB, hook, secret.formatted(time.nanos())), ""))
                .prints("helm version", "v3.19.0")
                .prints("helm get manifest", DATABASE)
                .when(
                        "helm history",
                        call -> cluster.objects.containsKey("Cluster/db")
                                ? new Output(0, "[{\"revision\": 4, \"status\": \"deployed\"}]", "")
                                : new Output(1, "", "Error: release: not found"))
                .when("helm upgrade shop", call -> {
                    apply(DATABASE.replace("name: db", "name: db, namespace: shop"));
                    apply(hook.replace("name: migrate", "name: migrate, namespace: shop"));
                    return new Output(0, "", "");
                });
    }

    @Test
    void aLaterRunKnowsWhenTheOneTimeStepsEnded() throws IOException, InterruptedException {
        deploy(LIST);
        var ended = time.wallTime();
        time.pause(Duration.ofMinutes(3));
        deploy(LIST);

        var inventory = new Inventory(cluster.on(new FakeMachines("node-1")), "shop", time);
        assertThat(inventory.lastDone().orElseThrow()).isBetween(ended.minusSeconds(10), ended);
        inventory.removeStack();
        assertThat(inventory.lastDone()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"{helm: chart}", "[chart]"})
    void helmInstallsAChartOnceUntilItsFilesChange(String entry) throws IOException {
        chart();
        assertThat(deploy(entry).everythingReady().look().steady()).isTrue();
        assertThat(changes).containsExactly("+Namespace/shop", "+Cluster/db", "+Job/migrate");
        assertThat(programs.commands("helm upgrade shop --install"))
                .singleElement()
                .asString()
                .contains("--namespace shop", "--post-renderer-args=built/postgres:15");

        programs.forget();
        deploy(entry);
        assertThat(changes).containsExactly("+Namespace/shop");
        assertThat(programs.commands("helm rollback shop 4 --no-hooks=true")).hasSize(1);

        write("chart/values.yaml", "replicas: 2");
        deploy(entry);
        assertThat(changes).containsSubsequence("-Namespace/shop", "+Cluster/db");
    }

    @Test
    void aFailedHookOfAChartShowsItsLogAndTheNextDeploymentStartsAgain() throws IOException {
        chart();
        statuses.put("Job/migrate", "{conditions: [{type: Failed, status: 'True'}]}");
        cluster.pods.put(
                "migrate-1",
                new PodStatus(
                        "shop",
                        "migrate-1",
                        "node-1",
                        "Failed",
                        false,
                        false,
                        "1",
                        0,
                        "",
                        Map.of(),
                        "Job/migrate",
                        ""));
        cluster.logs.put("migrate-1", "column already exists");
        assertThatThrownBy(() -> deploy("[chart]")).hasMessageContainingAll("stack.yaml:3", "column already exists");

        statuses.clear();
        cluster.pods.clear();
        deploy("[chart]");
        assertThat(changes).containsSubsequence("-Namespace/shop", "+Cluster/db");
    }

    @Test
    void aFailedPostInstallHookSuggestsThatHelmWaits() throws IOException {
        chart();
        programs.prints(
                "helm template",
                "{apiVersion: batch/v1, kind: Job, metadata: {name: migrate, annotations: {helm.sh/hook: post-install}}}");
        statuses.put("Job/migrate", "{conditions: [{type: Failed, status: 'True'}]}");
        assertThatThrownBy(() -> deploy("[chart]"))
                .isInstanceOfSatisfying(
                        Problem.class, problem -> assertThat(problem.remedy()).contains("wait: true"));
        assertThat(programs.commands("helm upgrade shop --install")).noneMatch(line -> line.contains("--wait"));

        statuses.clear();
        deploy("[{helm: chart, wait: true}]");
        assertThat(programs.commands("helm upgrade shop --install"))
                .last()
                .asString()
                .contains("--wait");
    }

    @Test
    void helmsErrorIsShownWithoutItsWarnings() throws IOException {
        chart();
        programs.fails("helm upgrade shop", "WARNING: old API\nError: INSTALLATION FAILED: spec.prots is unknown");

        assertThatThrownBy(() -> deploy("[chart]"))
                .hasMessage("stack.yaml:3: helm upgrade failed for the release shop: spec.prots is unknown");
    }

    private static String argoJob(String name, String annotation) {
        return "{apiVersion: batch/v1, kind: Job, metadata: {name: %s, annotations: {argocd.argoproj.io/%s}}}\n---\n"
                .formatted(name, annotation);
    }

    @Test
    void argoHooksAndWavesDecideTheOrder() throws IOException {
        write(
                "app.yaml",
                argoJob("post", "hook: PostSync")
                        + argoJob("late", "sync-wave: '2'")
                        + argoJob("undo", "hook: SyncFail")
                        + argoJob("early", "sync-wave: '-1'")
                        + argoJob("pre", "hook: PreSync"));
        deploy("{manifests: app.yaml}");

        assertThat(changes)
                .filteredOn(change -> change.contains("Job"))
                .containsExactly("+Job/pre", "+Job/early", "+Job/late", "+Job/post");
    }

    @Test
    void aWaveDoesNotStartWhileTheOneBeforeIsUnhealthy() throws IOException {
        write("app.yaml", argoJob("late", "sync-wave: '1'") + DATABASE);
        statuses.put("Cluster/db", "{}");

        assertThatThrownBy(() -> deploy("[app.yaml]")).hasMessageContaining("Cluster/db");
        assertThat(changes).doesNotContain("+Job/late");
    }

    @Test
    void testSecretsComeFirstAndOmittedObjectsNever() {
        deploy("[db.yaml, job.yaml]\nomit: Job/seed\nsecrets: {login: {password: 123}}");

        assertThat(changes).containsSubsequence("+Secret/login", "+Cluster/db").doesNotContain("+Job/seed");
        assertThatThrownBy(() -> deploy("[job.yaml]\nomit: Job/sed"))
                .hasMessageContainingAll("stack.yaml:4", "Job/sed");
        assertThatThrownBy(() -> deploy("[job.yaml]\nreadyPods: {vault: 1}"))
                .hasMessageContainingAll("stack.yaml:4", "vault");
    }

    @Test
    void everyHelmReleaseWithAPostInstallHookWaitsForItsPods() throws IOException {
        chart();
        var map = "{apiVersion: v1, kind: ConfigMap, metadata: {name: %s, annotations: {%s}}}";
        var release = """
                {apiVersion: helm.toolkit.fluxcd.io/v2, kind: HelmRelease, metadata: {name: %s}, spec: {chart: {spec: {chart: chart}}}}
                ---
                """;
        write("apps.yaml", release.repeat(3).formatted("hooked", "plain", "last"));
        programs.prints("helm template hooked", map.formatted("a", "helm.sh/hook: post-install"))
                .prints("helm template plain", map.formatted("b", ""))
                .prints("helm template last", map.formatted("c", ""))
                .prints("helm get manifest", "")
                .fails("helm history", "release: not found");

        deploy("[{gitops: apps.yaml}]");

        assertThat(programs.commands("helm upgrade hooked"))
                .singleElement()
                .asString()
                .contains("--wait");
        assertThat(programs.commands("helm upgrade plain"))
                .singleElement()
                .asString()
                .doesNotContain("--wait");
    }

    @Test
    void theEntryAfterAGitOpsSourceWaitsForAllOfItsParts() throws IOException {
        Files.createDirectory(directory.resolve("last"));
        write("last/map.yaml", "{apiVersion: v1, kind: ConfigMap, metadata: {name: last}}");
        write("apps.yaml", DATABASE + """

                ---
                {apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {name: last}, spec: {source: {path: last}}}
                """);
        statuses.put("Cluster/db", "{}");

        assertThatThrownBy(() -> deploy("[{gitops: apps.yaml}, job.yaml]")).hasMessageContaining("Cluster/db");
        assertThat(changes).contains("+ConfigMap/last").doesNotContain("+Job/seed");
    }
}
