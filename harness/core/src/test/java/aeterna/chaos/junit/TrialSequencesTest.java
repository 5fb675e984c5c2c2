package aeterna.chaos.junit;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.fakes.Printed;
import aeterna.chaos.fakes.ScriptedHarness;
import aeterna.chaos.format.RunOption;
import aeterna.chaos.history.HistoryFile;
import aeterna.chaos.model.Activity;
import aeterna.chaos.model.History;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.model.results.GateResult;
import aeterna.chaos.report.FixTrial;
import aeterna.chaos.report.Report;
import aeterna.chaos.report.RoundsFile;
import aeterna.chaos.run.Runner;
import aeterna.chaos.stack.ComponentStack;
import aeterna.chaos.wiring.RunGate;
import aeterna.chaos.wiring.RunRequest;
import aeterna.chaos.wiring.Session;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.store.Namespace;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/**
 * What each kind of run installs and tries, in order. An attempt is written with the version that it counts for, its experiment, its
 * trial and attempt, and its verdict. A plus sign marks one that follows a repair.
 */
class TrialSequencesTest {
    @TempDir
    private Path folder;

    private ScriptedHarness harness;
    private final Properties options = new Properties();
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private int reported;
    private int exitCode;

    @BeforeEach
    void writeBothVersions() throws IOException {
        harness = new ScriptedHarness(folder);
        Files.copy(Path.of("examples/maven-project/website.yaml"), folder.resolve("web.yaml"));
        for (var version : List.of("release", "reference")) {
            Files.writeString(folder.resolve(version + ".yaml"), """
                stack: shop
                namespace: aeterna
                deploy: web.yaml
                clients: {web: {tcp: "web:80"}}
                promises: {recoveryTime: 30s, redundancyTime: 3m}
                experiments:
                  a: {fault: {kill-pod-abruptly: {workload: web}}}
                  b: {fault: {kill-pod-gracefully: {workload: web}}}
                """);
        }
        options.putAll(Map.of(
                "chaos.stack", folder + "/release.yaml", "chaos.reports", folder + "/reports", "chaos.seed", "1"));
    }

    private void option(RunOption option, String value) {
        options.put(option.form().property(), value);
    }

    private void against() {
        option(RunOption.AGAINST, folder + "/reference.yaml");
        // The margin is 3 s.
        for (var attempts : List.of("release a", "release b", "reference a", "reference b")) {
            outages(attempts, 5);
        }
    }

    private void outages(String attempts, Integer... seconds) {
        harness.outages.put(attempts, List.of(seconds));
    }

    private String run() {
        return run(EveryFault.class);
    }

    private String run(Class<?> scenarios) {
        var request = RunProperties.request(
                options, scenarios == EveryFault.class ? List.of() : List.of(Duration.ofSeconds(5)));
        var console = Printed.console(out);
        var began = harness.time.nanos();
        var session = Session.open(request, Set.of(), harness, console, harness.time);
        var summary = new SummaryGeneratingListener();
        try (var junit = LauncherFactory.openSession()) {
            var store = Namespace.create(ScenarioRun.class.getName());
            junit.getStore().put(store, RunRequest.class, request);
            junit.getStore().put(store, Session.class, session);
            junit.getLauncher()
                    .execute(
                            LauncherDiscoveryRequestBuilder.request()
                                    .selectors(DiscoverySelectors.selectClass(scenarios))
                                    .build(),
                            summary);
        }
        var failures = summary.getSummary().getFailures().stream()
                .map(failure -> failure.getException())
                .toList();
        failures.stream()
                .filter(thrown -> !ScenarioRun.Obstacles.isVerdict(thrown))
                .forEach(thrown -> {
                    throw new AssertionError(thrown);
                });
        reported = failures.size();
        var result = session.finish();
        exitCode = request.trials()
                .gate()
                .flatMap(policy -> new RunGate(policy, console).after(result, List.of(), false))
                .map(GateResult::exitCode)
                .orElseGet(result::exitCode);
        return sequence(result.report().orElseThrow(), began);
    }

    private String sequence(Report report, long since) {
        var steps = new TreeMap<>(harness.installations);
        report.histories().forEach(attempt -> add(steps, "release", attempt));
        RoundsFile.referenceTrials(report.folder()).histories().forEach(attempt -> add(steps, "reference", attempt));
        report.series().stream()
                .flatMap(series -> FixTrial.read(report, series).stream())
                .flatMap(fix -> HistoryFile.read(fix.folder().history()).stream())
                .forEach(attempt -> add(steps, "fixed", attempt));
        return String.join(", ", steps.tailMap(since).values()).replace(", install", "\ninstall") + "\n";
    }

    /** Its end orders it, because an installation can begin at the same simulated moment as an attempt ends. */
    private static void add(Map<Long, String> steps, String version, History attempt) {
        var setting = attempt.began().setting();
        var repaired = attempt.all(RunEvent.Prepared.class).anyMatch(one -> one.activity() == Activity.REPAIR);
        steps.put(
                attempt.lastTimestamp() - 1,
                (repaired ? "+" : "") + version + " " + setting.scenario().replaceAll(".*\\.|-.*", "") + " "
                        + setting.trial().number() + "." + setting.trial().attempt() + " "
                        + attempt.judged().verdict());
    }

    @Test
    void plain() {
        option(RunOption.TRIALS, "2");
        outages("release a", ScriptedHarness.UNSTEADY, 3, 40);

        assertThat(run()).isEqualTo("""
            install release, release a 1.1 VOID, release a 1.2 HELD, release a 2.1 BROKEN, +release b 1.1 HELD, release b 2.1 HELD
            """);
        assertThat(List.of(exitCode, reported)).containsExactly(1, 1);
    }

    @Test
    void gated() {
        option(RunOption.GATE, "true");
        option(RunOption.TRIALS, "2");
        outages("release b", ScriptedHarness.UNSTEADY, 3);

        assertThat(run()).isEqualTo("""
            install release, release a 1.1 HELD, +release b 1.1 VOID, release b 1.2 HELD, +release a 2.1 HELD, +release b 2.1 HELD
            """);
        assertThat(List.of(exitCode, reported)).containsExactly(0, 0);
    }

    @Test
    void resumed() {
        option(RunOption.REPEAT_VOID, "false");
        outages("release b", ScriptedHarness.UNSTEADY, 3);
        run();
        option(RunOption.RESUME, "latest");

        assertThat(run()).isEqualTo("""
            install release, +release b 1.2 HELD
            """);
        assertThat(List.of(exitCode, reported)).containsExactly(0, 0);
    }

    @Test
    void resumedAfterTheBudget() {
        against();
        option(RunOption.BUDGET, "4m");
        assertThat(run()).isEqualTo("""
            install reference, release upgrade 1.1 HELD
            install release, release a 1.1 HELD, +release b 1.1 HELD
            install reference, reference a 1.1 HELD
            """);
        assertThat(exitCode).isEqualTo(3);
        option(RunOption.BUDGET, "1h");
        option(RunOption.RESUME, "latest");

        assertThat(run()).isEqualTo("""
            install release
            install reference, reference b 1.1 HELD, +reference b 2.1 HELD, +reference a 2.1 HELD
            install release, release b 2.1 HELD, +release a 2.1 HELD
            """);
        assertThat(exitCode).isZero();
    }

    @Test
    void sharded() {
        against();
        option(RunOption.SHARD, "1/2");
        assertThat(run()).isEqualTo("""
            install reference, release upgrade 1.1 HELD
            install release, release a 1.1 HELD
            install reference, reference a 1.1 HELD, +reference a 2.1 HELD
            install release, release a 2.1 HELD
            """);
        option(RunOption.SHARD, "2/2");
        assertThat(run()).isEqualTo("""
            install release, release b 1.1 HELD
            install reference, reference b 1.1 HELD, +reference b 2.1 HELD
            install release, release b 2.1 HELD
            """);
    }

    @Test
    void upgradeAndRollback() {
        against();
        outages("release upgrade", ScriptedHarness.UNSTEADY, 8);
        outages("reference upgrade", 8);

        assertThat(run()).isEqualTo("""
            install reference, release upgrade 1.1 VOID
            install reference, release upgrade 1.2 HELD
            install reference, reference upgrade 1.1 HELD
            install release, release a 1.1 HELD, +release b 1.1 HELD
            install reference, reference a 1.1 HELD, +reference b 1.1 HELD, +reference a 2.1 HELD, +reference b 2.1 HELD
            install release, release a 2.1 HELD, +release b 2.1 HELD
            """);
        assertThat(List.of(exitCode, reported)).containsExactly(0, 0);
    }

    @Test
    void aTimeWithinTheMarginNeedsNoReference() {
        against();
        outages("release a", 1);
        assertThat(run()).isEqualTo("""
            install reference, release upgrade 1.1 HELD
            install release, release a 1.1 HELD, +release b 1.1 HELD
            install reference, reference b 1.1 HELD, +reference b 2.1 HELD
            install release, release b 2.1 HELD
            """);
        assertThat(exitCode).isZero();
    }

    private static final String MEASURED = """
        install reference, release upgrade 1.1 HELD
        install reference, reference upgrade 1.1 HELD
        install release, release a 1.1 HELD
        install reference, reference a 1.1 HELD, +reference a 2.1 HELD
        install release, release a 2.1 HELD
        """;

    /** Runs a gate whose upgrade needs a control, and whose fault needs the reference. */
    private void fillCache() {
        against();
        options.put("chaos.faults", "a");
        outages("release upgrade", 8);
        outages("reference upgrade", 8);
        assertThat(run()).isEqualTo(MEASURED);
    }

    private void replace(String file, String old, String text) throws IOException {
        var before = Files.readString(folder.resolve(file));
        assertThat(before).contains(old);
        Files.writeString(folder.resolve(file), before.replace(old, text));
    }

    @Test
    void aSecondGateTakesTheReferenceFromTheCache() {
        fillCache();
        assertThat(run()).isEqualTo("""
            install reference, release upgrade 1.1 HELD
            install release, release a 1.1 HELD, +release a 2.1 HELD
            """);
        assertThat(exitCode).isZero();
        assertThat(out.toString(StandardCharsets.UTF_8)).containsIgnoringWhitespaces("with 3 cached trials");
    }

    @Test
    void aSlowerReleaseFailsOnlyAfterTrialsOfItsOwnRun() {
        fillCache();
        outages("release a", 18);
        assertThat(run())
                .contains("reference a 3.1 HELD, +reference a 4.1 HELD")
                .doesNotContain("reference a 1.1");
        assertThat(exitCode).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"week", "host", "seed", "clients", "promises", "namedFile", "damage", "trials"})
    void theCacheIsNotUsedAfterAChange(String change) throws IOException {
        for (var file : List.of("release.yaml", "reference.yaml")) {
            replace(file, "promises:", "smallTables: [rows]\npromises:");
        }
        Files.writeString(folder.resolve("rows"), "1");
        fillCache();
        switch (change) {
            case "week" -> harness.time.pass(Duration.ofDays(7));
            case "host" -> harness.benchmarkMs = 70;
            case "seed" -> options.put("chaos.seed", "2");
            case "clients" -> replace("reference.yaml", "{tcp:", "{http:");
            case "promises" -> replace("release.yaml", "3m", "4m");
            case "namedFile" -> replace("rows", "1", "2");
            case "trials" -> option(RunOption.TRIALS, "2");
            default -> {
                for (var file : harness.cache().resolve("references").toFile().listFiles(File::isFile)) {
                    var lines = Files.readAllLines(file.toPath());
                    Files.write(file.toPath(), lines.subList(0, lines.size() / 2));
                }
            }
        }
        assertThat(run()).isEqualTo(MEASURED);
    }

    @Test
    void anUnexpectedResultOfTheReferenceIsNotCached() {
        against();
        options.put("chaos.faults", "a");
        outages("reference a", 40, 5);
        run();
        assertThat(run()).contains("install reference, reference a 1.1 HELD\n");
    }

    @Test
    void aCacheThatCannotBeWrittenCostsOnlyTime() throws IOException {
        Files.writeString(Files.createDirectories(harness.cache()).resolve("references"), "");
        fillCache();
        assertThat(exitCode).isZero();
    }

    @Test
    void theFirstFailureEndsAGateWithAReference() {
        against();
        outages("release a", 40);
        assertThat(run()).isEqualTo("""
            install reference, release upgrade 1.1 HELD
            install release, release a 1.1 BROKEN
            """);
        assertThat(exitCode).isEqualTo(1);
        assertThat(out.toString(StandardCharsets.UTF_8))
                .contains("not tested    shop.b: the gate failed before its first trial")
                .doesNotContain("UNPROVEN");
    }

    @Test
    void aRaisedLimitDoesNotWidenThatMargin() throws IOException {
        against();
        options.put("chaos.faults", "a");
        var release = folder.resolve("release.yaml");
        Files.writeString(release, Files.readString(release).replace("recoveryTime: 30s", "recoveryTime: 200s"));
        outages("release a", 15);
        assertThat(run()).contains("reference a 4.1 HELD");
        assertThat(exitCode).isEqualTo(1);
    }

    @Test
    void theUpgradeAloneNeedsOneInstallation() {
        against();
        options.put("chaos.faults", "upgrade-from-reference");

        assertThat(run()).isEqualTo("install reference, release upgrade 1.1 HELD\n");
        assertThat(out.toString(StandardCharsets.UTF_8)).contains("not tested    a, b, because they are not selected");
        assertThat(List.of(exitCode, reported)).containsExactly(0, 0);
    }

    @Test
    void forwardOnlyAndWorseThanARestart() {
        against();
        option(RunOption.UPGRADE, "forward-only");
        outages("release upgrade", 20);

        assertThat(run()).isEqualTo("""
            install reference, release upgrade 1.1 HELD
            install reference, reference upgrade 1.1 HELD
            """);
        assertThat(List.of(exitCode, reported)).containsExactly(1, 0);
        assertThat(out.toString(StandardCharsets.UTF_8))
                .contains("✗ HELD", "regressed", "Web has one pod")
                .doesNotContain("✓");
    }

    @Test
    void anUpgradeThatDisruptsLikeARestartHasNothingToExplain() {
        against();
        options.put("chaos.faults", "upgrade-from-reference");
        outages("release upgrade", 8);
        outages("reference upgrade", 8);
        run();

        assertThat(exitCode).isZero();
        assertThat(out.toString(StandardCharsets.UTF_8)).contains("✓ HELD").doesNotContain("Cause", "Web has one pod");
    }

    @Test
    void tryingFixesPutsNoTickOnARegression() {
        against();
        option(RunOption.TRY_FIX, "true");
        outages("release upgrade", 20);
        run();

        assertThat(exitCode).isEqualTo(1);
        assertThat(out.toString(StandardCharsets.UTF_8)).contains("✗ HELD").doesNotContain("✓");
    }

    @Test
    void tryFix() {
        option(RunOption.TRY_FIX, "true");
        outages("release a", 40);
        outages("release b", 40);
        outages("fixed b", ScriptedHarness.UNSTEADY, 2);

        assertThat(run()).isEqualTo("""
            install release, release a 1.1 BROKEN, +release b 1.1 BROKEN
            install fixed, fixed a 1.1 HELD, fixed b 1.1 VOID, fixed b 1.2 HELD
            install release
            """);
        assertThat(List.of(exitCode, reported)).containsExactly(1, 2);
    }

    @Test
    void tryFixOfTheUpgrade() {
        against();
        option(RunOption.TRY_FIX, "true");
        outages("release upgrade", 40);

        assertThat(run()).isEqualTo("""
            install reference, release upgrade 1.1 BROKEN
            install release
            install fixed
            install reference, fixed upgrade 1.1 HELD
            install release
            """);
        assertThat(List.of(exitCode, reported)).containsExactly(1, 1);
    }

    @Test
    void aJavaScenarioWithItsFix() {
        option(RunOption.TRIALS, "2");
        option(RunOption.TRY_FIX, "true");
        outages("release a", 3, 40);

        assertThat(run(Scripted.class)).isEqualTo("""
            install release, release java 1.1 HELD, release java 2.1 BROKEN
            install fixed, fixed java 1.1 HELD
            install release
            """);
        assertThat(List.of(exitCode, reported)).containsExactly(1, 1);
    }

    @Test
    void aJavaScenarioAgainstAReference() {
        against();
        outages("release a", ScriptedHarness.UNSTEADY, 5);

        assertThat(run(Scripted.class)).isEqualTo("""
            install reference, release upgrade 1.1 HELD
            install release, release java 1.1 VOID, release java 1.2 HELD
            install reference, reference java 1.1 HELD, +reference java 2.1 HELD
            install release, release java 2.1 HELD
            """);
        assertThat(List.of(exitCode, reported)).containsExactly(0, 0);
    }

    @ChaosScenario(usually = "5s")
    static final class Scripted {
        @Test
        void java(Session session, ComponentStack stack, Runner runner) {
            var faults = session.plan().faults();
            Verdicts.assertHeld(runner.run(faults.experiment(faults.declared().get(0), stack)));
        }
    }
}
