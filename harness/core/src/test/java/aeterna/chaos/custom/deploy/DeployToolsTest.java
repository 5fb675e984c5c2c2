package aeterna.chaos.custom.deploy;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import aeterna.chaos.cluster.ObjectId;
import aeterna.chaos.cluster.Refusal;
import aeterna.chaos.cluster.state.Rollout;
import aeterna.chaos.fakes.FakePrograms;
import aeterna.chaos.fakes.FakeWorld;
import aeterna.chaos.fakes.Rig;
import aeterna.chaos.manifest.KubernetesFields;
import aeterna.chaos.manifest.ManifestJson;
import aeterna.chaos.model.Problem;
import aeterna.chaos.own.OwnStack;
import aeterna.chaos.process.Output;
import aeterna.chaos.stack.StackSettings;
import aeterna.chaos.stackfile.StackFile;
import aeterna.chaos.yaml.Yaml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.commons.lang3.StringUtils;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

/** The requests with which a version is deployed: those that its own tool would send, in that order. */
class DeployToolsTest {
    private static final String SERVICE =
            "{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {ports: [{port: 80}]}}";
    private static final String FLUX = "kustomize.toolkit.fluxcd.io/";
    private static final String ARGO = "argocd.argoproj.io/";

    @TempDir
    private Path directory;

    private Rig rig;
    private final List<String> requests = new ArrayList<>();
    private final FakePrograms programs = new FakePrograms().installed("helm", "sh");
    private final Map<String, String> files = new HashMap<>();

    /** A Job completes at once, and is immutable. A Deployment is ready when it is first polled. */
    private final FakeWorld world = new FakeWorld() {
        @Override
        public void apply(String manifest) {
            if (!dryRunErrors(manifest).isEmpty()) {
                throw new Problem("refused", "Fix it.");
            }
            var object = json(manifest);
            object.putObject("status")
                    .put("phase", "Succeeded")
                    .withArray("conditions")
                    .addObject()
                    .put("type", "Established")
                    .put("status", "True");
            storedObjects.put(object);
            record("apply", ObjectId.of(object));
        }

        @Override
        public Optional<Map<String, String>> namespaceAnnotations(String name) {
            return name.equals("jobs") ? Optional.empty() : Optional.of(Map.of());
        }

        @Override
        public List<Refusal> dryRunErrors(String manifest) {
            var object = json(manifest);
            return storedObjects.read(ObjectId.of(object)).stream()
                    .filter(live -> ObjectId.of(live).kind().equals("Job")
                            && !live.path("spec").equals(object.path("spec")))
                    .map(live -> new Refusal("spec.template", "field is immutable"))
                    .toList();
        }

        @Override
        public Optional<String> object(String apiVersion, String kind, String namespace, String name) {
            return storedObjects.all.entrySet().stream()
                    .filter(entry -> entry.getKey().toString().equals(kind + "/" + name))
                    .map(entry -> entry.getValue().toString())
                    .findFirst();
        }

        @Override
        public List<Rollout> rollouts(String namespace) {
            if (!requests.isEmpty() && !requests.getLast().equals("ready")) {
                requests.add("ready");
            }
            return storedObjects.all.keySet().stream()
                    .filter(ObjectId::isWorkload)
                    .map(id -> new Rollout(id.kind(), id.name(), 1, 1, 1, 1, true))
                    .toList();
        }
    };

    @BeforeEach
    void assemble() throws IOException {
        rig = new Rig(directory);
        world.writeKubeconfig(directory);
        world.storedObjects.beforeDelete = id -> record("delete", id);
        programs.when("sh -c", call -> {
            var text = call.command().get(2);
            var repeated = requests.contains("run " + text);
            requests.add("run " + text);
            return new Output(repeated && text.equals("create") ? 1 : 0, "", "");
        });
    }

    private void record(String verb, ObjectId id) {
        if (!id.kind().matches("Service|ConfigMap")) {
            requests.add(verb + " " + id.name());
        }
    }

    private static ObjectNode json(String manifest) {
        return new ManifestJson(KubernetesFields.ofRelease()).of(Yaml.parse("manifest", manifest));
    }

    private static String object(String kind, String name, String annotations, String spec) {
        var api = Map.of(
                "Deployment", "apps/v1",
                "Job", "batch/v1",
                "CustomResourceDefinition", "apiextensions.k8s.io/v1",
                "Kustomization", FLUX + "v1",
                "HelmRelease", "helm.toolkit.fluxcd.io/v2",
                "Application", "argoproj.io/v1alpha1");
        return "{apiVersion: %s, kind: %s, metadata: {name: %s, annotations: {%s}}, spec: {%s}}\n---\n"
                .formatted(api.getOrDefault(kind, "v1"), kind, name, annotations, spec);
    }

    private static String deployment(String name, String annotations) {
        return object("Deployment", name, annotations, "");
    }

    private static String job(String name, String annotations, int version) {
        return object(
                "Job",
                name,
                annotations,
                "template: {spec: {containers: [{name: main, image: 'web:" + version + "'}]}}");
    }

    private static String kustomization(String settings) {
        return object("Kustomization", "shop", "", "path: ./app, " + settings);
    }

    private static String application(String policy) {
        return object("Application", "shop", "", "source: {path: app}, syncPolicy: {" + policy + "}");
    }

    /** @param entries a GitOps object, or the entries of {@code deploy} */
    private CustomManifests version(String name, String entries, String objects) throws IOException {
        var gitOps = entries.startsWith("{apiVersion");
        var all = new HashMap<>(files);
        all.put("app/app.yaml", objects + SERVICE);
        all.put("owner.yaml", gitOps ? entries : "");
        all.put("stack.yaml", """
                stack: aeterna
                deploy: [%s]
                clients: {web: {tcp: "web:80"}}
                promises: {recoveryTime: 5s, redundancyTime: 1m}
                """.formatted(gitOps ? "{gitops: owner.yaml}" : entries));
        var root = directory.resolve(name);
        for (var file : all.entrySet()) {
            Files.createDirectories(root.resolve(file.getKey()).getParent());
            Files.writeString(root.resolve(file.getKey()), file.getValue());
        }
        return CustomManifests.of(StackFile.read(root.resolve("stack.yaml")), programs);
    }

    private VersionChange change(CustomManifests reference, CustomManifests release) {
        reference.objects().forEach(object -> world.apply(CustomManifests.text(object, "aeterna", Map.of())));
        requests.clear();
        var file = StackFile.read(directory.resolve("reference/stack.yaml"));
        var settings = new StackSettings(world.testbed(), OwnStack.profile(file), Map.of(), rig.time);
        return VersionChange.of(settings, "aeterna", reference, release, ofSeconds(40));
    }

    private VersionChange prepared(String entries, String before, String after) throws IOException {
        var change = change(version("reference", entries, before), version("release", entries, after));
        change.prepare();
        return change;
    }

    private String requestsOf(Consumer<Runnable> step) {
        requests.clear();
        step.accept(() -> {});
        return String.join(", ", requests);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        plain | | | apply new, ready, delete old
        plain | | FLUXprune: disabled | apply new, ready
        flux | prune: true | | apply new, delete old, delete data, ready
        flux | prune: true | FLUXprune: Disabled | apply new, ready
        flux | prune: false | | apply new, ready
        argo | automated: {prune: true} | | delete old, delete data, apply new, ready
        argo | automated: {prune: true} | ARGOsync-options: Prune=false | apply new, ready
        argo | automated: {prune: true} | ARGOsync-options: PruneLast=true | apply new, ready, delete old, delete data, ready
        argo | automated: {prune: true}, syncOptions: [PruneLast=true] | | apply new, ready, delete old, delete data, ready
        argo | automated: {prune: true}, syncOptions: [Prune=false] | | apply new, ready
        argo | automated: {} | | apply new, ready
        argo | automated: {prune: true, enabled: false} | | apply new, ready, delete old
        """)
    void objectsArePrunedAsByTheirTool(String tool, String settings, String annotation, String expected)
            throws Exception {
        var marks = Objects.toString(annotation, "").replace("FLUX", FLUX).replace("ARGO", ARGO);
        var entries = Map.of("flux", kustomization(settings), "argo", application(settings))
                .getOrDefault(tool, "app");
        var change = prepared(
                entries,
                deployment("old", marks) + object("PersistentVolumeClaim", "data", marks, ""),
                deployment("new", ""));

        assertThat(requestsOf(change::forward)).isEqualTo(expected);
    }

    @Test
    void argoPrunesAfterItsPreSyncHooksAndInReverseWaves() throws Exception {
        var second = ARGO + "sync-wave: '2'";
        var change = prepared(
                application("automated: {prune: true}"),
                deployment("old-first", "") + deployment("old-second", second),
                job("migrate", ARGO + "hook: PreSync", 2) + deployment("first", "") + deployment("second", second));

        assertThat(requestsOf(change::forward))
                .isEqualTo(
                        "apply migrate, delete old-second, apply first, ready, delete old-first, apply second, ready");
    }

    @ParameterizedTest
    @CsvSource({"'prune: true', true", "'prune: true, deletionPolicy: Orphan', false", "'prune: false', false"})
    void aRemovedKustomizationTakesItsObjectsWithIt(String settings, boolean deleted) throws Exception {
        files.put("extra/extra.yaml", deployment("extra", ""));
        var extra = object("Kustomization", "extra", "", "path: ./extra, " + settings);
        var kept = kustomization("prune: true");
        var change = change(version("reference", kept + extra, ""), version("release", kept, ""));

        assertThat(requestsOf(change::forward).startsWith("delete extra")).isEqualTo(deleted);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        flux | force: true | | 2 | delete migrate, apply migrate
        flux | force: true | | 1 | apply migrate
        flux | force: false | FLUXforce: enabled | 2 | delete migrate, apply migrate
        flux | force: false | FLUXssa: IfNotPresent | 2 | ''
        plain | | FLUXforce: enabled | 2 | delete migrate, apply migrate
        argo | automated: {} | ARGOsync-options: Force=true | 2 | delete migrate, apply migrate
        argo | automated: {} | ARGOsync-options: "Force=true,Replace=true" | 1 | delete migrate, apply migrate
        argo | syncOptions: [Replace=true, ApplyOutOfSyncOnly=true] | ARGOsync-options: Force=true | 1 | ''
        flux | force: false | | 2 |
        flux | force: false | helm.sh/hook: pre-upgrade | 2 |
        argo | syncOptions: [Force=true] | | 2 |
        plain | | | 2 |
        """)
    void onlyForceReplacesAChangedJob(String tool, String settings, String annotation, int version, String expected)
            throws Exception {
        var marks = Objects.toString(annotation, "").replace("FLUX", FLUX).replace("ARGO", ARGO);
        var entries = Map.of("flux", kustomization(settings), "argo", application(settings))
                .getOrDefault(tool, "app");
        var change = prepared(entries, job("migrate", marks, 1), job("migrate", marks, version));

        if (expected == null) {
            assertThatThrownBy(() -> requestsOf(change::forward))
                    .isInstanceOf(Problem.class)
                    .hasMessage("refused");
        } else {
            assertThat(requestsOf(change::forward).replace(", ready", "")).isEqualTo(expected);
            assertThat(requestsOf(change::back).replace(", ready", "")).isEqualTo(expected);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "'kind: Job, group: batch', true",
        "'kind: \"*\", group: \"*\", name: migrate', true",
        "'kind: Job', false"
    })
    void argoKeepsTheFieldsThatItIgnores(String rule, boolean kept) throws Exception {
        var owner = object(
                "Application",
                "shop",
                "",
                "source: {path: app}, syncPolicy: {syncOptions: [RespectIgnoreDifferences=true]},"
                        + " ignoreDifferences: [{" + rule
                        + ", jsonPointers: [/spec/template/spec/containers/0/image]}]");
        var change = prepared(owner, job("migrate", "", 1), job("migrate", "", 2));

        assertThat(catchThrowable(() -> requestsOf(change::forward)) == null).isEqualTo(kept);
    }

    @Test
    void theNamespaceOfANewEntryIsCreated() throws Exception {
        files.put("extra.yaml", deployment("extra", ""));
        var change = change(
                version("reference", "app", ""),
                version("release", "app, {manifests: extra.yaml, namespace: jobs}", ""));

        assertThat(requestsOf(change::forward)).startsWith("apply jobs, apply extra");
    }

    @Test
    void renderedHooksRunAroundTheResources() throws Exception {
        var hooks = job("setup", "helm.sh/hook: pre-install", 1)
                + job("migrate", "helm.sh/hook: 'pre-install,pre-upgrade', helm.sh/hook-weight: '2'", 1)
                + job("save", "helm.sh/hook: pre-upgrade, helm.sh/hook-delete-policy: hook-succeeded", 1)
                + job("notify", "helm.sh/hook: post-upgrade", 1)
                + job("restore", "helm.sh/hook: pre-rollback", 1)
                + job("check", "helm.sh/hook: test", 1)
                + deployment("web", "");
        var change = prepared("app", hooks, hooks.replace("web:1", "web:2"));

        assertThat(requestsOf(change::forward))
                .isEqualTo("apply save, delete migrate, apply migrate, delete save, apply web, apply notify, ready");
        assertThat(requestsOf(change::back)).isEqualTo("apply restore, apply web, ready");
        assertThat(version("other", "app", hooks).upgradeHooks().names("Job"))
                .containsExactly("migrate", "notify", "restore", "save");
    }

    private String helmRelease(String chart, String settings) {
        files.put("chart/Chart.yaml", "name: " + chart);
        programs.prints(
                        "helm template",
                        "# Source: web/crds/kinds.yaml\n" + object("CustomResourceDefinition", "kinds", "", "")
                                + "# Source: web/templates/all.yaml\n" + SERVICE)
                .prints("helm upgrade --help", "--take-ownership --force --wait-for-jobs --reset-values --reuse-values")
                .prints("helm version", "v3.19.0")
                .prints("helm history", "[{revision: 1, status: deployed}]");
        return object("HelmRelease", "shop", "", "chart: {spec: {chart: chart}}, " + settings);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        install: {disableHooks: true}                       | --take-ownership --wait | --no-hooks --force-conflicts | false
        upgrade: {disableHooks: true, disableWait: true}    | --no-hooks              | --wait --wait-for-jobs       | false
        upgrade: {disableTakeOwnership: true, force: true}  | --force                 | --take-ownership             | false
        upgrade: {crds: CreateReplace, preserveValues: true}| --reuse-values          | --force                      | true
        """)
    void aHelmReleaseHasItsUpgradeSettingsInBothSteps(String settings, String present, String absent, boolean crds)
            throws Exception {
        var change = prepared(helmRelease("web", settings), "", "");

        assertThat(requestsOf(change::forward).contains("apply kinds")).isEqualTo(crds);
        requestsOf(change::back);

        assertThat(programs.commands("helm upgrade shop"))
                .hasSize(2)
                .allSatisfy(command -> assertThat(command.split(" ", -1))
                        .contains(present.split(" ", -1))
                        .doesNotContain(absent.split(" ", -1)));
    }

    @ParameterizedTest
    @CsvSource({"Reinstall, 1", "InPlaceUpdate, 0"})
    void fluxReinstallsARenamedChart(String strategy, int uninstalls) throws Exception {
        var settings = "upgrade: {chartNameChangeStrategy: " + strategy + "}";
        var change = change(
                version("reference", helmRelease("web", settings), ""),
                version("release", helmRelease("site", settings), ""));

        requestsOf(change::forward);

        assertThat(programs.commands("helm uninstall")).hasSize(uninstalls);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        {run: migrate}             | {run: migrate}             | 1 | 1 | 1 | false
        {run: create}              | {run: create}              | 1 | 0 | 0 | true
        {run: create, once: true}  | {run: create, once: true}  | 0 | 0 | 0 | false
        {run: create}              | {run: create, once: true}  | 0 | 0 | 0 | false
                                   | {run: create, once: true}  | 0 | 1 | 0 | false
        {run: create, once: true}  |                            | 0 | 0 | 0 | false
        {run: ./seed.sh}           | {run: ./seed.sh}           | 0 | 0 | 0 | true
        {run: psql -c 'insert into a select 1'} | {run: psql -c 'insert into a select 2'} | 0 | 0 | 0 | true
        {run: ./seed.sh}           | {run: ./seed.sh, once: false} | 0 | 1 | 1 | false
        {run: migrate --seed}      | {run: migrate --seed}      | 1 | 1 | 1 | false
        """)
    void aCommandRunsAsOftenAsItsMarkSays(
            String before, String after, int ahead, int forward, int back, boolean leftOut) throws Exception {
        var change = change(
                version("reference", "app, " + Objects.toString(before, ""), ""),
                version("release", "app, " + Objects.toString(after, ""), ""));
        requests.add("run create");

        assertThat(change.prepare().isEmpty()).isNotEqualTo(leftOut);

        assertThat(requests).hasSize(1 + ahead);
        assertThat(StringUtils.countMatches(requestsOf(change::forward), "run "))
                .isEqualTo(forward);
        assertThat(StringUtils.countMatches(requestsOf(change::back), "run ")).isEqualTo(back);
    }

    @Test
    void onlyACommandTakesOnce() {
        assertThatThrownBy(() -> version("reference", "{manifests: app, once: true}", ""))
                .isInstanceOf(Problem.class)
                .hasMessageContaining("'once'");
    }
}
