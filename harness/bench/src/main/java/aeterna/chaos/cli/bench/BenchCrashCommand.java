package aeterna.chaos.cli.bench;

import aeterna.chaos.bench.OtherProcess;
import aeterna.chaos.bench.crash.CrashBench;
import aeterna.chaos.bench.crash.CrashTarget;
import aeterna.chaos.bench.crash.CrashTrial;
import aeterna.chaos.cli.Main;
import aeterna.chaos.cli.help.Example;
import aeterna.chaos.cli.options.TestbedOptions;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.state.NodeStatus;
import aeterna.chaos.fault.catalog.FaultCatalog;
import aeterna.chaos.journal.ResidueAudit;
import aeterna.chaos.journal.Watcher;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.SteadyCheck;
import aeterna.chaos.process.Invocation;
import aeterna.chaos.time.Timekeeper;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Measures what faults leave on the testbed when their process is killed. */
@Command(
        name = "crash",
        description = "Measure what a fault leaves behind when the harness is killed with SIGKILL.",
        footer = {
            "",
            "Kills the JVM, the launcher's process group or Maven in turn, at random times, for every fault. Needs a running testbed"
                    + " with the stack (./chaos up), or --bare. A trial takes about a minute."
                    + " Target: nothing remains after 30 s in any trial."
                    + " Raw results go to reports/bench/.",
            "Exit code: 0 the target was met, 1 it was missed, 2 usage or environment error."
        })
@Example(does = "Kill the harness during two kinds of fault", with = "--trials 4 --fault stall-disk,power-cut")
final class BenchCrashCommand extends Benchmark {
    @Mixin
    private TestbedOptions options;

    @Option(
            names = "--trials",
            paramLabel = "N",
            defaultValue = "40",
            description = "The number of processes to kill (default: ${DEFAULT-VALUE}).")
    private int trials;

    @Option(
            names = "--seed",
            paramLabel = "N",
            defaultValue = "1",
            description = "The seed for faults and kill times (default: ${DEFAULT-VALUE}).")
    private long seed;

    @Option(names = "--fault", paramLabel = "NAME", split = ",", description = "The faults to inject (default: all).")
    private List<String> faults = List.of();

    @Option(
            names = "--way",
            paramLabel = "WAY",
            split = ",",
            description = "What to kill: ${COMPLETION-CANDIDATES} (default: each in turn).")
    private List<CrashTarget> ways = List.of(CrashTarget.values());

    @Option(names = "--bare", description = "Use a testbed without the stack, and only the faults that need no stack.")
    private boolean bare;

    @Option(names = "--resume", description = "Resume the latest interrupted measurement.")
    private boolean resume;

    @Override
    public Integer call() throws InterruptedException {
        if (trials < 1) {
            throw new Problem("--trials is " + trials, "Kill at least one process.");
        }
        var harness = options.harness(cliContext());
        if (ways.contains(CrashTarget.MAVEN)) {
            compileTests();
        }
        var time = Timekeeper.system();
        var subject = CrashSubjectCommand.subject(cliContext(), options.name());
        var all = bare ? subject.faultsThatAim() : subject.faults();
        var chosen = faults.stream().map(FaultCatalog::currentName).toList();
        chosen.stream().filter(name -> !all.contains(name)).findFirst().ifPresent(unknown -> {
            throw new Problem("unknown fault '" + unknown + "'", "Choose from " + String.join(", ", all) + ".");
        });
        try (Testbed testbed = options.testbed(harness.provider(cliContext().progress()))) {
            var stack = BenchStack.on(testbed, cliContext().home(), time);
            var setup = new CrashBench.Setup(
                    testbed.name(),
                    harness.journal(time, Watcher.none()),
                    new ResidueAudit(testbed),
                    bare ? nodesReady(testbed) : stack.everythingReady(),
                    trial -> invocation(trial).command(),
                    seed);
            var met = new CrashBench(setup, programs(), time, out())
                    .run(trials, chosen.isEmpty() ? all : chosen, ways, results(), resume);
            return exitCode(met);
        }
    }

    private static SteadyCheck nodesReady(Testbed testbed) {
        return SteadyCheck.named("all nodes are Ready", () -> {
            var away = testbed.cluster().nodes().stream()
                    .filter(node -> !node.ready())
                    .map(NodeStatus::name)
                    .toList();
            return new SteadyCheck.Look(away.isEmpty(), away.isEmpty() ? "" : away + " not Ready");
        });
    }

    private Invocation invocation(CrashTrial trial) {
        var arguments = List.of(
                "crash-subject",
                "--name=" + options.name(),
                "--fault=" + trial.fault(),
                "--seed=" + (seed + trial.number()));
        return switch (trial.way()) {
            case JVM ->
                OtherProcess.java(ManagementFactory.getRuntimeMXBean().getInputArguments(), Main.class, arguments);
            case LAUNCHER -> Invocation.of(cliContext().launcher().toString()).and(arguments);
            case MAVEN ->
                maven().and(List.of(
                        "-Dit.test=CrashSubjectTestbed",
                        "-Dchaos.testbed=" + options.name(),
                        "-Dchaos.crash.fault=" + trial.fault(),
                        "-Dchaos.crash.seed=" + (seed + trial.number()),
                        // Maven resolves the modules only after their compile phases.
                        "test-compile",
                        "failsafe:integration-test@testbed"));
        };
    }

    private Invocation maven() {
        return Invocation.of(
                "mvn",
                "-q",
                "-B",
                "-f",
                cliContext().home().resolve("pom.xml").toString(),
                "-Ptestbed",
                "--projects",
                ":aeterna-chaos-e2e",
                "--also-make");
    }

    private void compileTests() {
        try (var step = cliContext().progress().begin("compiling the tests", Duration.ofSeconds(30))) {
            var compiled = programs().capture(maven().and(List.of("test-compile")));
            if (!compiled.ok()) {
                step.failed("see below");
                throw new Problem(
                        "the tests do not compile: " + compiled.out() + compiled.err(),
                        "Fix the tests, or skip Maven with --way=jvm,launcher.");
            }
        }
    }
}
