package aeterna.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import aeterna.chaos.cli.options.CliContext;
import aeterna.chaos.fault.catalog.FaultCatalog;
import aeterna.chaos.gate.GatePolicy;
import aeterna.chaos.gate.ReferenceTrials;
import aeterna.chaos.image.ImageMode;
import aeterna.chaos.junit.Catalogue;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.results.Shard;
import aeterna.chaos.plan.FaultSelection;
import aeterna.chaos.release.UpgradeMode;
import aeterna.chaos.session.CustomRequest;
import aeterna.chaos.wiring.RunRequest;
import aeterna.chaos.wiring.ShardRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** Each option of {@code ./chaos run}, held against what it asks for. */
class RunCommandTest {
    /** These ask nothing of the run itself: they choose scenarios, compare its result, prepare the machine. */
    private static final List<String> BESIDE = List.of(
            "--group",
            "--gate",
            "--baseline",
            "--max-slowdown",
            "--margin",
            "--no-baseline",
            "--no-install",
            "--context",
            "--yes",
            "--probe-image",
            "--stop-when");

    private static RunRequest request(String... arguments) {
        var command = new RunCommand(CliContext.ofProcess());
        new CommandLine(command).parseArgs(arguments);
        return command.request(List.of());
    }

    private static Arguments fills(String option, Function<RunRequest, Object> field, Object expected) {
        return arguments(option, field, expected);
    }

    static Stream<Arguments> options() {
        return Stream.of(
                fills("--name=other", request -> request.testbed().name(), "other"),
                fills(
                        "--topology=two-zones",
                        request -> request.testbed().topology().name(),
                        "two-zones"),
                fills("--timers=stock", request -> request.testbed().timers().name(), "stock"),
                fills("--image-source=offline", RunRequest::images, ImageMode.OFFLINE),
                fills(
                        "--profile=as-documented",
                        request -> request.stack().profile().name(),
                        "as-documented"),
                fills(
                        "--image=qdrant=q:1",
                        request -> request.stack().flavours().images().get("qdrant"),
                        "q:1"),
                fills(
                        "--operator=cache=pom.xml",
                        request -> request.stack().flavours().operators().get("cache"),
                        "pom.xml"),
                fills(
                        "--flavor=opal=real",
                        request -> request.stack().flavours().flavours().get("opal"),
                        "real"),
                fills("--provider=kind", request -> request.testbed().provider(), "kind"),
                fills("--steady-within=60s", request -> request.stack().steadyWithin(), Duration.ofMinutes(1)),
                fills("--keep", request -> request.stack().keep(), true),
                fills(
                        "--stack=examples/website/stack.yaml",
                        request -> request.stack().own().map(own -> own.file().name()),
                        Optional.of("website")),
                fills("--shard=2/4", request -> request.shard().map(ShardRequest::shard), Optional.of(new Shard(2, 4))),
                fills(
                        "--budget=9m",
                        request -> request.trials()
                                .gate()
                                .flatMap(any -> request.trials().runBudget()),
                        Optional.of(Duration.ofMinutes(9))),
                fills(
                        "--against=main",
                        request -> request.trials()
                                .gate()
                                .flatMap(GatePolicy::reference)
                                .map(ReferenceTrials::name),
                        Optional.of("main")),
                fills("--rate=25%", request -> request.trials().ratePercent(), 25),
                fills(
                        "--chart=stack",
                        request -> request.stack().flavours().chart().isPresent(),
                        true),
                fills("--seed=42", request -> request.trials().seed(), OptionalLong.of(42)),
                fills("--trials=5", request -> request.trials().number(), 5),
                fills("--no-repeat-void", request -> request.trials().repeatVoid(), false),
                fills("--heal-after=60s", request -> request.trials().healAfter(), Optional.of(Duration.ofMinutes(1))),
                fills("--verbose", request -> request.report().verbose(), true),
                fills("--dry-run", request -> request.trials().dryRun(), true),
                fills(
                        "--push-metrics=http://gateway:9091/metrics/job/x",
                        request -> request.report()
                                .pushMetrics()
                                .map(push -> push.url().toString()),
                        Optional.of("http://gateway:9091/metrics/job/x")),
                fills(
                        "--reports=" + Path.of("elsewhere").toAbsolutePath(),
                        request -> request.report().reports().path(),
                        Path.of("elsewhere").toAbsolutePath()),
                fills(
                        "--experiments=harness/cli/src/test/resources/one-experiment.yaml",
                        request -> request.stack().experiments().isPresent(),
                        true),
                fills("--faults", RunRequest::faults, FaultCatalog.named("")));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("options")
    void anOptionFillsItsField(String option, Function<RunRequest, Object> field, Object expected) {
        assertThat(field.apply(request(option))).isEqualTo(expected);
        assertThat(field.apply(request())).isNotEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"--stack=examples/website/stack.yaml", "--faults"})
    void aGroupOfScenariosIsRefusedInARunOfFaults(String option) {
        assertThatThrownBy(() -> request("--group=smoke", option))
                .isInstanceOf(Problem.class)
                .hasMessageStartingWith("--group selects scenarios");
    }

    @Test
    void faultsOfACustomStackAreItsDefaultOnesUnlessAllOrSomeAreAskedFor() {
        var stack = "--stack=examples/website/stack.yaml";
        assertThat(request(stack).faultSelection()).isEqualTo(new FaultSelection(List.of(), false));
        assertThat(request(stack, "--faults").faultSelection()).isEqualTo(new FaultSelection(List.of(), true));
        assertThat(request(stack, "--faults", "roll-out[web]", "loss")
                        .faultSelection()
                        .names())
                .containsExactly("roll-out[web]", "packet-loss");
    }

    @Test
    void anUnknownRunCannotBeResumed(@TempDir Path reports) {
        assertThatThrownBy(() -> request("--reports=" + reports, "--resume", "earlier-run"))
                .isInstanceOf(Problem.class)
                .hasMessageContaining("earlier-run");
    }

    @Test
    void everyOptionIsHeldAgainstItsField() {
        var held = options()
                .map(option ->
                        ((String) option.get()[0]).replaceFirst("=.*", "").replaceFirst("^--no-", "--"))
                .collect(Collectors.toCollection(TreeSet::new));
        held.addAll(BESIDE);
        // That it must be a run that is there is held where runs are made for a test.
        held.add("--resume");
        // Each needs another option, and has a test of its own.
        held.addAll(
                List.of("--trial-budget", "--against-image", "--try-fix", "--values", "--against-values", "--upgrade"));
        assertThat(new CommandLine(new RunCommand(CliContext.ofProcess()))
                        .getCommandSpec()
                        .options())
                .extracting(OptionSpec::longestName)
                .containsExactlyInAnyOrderElementsOf(held);
    }

    @Test
    void theUpgradeCanBeLimitedOnlyWithAReference() {
        assertThat(request("--against=main").trials().against().orElseThrow().upgrade())
                .isEqualTo(UpgradeMode.ROLL_BACK);
        assertThat(request("--against=main", "--upgrade=forward-only")
                        .trials()
                        .against()
                        .orElseThrow()
                        .upgrade())
                .isEqualTo(UpgradeMode.FORWARD_ONLY);
        assertThatThrownBy(() -> request("--against=main", "--upgrade=of")).hasMessageContaining("invalid value 'of'");
        assertThatThrownBy(() -> request("--upgrade=off")).hasMessage("--upgrade needs --against");
        assertThatThrownBy(() -> request("--stack=examples/website/stack.yaml", "upgrade-from-reference"))
                .hasMessageContaining("needs a version to upgrade from");
    }

    @Test
    void eachReleaseHasItsOwnValues() {
        var run = request("--chart=stack", "--values=pom.xml,mvnw", "--against=main", "--against-values=chaos");
        assertThat(run.stack().flavours().chart().orElseThrow().values())
                .containsExactly(Path.of("pom.xml"), Path.of("mvnw"));
        assertThat(run.trials().against().orElseThrow().values()).containsExactly(Path.of("chaos"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"--chart=stack", "--rate=25%"})
    void optionsOfTheBuiltInStackAreRefusedForACustomOne(String option) {
        assertThatThrownBy(() -> request(option, "--stack=examples/website/stack.yaml"))
                .hasMessageContaining("cannot be used with --stack");
    }

    @Test
    void aFixIsTriedOnlyOnRequest() {
        var stack = "--stack=examples/website/stack.yaml";
        assertThat(request(stack, "--try-fix").trials().tryFix()).isTrue();
        assertThat(request(stack).trials().tryFix()).isFalse();
    }

    @Test
    void autoTrialsHaveABudgetAndKnowTheGate() {
        var trials = request(
                        "--trials=auto",
                        "--trial-budget=10m",
                        "--gate",
                        "--baseline=src/test/stored/9f2acc17/baseline.json",
                        "--max-slowdown=50")
                .trials();
        assertThat(trials.budget()).contains(Duration.ofMinutes(10));
        assertThat(trials.gate().orElseThrow().tolerance().maxSlowdown()).hasValue(0.5);
        assertThat(request("--trials=auto").trials().gate()).isEmpty();
        assertThatThrownBy(() -> request("--gate", "--max-slowdown=0.3")).hasMessageContaining("not a percentage");
    }

    @Test
    void theGateChoosesItsTrialsUnlessTheyAreGiven() {
        assertThat(request().trials().budget()).isEmpty();
        assertThat(request("--gate").trials().budget()).isPresent();
        assertThat(request("--gate", "--trials=1").trials().budget()).isEmpty();
    }

    @Test
    void anOptionOfTheGateImpliesItAndDemandsTheBaseline() {
        assertThat(request("--gate").trials().gate().orElseThrow().requested()).isFalse();
        assertThat(request("--baseline="
                                + Path.of(System.getProperty("chaos.home"), "src/test/stored/9f2acc17/baseline.json"))
                        .trials()
                        .gate()
                        .orElseThrow()
                        .requested())
                .isTrue();
        assertThatThrownBy(() -> request("--margin=20")).hasMessageContaining("there is no baseline");
        assertThatThrownBy(() -> request("--baseline=none.json")).hasMessageContaining("there is no baseline");
        assertThat(request("--no-baseline").trials().gate().orElseThrow().baseline())
                .isEmpty();
        assertThatThrownBy(() -> request("--no-baseline", "--margin=5")).hasMessageContaining("cannot be combined");
        assertThatThrownBy(() -> request("--margin=101")).hasMessageContaining("not a percentage");
    }

    @Test
    void aProvenFailureOfTheRunOrTheGateOutranksALackOfEvidence() {
        assertThat(List.of(RunCommand.worst(3, 1), RunCommand.worst(1, 3), RunCommand.worst(0, 1)))
                .containsOnly(1);
        assertThat(List.of(RunCommand.worst(3, 0), RunCommand.worst(0, 3))).containsOnly(3);
        assertThat(RunCommand.worst(0, 0)).isZero();
    }

    @Test
    void theNamesBesideFaultsAreKindsOfFault() {
        assertThat(request("--faults", "freeze-pod", "freeze-zone").faults())
                .containsExactly("freeze-pod", "freeze-zone");
    }

    @Test
    void aClusterThatIsNotOursIsOnlyLookedAtWithoutAYes(@TempDir Path folder) throws IOException {
        var file = Files.writeString(
                folder.resolve("stack.yaml"),
                "{stack: shop, clients: {web: {tcp: 'web:80'}}, promises: {served again within: 30s, redundant again"
                        + " within: 3m}}");
        var asked = request("--context=arn:aws:eks:staging", "--stack=" + file, "kill-leader");
        assertThat(asked.trials().dryRun()).isTrue();
        assertThat(asked.testbed().provider()).isEqualTo("existing");
        assertThat(asked.testbed().topology().name()).isEqualTo("arn:aws:eks:staging");
        assertThat(asked.testbed().name()).matches("on-arn-aws-eks-staging-[0-9a-f]{8}");
        assertThat(asked.stack().own().orElseThrow().existingCluster())
                .contains(new CustomRequest.ClusterRequest("arn:aws:eks:staging", ""));
        assertThatThrownBy(() -> request("--context=staging", "--yes", "--stack=" + file))
                .hasMessageStartingWith("the image of the client pods is not specified");
        assertThat(request("--context=staging", "--yes", "--probe-image=p:1", "--stack=" + file)
                        .trials()
                        .dryRun())
                .isFalse();
        assertThat(request("--context=staging", "--yes", "--probe-image=p:1", "--dry-run", "--stack=" + file)
                        .trials()
                        .dryRun())
                .isTrue();
        assertThatThrownBy(() -> request("--context=staging")).hasMessage("no stack file was specified");
        assertThatThrownBy(() -> request("--context=staging", "--stack=examples/website/stack.yaml"))
                .hasMessageEndingWith("the harness does not deploy to an existing cluster");
    }

    @Test
    void howLongScenariosUsuallyTakeIsPlanned() {
        var command = new RunCommand(CliContext.ofProcess());
        new CommandLine(command).parseArgs();
        assertThat(command.request(Catalogue.onClassPath().chosen(List.of("DegradedNetwork")))
                        .planned())
                .hasSize(5)
                .containsOnly(Duration.ofSeconds(95));
    }

    @Test
    void eachVersionHasItsOwnImages() {
        var request = request(
                "--stack=examples/website/stack.yaml",
                "--against=main",
                "--image=nginx=web:2",
                "--against-image=nginx=web:1");
        assertThat(request.stack().flavours().images()).isEqualTo(Map.of("nginx", "web:2"));
        assertThat(request.trials().against().orElseThrow().images()).isEqualTo(Map.of("nginx", "web:1"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"--trials=1", "--baseline=src/test/stored/9f2acc17/baseline.json"})
    void anOptionThatContradictsAReferenceIsRefused(String option) {
        assertThatThrownBy(() -> request("--against=main", option))
                .isInstanceOf(Problem.class)
                .hasMessageContaining("against");
    }
}
