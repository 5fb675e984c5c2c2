package aeterna.chaos.bench;

import static aeterna.chaos.model.IsolationLevel.READ_COMMITTED;
import static aeterna.chaos.model.IsolationLevel.SERIALIZABLE;
import static aeterna.chaos.model.IsolationLevel.SNAPSHOT_ISOLATION;

import aeterna.chaos.check.Promises;
import aeterna.chaos.consistency.transaction.ListAppendCheck;
import aeterna.chaos.model.History;
import aeterna.chaos.model.IsolationLevel;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Promise;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.Transaction;
import aeterna.chaos.model.Transaction.TransactionWorkload;
import aeterna.chaos.model.Words;
import aeterna.chaos.process.Programs;
import aeterna.chaos.time.Timekeeper;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Measures the time and memory for judging large histories of transactions, each in a process of its own. */
public record TransactionBench(Programs programs, Timekeeper time, PrintStream out) {
    private static final int COMMITS = 100_000;
    private static final Duration TIME_TARGET = Duration.ofSeconds(30);
    private static final long MEGABYTES_TARGET = 1000;

    private record BenchHistory(String name, Supplier<History> history, Promise promise, Reason expected) {}

    private static List<BenchHistory> histories() {
        return List.of(
                appends("serializable", SERIALIZABLE, SERIALIZABLE, COMMITS, Reason.NONE),
                appends("frequent write skew, allowed", SNAPSHOT_ISOLATION, SNAPSHOT_ISOLATION, COMMITS, Reason.NONE),
                appends(
                        "frequent write skew, forbidden",
                        SNAPSHOT_ISOLATION,
                        SERIALIZABLE,
                        COMMITS,
                        Reason.NOT_ISOLATED),
                appends("frequent read skew, forbidden", READ_COMMITTED, SERIALIZABLE, COMMITS, Reason.NOT_ISOLATED),
                new BenchHistory(
                        "one cycle through all",
                        () -> TransactionHistories.ring(COMMITS),
                        Promises.isolation("db", SERIALIZABLE),
                        Reason.NOT_ISOLATED),
                new BenchHistory(
                        "transfers",
                        () -> TransactionHistories.generated(
                                TransactionWorkload.TRANSFERS, SNAPSHOT_ISOLATION, COMMITS),
                        Promises.transfersKeepTotal("db"),
                        Reason.NONE),
                appends(
                        "read skew, just below the limit",
                        READ_COMMITTED,
                        SERIALIZABLE,
                        ListAppendCheck.MAX_TRANSACTIONS - 2000,
                        Reason.NOT_ISOLATED),
                appends(
                        "past the limit",
                        SERIALIZABLE,
                        SERIALIZABLE,
                        ListAppendCheck.MAX_TRANSACTIONS,
                        Reason.SEARCH_LIMIT));
    }

    private static BenchHistory appends(
            String name, IsolationLevel provided, IsolationLevel promised, int commits, Reason expected) {
        return new BenchHistory(
                name,
                () -> TransactionHistories.generated(TransactionWorkload.LIST_APPEND, provided, commits),
                Promises.isolation("db", promised),
                expected);
    }

    /** Whether every history got its verdict within the targets. */
    public boolean run(Path results) {
        var raw = RawResults.create(results, "transactions", time.wallTime());
        out.println("targets: " + Words.of(TIME_TARGET) + " to judge, and " + MEGABYTES_TARGET
                + " MB resident with the history");
        var met = true;
        for (var each : histories()) {
            met &= measure(each, raw);
        }
        return met;
    }

    private boolean measure(BenchHistory each, RawResults raw) {
        var memory = new PeakMemory(time);
        var options = List.of("-Xmx800m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1");
        var judge = OtherProcess.java(options, TransactionBench.class, List.of(each.name()));
        var output = memory.during(() -> programs.capture(judge.atMost(Duration.ofMinutes(10))));
        if (!output.ok()) {
            out.println(each.name() + ": MISSED: " + output.err().strip());
            return false;
        }
        var lines = output.out().lines().toList();
        var took = Duration.parse(lines.get(0));
        var megabytes = memory.megabytes()
                .orElseThrow(() -> new Problem("the resident memory cannot be read", "Run this benchmark on Linux."));
        var met = took.compareTo(TIME_TARGET) < 0
                && megabytes < MEGABYTES_TARGET
                && lines.get(1).equals(each.expected().code());
        raw.add(Map.of("history", each.name(), "ns", took.toNanos(), "megabytes", megabytes, "reason", lines.get(1)));
        out.println(each.name() + ": " + (met ? "" : "MISSED: ") + Words.of(took) + ", " + megabytes + " MB, "
                + lines.get(2));
        return met;
    }

    /** Judges the history of that name, and prints a line each for the time, the reason code and the result. */
    public static void main(String[] arguments) {
        OtherProcess.endWithItsParent();
        var chosen = histories().stream()
                .filter(each -> each.name().equals(arguments[0]))
                .findFirst()
                .orElseThrow();
        var history = chosen.history().get();
        var clock = Timekeeper.system();
        var start = clock.nanos();
        var finding = chosen.promise().judge(history);
        System.out.println(clock.since(start) + "\n" + finding.reason().code() + "\n"
                + history.all(Transaction.class).filter(Transaction::ok).count() + " commits, " + finding.verdict()
                + ProcessHandle.current()
                        .info()
                        .totalCpuDuration()
                        .map(cpu -> "; " + Words.of(cpu) + " of CPU time with generating them")
                        .orElse(""));
    }
}
