package aeterna.chaos.custom.deploy;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.check.Promises;
import aeterna.chaos.cluster.ClusterObjects;
import aeterna.chaos.cluster.ObjectId;
import aeterna.chaos.cluster.state.Rollout;
import aeterna.chaos.fakes.FakeService;
import aeterna.chaos.fakes.FakeWorld;
import aeterna.chaos.fakes.Rig;
import aeterna.chaos.fault.catalog.UpgradeFaults;
import aeterna.chaos.manifest.KubernetesFields;
import aeterna.chaos.manifest.ManifestJson;
import aeterna.chaos.model.Expectation;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.ReleaseEvent;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.model.SteadyCheck;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.own.OwnStack;
import aeterna.chaos.process.SystemPrograms;
import aeterna.chaos.run.Experiment;
import aeterna.chaos.run.Result;
import aeterna.chaos.stack.StackSettings;
import aeterna.chaos.stackfile.StackFile;
import aeterna.chaos.workload.checks.CheckSchedule;
import aeterna.chaos.workload.checks.CustomCheck;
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
import org.junit.jupiter.params.provider.CsvSource;

/** The upgrade of a custom stack and its rollback, from two stack files to the verdict. */
class VersionChangeTest {
    private static final String WEB = """
            {apiVersion: apps/v1, kind: Deployment, metadata: {name: web},
             spec: {template: {spec: {containers: [{name: main, image: 'web:%s', envFrom: [{configMapRef: {name: settings}}]}]}}}}
            """;
    private static final String MAP = "{apiVersion: v1, kind: ConfigMap, metadata: {name: %s}, data: {mode: %s}}";
    private static final String CLAIM = "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}}";
    private static final String SERVICE =
            "{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}";

    @TempDir
    private Path directory;

    private Rig rig;
    private final List<String> images = new ArrayList<>();
    private final Map<String, Runnable> onImage = new HashMap<>();
    private List<String> skipped;
    private int ready = 1;
    private String command = "true";

    private final FakeWorld world = new FakeWorld() {
        @Override
        public void apply(String manifest) {
            var object = new ManifestJson(KubernetesFields.ofRelease()).of(Yaml.parse("manifest", manifest));
            object.findValuesAsString("image").forEach(image -> {
                onImage.getOrDefault(image + "@" + images.size(), () -> {}).run();
                images.add(image);
            });
            storedObjects.put(object);
        }

        @Override
        public ClusterObjects objects() {
            return storedObjects;
        }

        @Override
        public List<Rollout> rollouts(String namespace) {
            return List.of(new Rollout("Deployment", "web", 1, 1, 1, ready, true));
        }
    };

    @BeforeEach
    void assemble() throws IOException {
        rig = new Rig(directory);
        world.writeKubeconfig(directory);
    }

    private CustomManifests version(String name, String... objects) throws IOException {
        var folder = Files.createDirectory(directory.resolve(name));
        Files.writeString(folder.resolve("app.yaml"), String.join("\n---\n", objects) + "\n---\n" + SERVICE);
        var file = Files.writeString(folder.resolve("stack.yaml"), """
                stack: aeterna
                deploy: [app.yaml, {run: "%s"}]
                clients: {web: {tcp: "web:80"}}
                promises: {recoveryTime: 5s, redundancyTime: 1m}
                """.formatted(command));
        return CustomManifests.of(StackFile.read(file), new SystemPrograms(System.getenv("PATH")));
    }

    private VersionChange change(List<String> before, List<String> after) throws Exception {
        var reference = version("reference", before.toArray(String[]::new));
        reference.objects().forEach(object -> world.apply(CustomManifests.text(object, "aeterna", Map.of())));
        images.clear();
        var settings = new StackSettings(
                world.testbed(),
                OwnStack.profile(StackFile.read(directory.resolve("reference/stack.yaml"))),
                Map.of(),
                rig.time);
        var change = VersionChange.of(
                settings, "aeterna", reference, version("release", after.toArray(String[]::new)), ofSeconds(40));
        skipped = change.prepare();
        return change;
    }

    private VersionChange newImage() throws Exception {
        return change(List.of(WEB.formatted(1)), List.of(WEB.formatted(2)));
    }

    private Experiment experiment() {
        return rig.experiment().promise(Promises.servedAgainWithin(ofSeconds(5)), Promises.noAcknowledgedWriteLost());
    }

    private Result roundTrip(VersionChange change) {
        return rig.runner(world.testbed())
                .run(experiment().inject(UpgradeFaults.andBack(change).untilServed()));
    }

    private List<String> stored() {
        return world.storedObjects.all.keySet().stream()
                .filter(id -> id.namespace().equals("aeterna"))
                .map(ObjectId::toString)
                .toList();
    }

    @Test
    void aSoundReleaseIsDeployedAndRolledBack() throws Exception {
        var result = roundTrip(newImage());

        assertThat(result.verdict()).as(result.because()).isEqualTo(Verdict.HELD);
        assertThat(images).containsExactly("web:2", "web:1");
        assertThat(world.storedObjects.all.values().toString()).contains("\"fingerprint\":\"upgraded\"");
    }

    @ParameterizedTest
    @CsvSource({"-1, HELD, ''", "1, BROKEN, after the upgrade", "2, BROKEN, after the rollback"})
    void aCheckRunsAfterEachStep(int failsAfter, Verdict verdict, String said) throws Exception {
        var deployed = new ArrayList<Integer>();
        CustomCheck tests = () -> {
            deployed.add(images.size());
            return new CustomCheck.CheckResult(images.size() == failsAfter ? Verdict.BROKEN : Verdict.HELD, "tested");
        };
        var experiment = experiment()
                .alsoUnder(new CheckSchedule("tests", tests, ofSeconds(30), Optional.empty()))
                .promise(Promises.checkPassesAtEnd("tests"));

        var result = rig.runner(world.testbed())
                .run(experiment.inject(UpgradeFaults.andBack(newImage()).untilServed()));

        assertThat(result.verdict()).as(result.because()).isEqualTo(verdict);
        assertThat(result.because()).contains(said);
        assertThat(deployed).containsExactly(0, 1, 2);
    }

    @Test
    void aForwardOnlyReleaseStaysAndLosesNoClaim() throws Exception {
        var change = change(
                List.of(WEB.formatted(1), MAP.formatted("old", "a"), CLAIM),
                List.of(WEB.formatted(2), MAP.formatted("new", "a")));

        var result = rig.runner(world.testbed()).run(experiment().inject(UpgradeFaults.forwardOnly(change)));

        assertThat(result.verdict()).as(result.because()).isEqualTo(Verdict.HELD);
        assertThat(images).containsExactly("web:2");
        assertThat(stored())
                .contains("ConfigMap/new", "PersistentVolumeClaim/data")
                .doesNotContain("ConfigMap/old");
    }

    @Test
    void podsAreRestartedForAChangedConfigMap() throws Exception {
        var change = change(
                List.of(WEB.formatted(1), MAP.formatted("settings", "a")),
                List.of(WEB.formatted(1), MAP.formatted("settings", "b")));

        rig.runner(world.testbed()).run(experiment().inject(UpgradeFaults.forwardOnly(change)));

        assertThat(world.storedObjects.all.values().toString()).contains("aeterna.chaos/restarted-by");
    }

    @Test
    void aClaimThatIsDeletedWhileItsPodRunsIsBroken() throws Exception {
        var change = change(List.of(WEB.formatted(1), CLAIM), List.of(WEB.formatted(2)));
        world.apply("""
                {apiVersion: v1, kind: Pod, metadata: {name: app-1, namespace: aeterna},
                 spec: {volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]}}
                """);
        var claim = new ObjectId("v1", "PersistentVolumeClaim", "aeterna", "data");
        onImage.put(
                "web:2@0",
                () -> world.storedObjects
                        .all
                        .get(claim)
                        .withObject("metadata")
                        .put("deletionTimestamp", "2027-01-01T00:00:00Z"));

        assertThat(roundTrip(change).because())
                .startsWith("the upgrade failed: the claim data was deleted, although app-1 uses it");
    }

    @ParameterizedTest
    @CsvSource({"web:2@0, the upgrade failed: field is immutable", "web:1@1, the rollback failed: field is immutable"})
    void aRefusalIsBrokenWithItsMessage(String step, String because) throws Exception {
        var change = newImage();
        onImage.put(step, () -> {
            throw new Problem("Invalid value: {\"PASSWORD\":\"hunter2\"}: field is immutable", "Fix the manifest.");
        });

        var result = roundTrip(change);

        assertThat(result.verdict()).isEqualTo(Verdict.BROKEN);
        assertThat(result.because()).isEqualTo(because);
    }

    @Test
    void aRolloutWithoutProgressIsBroken() throws Exception {
        var change = newImage();
        onImage.put("web:2@0", () -> ready = 0);

        assertThat(roundTrip(change).because())
                .isEqualTo("the upgrade failed: no progress for 40 s: Deployment/web: 0 of 1 ready");
    }

    @Test
    void aReleaseThatBecomesUnhealthyWhileItServesIsBroken() throws Exception {
        var change = newImage();
        onImage.put(
                "web:2@0",
                () -> rig.time.at(
                        rig.time.nanos() + ofSeconds(5).toNanos(),
                        () -> rig.steady = new SteadyCheck.Look(false, "web-2 is not ready")));

        assertThat(roundTrip(change).because()).startsWith("the release did not stay healthy");
    }

    @Test
    void aReleaseThatFailsForCertainIsNotRolledBack() throws Exception {
        var change = newImage();
        onImage.put("web:2@0", () -> rig.service.fail(Duration.ofHours(1)));

        var result = roundTrip(change);

        assertThat(result.verdict()).isEqualTo(Verdict.BROKEN);
        assertThat(images).containsExactly("web:2");
    }

    @Test
    void anAcceptedOutageDoesNotSpareTheRollback() throws Exception {
        var change = newImage();
        rig.expected = new Expectation(
                Expectation.Word.BROKEN, "it has one pod", List.of("recoveryTime"), Map.of(), List.of(), Map.of());
        onImage.put("web:2@0", () -> rig.service.fail(ofSeconds(12)));

        roundTrip(change);

        assertThat(images).containsExactly("web:2", "web:1");
    }

    @Test
    void eachStepHasItsOwnDisruption() throws Exception {
        var change = newImage();
        onImage.put("web:1@1", () -> rig.service.fail(ofSeconds(3)));

        var measured = roundTrip(change)
                .history()
                .first(ReleaseEvent.UpgradeMeasured.class)
                .orElseThrow();

        assertThat(measured.upgrade().failed()).isZero();
        assertThat(measured.rollback().orElseThrow().downtime()).isBetween(ofMillis(2_900), ofMillis(3_100));
    }

    @Test
    void aPauseWithoutABadRequestIsNoDisruption() throws Exception {
        var change = newImage();
        rig.service.whenDown(FakeService.Dark.HOLDING);
        onImage.put("web:2@0", () -> rig.service.fail(ofMillis(700)));

        var history = roundTrip(change).history();

        assertThat(history.first(RunEvent.ServiceMeasured.class)
                        .orElseThrow()
                        .levels()
                        .totalDowntime())
                .isGreaterThan(ofMillis(500));
        assertThat(history.first(ReleaseEvent.UpgradeMeasured.class)
                        .orElseThrow()
                        .upgrade()
                        .downtime())
                .isZero();
    }

    @Test
    void aReleaseThatIsSlowUntilItsRollbackIsBroken() throws Exception {
        var change = newImage();
        onImage.put("web:2@0", () -> rig.service.latency(ofMillis(500)));
        onImage.put("web:1@1", () -> rig.service.latency(ofMillis(3)));

        assertThat(roundTrip(change).because()).contains("0.5 s with the release, and 0.003 s with the reference");
    }

    @ParameterizedTest
    @CsvSource({"echo ran >> ../log, 3", "false, 0"})
    void aCommandRunsInBothStepsUnlessItCannotBeRepeated(String text, int runs) throws Exception {
        command = text;
        var log = Files.createFile(directory.resolve("log"));

        var result = roundTrip(newImage());

        assertThat(result.verdict()).as(result.because()).isEqualTo(Verdict.HELD);
        assertThat(Files.readAllLines(log)).hasSize(runs);
        assertThat(skipped).isEqualTo(runs == 0 ? List.of(text) : List.of());
    }
}
