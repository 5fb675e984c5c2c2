package aeterna.chaos.bench;

import aeterna.chaos.check.Promises;
import aeterna.chaos.consistency.RegisterSearch;
import aeterna.chaos.consistency.RegisterSearch.Linearizability;
import aeterna.chaos.consistency.StepBudget;
import aeterna.chaos.model.BlastRadius;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Injected;
import aeterna.chaos.model.KeyOp;
import aeterna.chaos.model.KeyOp.KeyFunction;
import aeterna.chaos.model.KeyOp.KeyOutcome;
import aeterna.chaos.model.KeyOp.KeyWorkload;
import aeterna.chaos.model.Phase;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.model.Words;
import aeterna.chaos.process.Invocation;
import aeterna.chaos.process.Programs;
import aeterna.chaos.time.SimulatedTime;
import aeterna.chaos.time.Timekeeper;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.json.JsonMapper;

/** Compares the register search with Porcupine, and measures the check of stale reads. */
public record ConsistencyBench(Programs programs, Timekeeper time, PrintStream out) {
    private static final int OPERATIONS = 1_000_000;
    private static final Duration TARGET = Duration.ofSeconds(5);
    private static final long MILLI = 1_000_000;
    private static final Map<Linearizability, String> PORCUPINE =
            Map.of(Linearizability.LEGAL, "Ok", Linearizability.ILLEGAL, "Illegal");

    /**
     * Runs both measurements, and tells whether all targets are met.
     *
     * @param driver the directory of the Go program that calls Porcupine
     */
    public boolean run(Path driver, int histories, long seed, Path results) throws IOException {
        if (Files.notExists(driver.resolve("go.mod")) || programs.find("go").isEmpty()) {
            throw new Problem(
                    "the comparison with Porcupine needs Go and the directory " + driver,
                    "Run it in a checkout of the project, with go on the PATH.");
        }
        var raw = RawResults.create(results, "consistency", time.wallTime());
        var registers = registers(driver, histories, seed, raw);
        var reads = staleReads(raw);
        out.println("raw results: " + raw.file());
        return registers && reads;
    }

    private static List<KeyOp> history(long seed) {
        return RegisterHistories.generate(seed, 200, 8, 5);
    }

    private boolean registers(Path driver, int histories, long seed, RawResults raw) throws IOException {
        var theirs = porcupine(driver, histories, seed);
        var agreed = 0;
        var illegal = 0;
        var faster = 0;
        var ourNanos = 0L;
        var theirNanos = 0L;
        for (var index = 0; index < histories; index++) {
            var history = history(seed + index);
            var start = time.nanos();
            var answer = new RegisterSearch(history, new StepBudget(RegisterSearch.MAX_STEPS), RegisterSearch.MAX_BYTES)
                    .run();
            var took = time.nanos() - start;
            var other = theirs.get(index).split(" ", 2);
            ourNanos += took;
            theirNanos += Long.parseLong(other[1]);
            faster += took <= Long.parseLong(other[1]) ? 1 : 0;
            illegal += answer == Linearizability.ILLEGAL ? 1 : 0;
            if (other[0].equals(PORCUPINE.get(answer))) {
                agreed++;
            } else {
                out.println("DIFFERENT  seed " + (seed + index) + ": " + answer + ", Porcupine " + other[0]);
            }
        }
        raw.add(Map.of(
                "seed",
                seed,
                "histories",
                histories,
                "agreed",
                agreed,
                "illegal",
                illegal,
                "ns",
                ourNanos,
                "porcupine_ns",
                theirNanos));
        out.println("registers: " + agreed + " of " + histories + " verdicts agree with Porcupine; " + illegal
                + " histories are illegal");
        out.printf(
                "check time: %s, Porcupine %s; %.1f times as fast (target: 1), and faster on %d histories%n",
                Words.of(Duration.ofNanos(ourNanos)),
                Words.of(Duration.ofNanos(theirNanos)),
                (double) theirNanos / ourNanos,
                faster);
        return agreed == histories && ourNanos <= theirNanos;
    }

    /** One line for each history: the verdict and the nanoseconds. */
    private List<String> porcupine(Path driver, int histories, long seed) throws IOException {
        var file = Files.createTempFile("registers", ".jsonl");
        try {
            try (var writer = Files.newBufferedWriter(file)) {
                for (var index = 0; index < histories; index++) {
                    writer.write(JsonMapper.shared().writeValueAsString(history(seed + index)) + "\n");
                }
            }
            var output = programs.capture(Invocation.of("go", "run", "-trimpath", ".", file.toString())
                    .in(driver)
                    .with("CGO_ENABLED", "0")
                    .atMost(Duration.ofHours(1)));
            var lines = output.out().lines().toList();
            if (!output.ok() || lines.size() != histories) {
                throw new Problem(
                        "Porcupine did not check every history: " + output.err().strip(),
                        "Check that Go can download modules.");
            }
            return lines;
        } finally {
            Files.delete(file);
        }
    }

    /** Judges a writer and three readers. One reads from a replica that is 100 writes behind, so nearly all of its reads are stale. */
    private boolean staleReads(RawResults raw) {
        var rounds = OPERATIONS / 4;
        var entries = new ArrayList<Entry>(List.of(
                Trials.began(new SimulatedTime(), "stale reads"),
                new Entry.InjectionDone(rounds / 2 * MILLI),
                new Entry.Injecting(rounds / 2 * MILLI, new Injected(BlastRadius.none(), List.of()))));
        for (var round = 1; round <= rounds; round++) {
            var at = round * MILLI;
            entries.add(op(0, KeyFunction.WRITE, round, at));
            for (var reader = 1; reader <= 3; reader++) {
                entries.add(
                        op(reader, KeyFunction.READ, reader == 3 ? Math.max(0, round - 100) : round, at + MILLI / 2));
            }
        }
        entries.add(new Entry.PhaseBegan((rounds + 1) * MILLI, Phase.READ_BACK));
        var history = new History(entries);
        var start = time.nanos();
        var finding = Promises.staleReadsAtMost("", Duration.ofSeconds(1)).judge(history);
        var took = Duration.ofNanos(time.nanos() - start);
        raw.add(Map.of("operations", OPERATIONS, "ns", took.toNanos(), "verdict", finding.verdict()));
        out.println("stale reads: " + OPERATIONS + " operations in " + Words.of(took) + " (target: " + Words.of(TARGET)
                + "); " + finding.verdict() + ", " + finding.because());
        return took.compareTo(TARGET) < 0
                && finding.verdict() == Verdict.HELD
                && finding.measured().orElseThrow().toMillis() == 99;
    }

    private static KeyOp op(int process, KeyFunction function, long value, long sent) {
        return new KeyOp(
                "db",
                KeyWorkload.SEQUENCE,
                process,
                "k",
                function,
                0,
                value,
                sent,
                sent + MILLI / 4,
                KeyOutcome.OK,
                "db-" + process);
    }
}
