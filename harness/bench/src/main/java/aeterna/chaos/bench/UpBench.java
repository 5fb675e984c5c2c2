package aeterna.chaos.bench;

import aeterna.chaos.cluster.Provider;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.TestbedRequest;
import aeterna.chaos.cluster.Usage;
import aeterna.chaos.model.Progress;
import aeterna.chaos.time.Timekeeper;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Measures the time to create, reuse and remove a testbed, optionally with its stack, and its idle resource usage.
 *
 * @param ways what is measured in turn; the first is compared with the others
 * @param metrics starts metrics-server, which both a bare cluster and the whole stack have
 * @param stack deploys the stack and returns when it is steady; empty to measure the cluster alone
 */
public record UpBench(
        Provider provider,
        List<Way> ways,
        BiConsumer<Testbed, Progress> metrics,
        Optional<Consumer<Testbed>> stack,
        Timekeeper clock,
        PrintStream out) {
    /** Controllers settle for some seconds after the last pod is Ready; before that the testbed is not idle. */
    private static final Duration SETTLE = Duration.ofSeconds(30);

    private static final Duration IDLE = Duration.ofSeconds(30);

    /** Maps the suffix of a progress step to the name of its metric. */
    private static final Map<String, String> PHASES = Map.of(
            "starting the control plane",
            "nodes started, API serving (s)",
            "nodes Ready",
            "nodes Ready (s)",
            "metrics-server",
            "add-ons Ready (s)");

    /** The prefix of kind's progress steps. */
    private static final String OF_PROGRAM = "kind: ";

    /**
     * A way to make a testbed.
     *
     * @param findAgain finds the warm testbed as a user would, in a process of its own
     */
    public record Way(TestbedRequest request, Runnable findAgain) {}

    /**
     * Measures; the testbed of the requests' name is removed before each round and stays after the last.
     *
     * @param rounds 1 or more
     * @param folder where the raw results go
     */
    public void run(int rounds, Path folder) {
        var raw = RawResults.create(folder, stack.isPresent() ? "stack" : "up", clock.wallTime());
        var figures = new LinkedHashMap<String, UpFigures>();
        for (int round = 1; round <= rounds; round++) {
            for (var way : ways) {
                var name = way.request().provider();
                var measured = round(way);
                figures.computeIfAbsent(name, any -> new UpFigures()).add(measured);
                var line = new LinkedHashMap<String, Object>(measured);
                line.put("provider", name);
                raw.add(line);
                out.println("round " + round + " of " + rounds + ", " + name + ": " + measured);
            }
        }
        UpFigures.table(figures).forEach(out::println);
        out.println("raw results: " + raw.file());
    }

    private Map<String, Double> round(Way way) {
        var request = way.request();
        Map<String, Double> measured = Collections.synchronizedMap(new LinkedHashMap<>());
        try (var kept = provider.reserve(request.name())) {
            long began = clock.nanos();
            provider.down(request.name());
            if (ways.size() == 1) { // With several providers, the removed testbed was another provider's.
                measured.put("removed (s)", seconds(began));
            }
            long up = clock.nanos();
            try (var testbed = provider.up(request, noting(measured, up))) {
                metrics.accept(testbed, noting(measured, up));
                stack.ifPresent(deploy -> {
                    deploy.accept(testbed);
                    measured.put("stack steady (s)", seconds(up));
                });
            }
        }
        long began = clock.nanos();
        way.findAgain().run();
        measured.put("found again warm (s)", seconds(began));
        try (var testbed = provider.find(request.name()).orElseThrow()) {
            pause(SETTLE);
            Usage before = testbed.machines().usage();
            began = clock.nanos();
            pause(IDLE);
            Usage after = testbed.machines().usage();
            measured.put(
                    "idle (cores)",
                    after.cpu().minus(before.cpu()).toNanos()
                            / (double) clock.since(began).toNanos());
            measured.put("idle (GiB)", after.memoryBytes() / (double) (1L << 30));
        }
        return measured;
    }

    private void pause(Duration pause) {
        clock.eventually(pause, () -> false);
    }

    private double seconds(long began) {
        return clock.since(began).toNanos() / 1e9;
    }

    /** Records when each milestone is reached, and the duration of each kind step. */
    private Progress noting(Map<String, Double> measured, long up) {
        return (what, expected) -> {
            long began = clock.nanos();
            return new Progress.Step() {
                @Override
                public void at(long done, long total, String detail) {
                    // Only the end is of interest.
                }

                @Override
                public void close() {
                    if (what.startsWith(OF_PROGRAM)) {
                        measured.put("  " + what + " (s)", seconds(began));
                    }
                    PHASES.forEach((end, phase) -> {
                        if (what.endsWith(end)) {
                            measured.put(phase, seconds(up));
                        }
                    });
                }

                @Override
                public void failed(String why) {
                    // The exception that follows says more.
                }
            };
        };
    }
}
