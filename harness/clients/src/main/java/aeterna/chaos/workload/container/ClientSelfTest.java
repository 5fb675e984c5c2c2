package aeterna.chaos.workload.container;

import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Words;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.workload.LedgerKeys;
import aeterna.chaos.workload.LedgerReader;
import aeterna.chaos.workload.process.ClientProcess;
import aeterna.chaos.workload.process.OperationLine;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Shows before the fault that a container client works, and that its {@code find} tells written keys from others. */
record ClientSelfTest(String name, Timekeeper time) {
    private static final Duration POLL = Duration.ofMillis(10);
    private static final Duration RETRY = Duration.ofMillis(500);
    private static final int BURST = 8;
    private static final String PROTOCOL = "See docs/reference/container-protocol.md.";

    /** Returns the key of the first operation that succeeded. */
    String operate(ClientProcess process, String verb) throws InterruptedException {
        var keys = LedgerKeys.of(name + " self-test", time.wallTime());
        var number = new long[1];
        var line = repeat(LedgerReader.LAG, () -> process.ask(verb, keys.key(number[0]++)), process, OperationLine::ok);
        if (!line.ok()) {
            throw problem("cannot " + verb + ": " + line.error(), "Check its command and its Service.");
        }
        return line.key();
    }

    /** @param written a key that another instance has written */
    void find(ClientProcess process, String written) throws InterruptedException {
        var line = repeat(
                LedgerReader.LONGEST_LAG,
                () -> process.ask(ClientProcess.FIND, written),
                process,
                result -> result.ok() && result.copies().orElseThrow() > 0);
        if (copies(line) == 0) {
            throw problem(
                    "does not find the key " + written + " within " + Words.of(LedgerReader.LONGEST_LAG)
                            + " of writing it",
                    "'find' must look the key up in the service. If it needs an id, 'write' can return that as 'saved'. "
                            + PROTOCOL);
        }
        var prefix = written.substring(0, written.length() - 1);
        for (var other : List.of(prefix + "z", prefix)) {
            var absent =
                    repeat(LedgerReader.LAG, () -> process.ask(ClientProcess.FIND, other), process, OperationLine::ok);
            if (copies(absent) > 0) {
                throw problem(
                        "finds the key " + other + ", which was never written",
                        "'find' must count only exact matches. " + PROTOCOL);
            }
        }
    }

    /** The request interval at which {@code find} keeps the client half busy; empty if it never meets the latency limit. */
    Optional<Duration> findInterval(ClientProcess process, Duration latencyLimit) throws InterruptedException {
        var keys = LedgerKeys.of(name + " find rate", time.wallTime());
        var began = time.nanos();
        var burst = IntStream.range(0, BURST)
                .mapToObj(number -> process.ask(ClientProcess.FIND, keys.key(number)))
                .toList();
        var times = new ArrayList<Duration>();
        for (var request : burst) {
            times.add(await(request, process).took());
        }
        Collections.sort(times);
        var median = times.get(BURST / 2);
        // The median ignores a stray timeout, and the elapsed time credits a client that handles requests concurrently.
        var each = Collections.min(List.of(median, time.since(began).dividedBy(BURST)));
        return median.compareTo(latencyLimit) > 0 ? Optional.empty() : Optional.of(each.multipliedBy(2));
    }

    private int copies(OperationLine line) {
        if (!line.ok()) {
            throw problem("cannot find keys: " + line.error(), PROTOCOL);
        }
        return line.copies().orElseThrow();
    }

    private OperationLine repeat(
            Duration limit,
            Supplier<CompletableFuture<OperationLine>> request,
            ClientProcess process,
            Predicate<OperationLine> enough)
            throws InterruptedException {
        // The limit counts from the first answer, because the client may be slow to start.
        var first = await(request.get(), process);
        return enough.test(first) ? first : time.until(limit, RETRY, () -> await(request.get(), process), enough);
    }

    /** The process ends every request, at the latest when it has been silent for too long. */
    private OperationLine await(CompletableFuture<OperationLine> result, ClientProcess process)
            throws InterruptedException {
        while (!result.isDone()) {
            time.pause(POLL);
        }
        if (result.isCompletedExceptionally()) {
            throw problem(process.failure().orElseThrow(), PROTOCOL);
        }
        return result.join();
    }

    private Problem problem(String what, String remedy) {
        return new Problem("the container client '" + name + "' " + what, remedy);
    }
}
