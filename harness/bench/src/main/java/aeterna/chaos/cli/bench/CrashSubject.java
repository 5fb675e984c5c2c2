package aeterna.chaos.cli.bench;

import aeterna.chaos.aeterna.plan.AeternaFaults;
import aeterna.chaos.bench.crash.CrashBench;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.fault.Fault;
import aeterna.chaos.fault.HeldFault;
import aeterna.chaos.fault.OneShotFault;
import aeterna.chaos.fault.catalog.FaultCatalog;
import aeterna.chaos.format.Nearest;
import aeterna.chaos.history.HistoryFile;
import aeterna.chaos.model.BlastRadius;
import aeterna.chaos.model.Client;
import aeterna.chaos.model.Expectation;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.JudgeSettings;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Progress;
import aeterna.chaos.model.Promise;
import aeterna.chaos.model.Setting;
import aeterna.chaos.model.SteadyCheck;
import aeterna.chaos.model.Trial;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.process.Programs;
import aeterna.chaos.run.AttemptContext;
import aeterna.chaos.run.AttemptRunner;
import aeterna.chaos.run.Experiment;
import aeterna.chaos.session.Harness;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.workload.Connector;
import aeterna.chaos.workload.OpenLoop;
import aeterna.chaos.workload.Reader;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;

/**
 * Injects a fault on the running testbed so that the benchmark can kill this process meanwhile. It uses the real runner, journal and
 * watcher, with an idle client and no promise.
 *
 * @param home the project's directory
 * @param testbed must be there, with the stack on it
 * @param out where it says how far it is
 */
public record CrashSubject(
        Path home, String testbed, Programs programs, Map<String, String> environment, PrintStream out) {

    /** The names of the faults that the testbed can do, as {@link #run} takes them. */
    public List<String> faults() {
        try (var found = find(harness())) {
            return List.copyOf(faults(found, Timekeeper.system()).keySet());
        }
    }

    /** Those of them that find a target now: on a testbed without the stack, those on zones and on the network. */
    public List<String> faultsThatAim() {
        try (var found = find(harness())) {
            return faults(found, Timekeeper.system()).entrySet().stream()
                    .filter(fault -> aims(fault.getValue(), found))
                    .map(Map.Entry::getKey)
                    .toList();
        }
    }

    private static boolean aims(Fault fault, Testbed found) {
        try {
            return !fault.prepare(found, new Random(1)).planned().hit().equals(BlastRadius.none());
        } catch (Problem noTarget) {
            return false;
        }
    }

    private Map<String, Fault> faults(Testbed found, Timekeeper time) {
        var stack = BenchStack.on(found, home, time);

        var faults = new LinkedHashMap<String, Fault>();
        for (var kind : FaultCatalog.standard()) {
            var fault = AeternaFaults.fault(kind.name(), stack);
            if (found.capabilities().containsAll(fault.requires())) {
                faults.put(kind.name(), fault);
            }
        }
        return faults;
    }

    /** Breaks something, keeps it broken for {@link CrashBench#HOLD}, heals it. */
    public void run(String fault, long seed) {
        var time = Timekeeper.system();
        var harness = harness();
        var provider = harness.provider(Progress.none());
        try (var kept = provider.reserve(testbed);
                var found = find(harness);
                var watcher = harness.watcher(time)) {
            watcher.start();
            var faults = faults(found, time);
            var chosen = faults.get(FaultCatalog.currentName(fault));
            if (chosen == null) {
                throw new Problem("unknown fault '" + fault + "'", Nearest.remedy(fault, List.copyOf(faults.keySet())));
            }
            var experiment = Experiment.that("a crash leaves nothing")
                    .steadyWhen(SteadyCheck.named("no steady state is required", () -> new SteadyCheck.Look(true, "")))
                    .under(idleClient())
                    .promise(emptyPromise())
                    .linger(Duration.ZERO)
                    .judgedBy(JudgeSettings.DEFAULT.withBaseline(Duration.ZERO))
                    .warmUp(1);
            experiment = chosen instanceof HeldFault held
                    ? experiment.inject(held.holdFor(CrashBench.HOLD))
                    : experiment.inject((OneShotFault) chosen);
            // Its start is not measured: in a run it is long over when the fault comes.
            watcher.requireWatching();
            var folder = temporary();
            try (var histories = HistoryFile.open(folder.resolve("history.jsonl"))) {
                var setting = new Setting(
                        "crash",
                        "crash",
                        Trial.ONLY,
                        seed,
                        found.provider(),
                        found.topology().name(),
                        "",
                        new TreeMap<>(),
                        Expectation.held(),
                        List.of());
                var result = new AttemptRunner(found, time, harness.journal(time, watcher), histories, phases())
                        .run(experiment, new AttemptContext(setting, List.of(), List.of(), folder));
                out.println("ended: " + result.verdict() + ": " + result.because());
            }
        }
    }

    private Harness harness() {
        return new Harness(home, testbed, programs, environment);
    }

    private Testbed find(Harness harness) {
        return harness.provider(Progress.none())
                .find(testbed)
                .orElseThrow(() ->
                        new Problem("the testbed " + testbed + " does not exist", "Create it with `./chaos up`."));
    }

    private static Path temporary() {
        try {
            return Files.createTempDirectory("chaos-crash");
        } catch (IOException unwritable) {
            throw new UncheckedIOException(unwritable);
        }
    }

    private Progress phases() {
        return (what, expected) -> {
            out.println("phase: " + what);
            out.flush();
            return Progress.none().begin(what, expected);
        };
    }

    private static OpenLoop idleClient() {
        var client = new Client(
                "idle", Op.Kind.READ, Op.Connection.REUSED, Duration.ofMillis(500), Duration.ofSeconds(1), 1);
        return new OpenLoop(
                client, () -> (key, deadline) -> Connector.Answer.ok().now(), Reader.none());
    }

    private static Promise emptyPromise() {
        return new Promise() {
            @Override
            public String id() {
                return "nothing";
            }

            @Override
            public Optional<Duration> limit() {
                return Optional.empty();
            }

            @Override
            public Finding judge(History history) {
                return Finding.of(this, Verdict.HELD, "nothing was promised");
            }

            @Override
            public String toString() {
                return "nothing";
            }
        };
    }
}
