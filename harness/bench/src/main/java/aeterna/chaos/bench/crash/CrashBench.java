package aeterna.chaos.bench.crash;

import aeterna.chaos.bench.RawResults;
import aeterna.chaos.journal.Journal;
import aeterna.chaos.journal.ResidueAudit;
import aeterna.chaos.model.Phase;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.SteadyCheck;
import aeterna.chaos.model.Words;
import aeterna.chaos.model.testbed.Residue;
import aeterna.chaos.process.Programs;
import aeterna.chaos.time.Timekeeper;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Sends SIGKILL to the harness at random times during each fault, and checks that no residue is left after 30 s. */
public record CrashBench(Setup setup, Programs programs, Timekeeper time, PrintStream out) {
    /** The fault's duration in the process under test. */
    public static final Duration HOLD = Duration.ofSeconds(6);

    /** The output that marks the start of the injection. */
    public static final String INJECTING = "phase: " + Phase.INJECT.label();

    /** Covers Maven, finding the testbed and its stack, and starting the watcher. */
    private static final Duration START = Duration.ofMinutes(3);

    /**
     * The benchmark's inputs.
     *
     * @param steady must pass before each trial
     * @param command the command that injects a trial's fault
     * @param seed the seed for the order of faults and the kill times
     */
    public record Setup(
            String testbed,
            Journal journal,
            ResidueAudit residue,
            SteadyCheck steady,
            Function<CrashTrial, List<String>> command,
            long seed) {}

    /**
     * Carries out the trials.
     *
     * @param faults their names
     * @param ways what to kill, in turn
     * @param folder where the raw results go
     * @param resume go on with the latest measurement of the same seed
     * @return true when nothing was left in any of them
     */
    public boolean run(int trials, List<String> faults, List<CrashTarget> ways, Path folder, boolean resume)
            throws InterruptedException {
        var raw = resume
                ? RawResults.resume(folder, "crash", time.wallTime())
                : RawResults.create(folder, "crash", time.wallTime());
        var done = raw.rounds().stream()
                .filter(row -> row.get("seed") instanceof Number seed && seed.longValue() == setup.seed())
                .toList();
        var missed =
                done.stream().filter(row -> !Boolean.TRUE.equals(row.get("ok"))).count();
        var slowest = done.stream()
                .mapToLong(row -> row.get("clean_ms") instanceof Number millis ? millis.longValue() : 0)
                .max()
                .orElse(0);
        for (var trial : CrashTrial.plan(trials, faults, ways, setup.seed())) {
            if (trial.number() <= done.size()) {
                continue;
            }
            requireClean();
            var row = row(trial);
            raw.add(row);
            missed += Boolean.TRUE.equals(row.get("ok")) ? 0 : 1;
            slowest = Math.max(slowest, (Long) row.get("clean_ms"));
            out.println("trial " + trial.number() + " of " + trials + ": " + row);
        }
        out.printf(
                "%d of %d left no residue after %s; the slowest took %.1f s%n",
                trials - missed, trials, Words.of(Cleanup.LIMIT), slowest / 1e3);
        out.println("raw results: " + raw.file());
        return missed == 0;
    }

    /** Each trial needs a healthy stack without residue. */
    private void requireClean() {
        var ready = time.eventually(
                Cleanup.TIMEOUT,
                () -> setup.steady().look().steady()
                        && setup.journal().open(setup.testbed()).isEmpty()
                        && setup.residue().look().isEmpty());
        if (!ready) {
            throw new Problem(
                    "the testbed is not healthy before the next trial: "
                            + setup.steady().look().seen() + " "
                            + setup.residue().look(),
                    "Run `./chaos heal` and `./chaos up`, then continue with --resume.");
        }
    }

    private Map<String, Object> row(CrashTrial trial) throws InterruptedException {
        var row = new LinkedHashMap<String, Object>();
        row.put("trial", trial.number());
        row.put("seed", setup.seed());
        row.put("fault", trial.fault());
        row.put("way", trial.way().toString());
        row.put("delay_ms", trial.delay().toMillis());
        var subject = CrashedProcess.start(programs, setup.command().apply(trial));
        if (!subject.says(INJECTING, START)) {
            subject.kill(true);
            throw new Problem(
                    "the process that injects the fault (" + trial.fault() + ", " + trial.way()
                            + ") ended too early. Its output:" + subject.end(),
                    "Fix the cause, then continue with --resume.");
        }
        time.pause(trial.delay());
        row.put("ended_before", !subject.alive());
        var killed = time.nanos();
        subject.kill(trial.way() == CrashTarget.LAUNCHER);
        row.put("announced", !setup.journal().open(setup.testbed()).isEmpty());
        row.put(
                "phase",
                subject.said().stream()
                        .filter(line -> line.contains("phase: "))
                        .reduce((one, next) -> next)
                        .orElse(""));
        var cleanup = Cleanup.observe(this::left, time, killed);
        row.put("seen", cleanup.seen());
        row.put("clean_ms", cleanup.took().toMillis());
        row.put("left", cleanup.left());
        row.put("late", cleanup.late());
        row.put("ok", cleanup.metTarget());
        return row;
    }

    private List<String> left() {
        try {
            var announced = setup.journal().open(setup.testbed()).stream()
                    .map(open -> "announced: " + open.fault())
                    .toList();
            // Inspecting the nodes takes a second, so skip it while the journal has open faults.
            return announced.isEmpty()
                    ? setup.residue().look().stream().map(Residue::toString).toList()
                    : announced;
        } catch (RuntimeException unseen) {
            return List.of("could not be checked: " + unseen.getMessage());
        }
    }
}
