package aeterna.chaos.bench;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.state.PodListener;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.model.Problem;
import aeterna.chaos.time.Timekeeper;
import com.sun.management.OperatingSystemMXBean;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;

/**
 * Measures how the harness scales with the size of an existing cluster: the time to list pods, choose targets and notice a change, the
 * concurrent requests, and memory.
 *
 * @param connect connects as a run does
 * @param aim resolves the targets of every available fault
 */
public record ExistingClusterBench(
        Function<ManyNodes, Testbed> connect, Consumer<Testbed> aim, Timekeeper clock, PrintStream out) {
    /** The target time for noticing a change and for choosing targets. */
    private static final double SECONDS = 1;

    private static final double MEBIBYTES = 512;
    private static final double REQUESTS = 5;

    private static final int CHANGES = 20;
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    /**
     * Measures, one cluster after the other.
     *
     * @param sizes in nodes
     * @param make creates a cluster of that size
     * @param results where the raw results go
     * @return whether each met every limit
     */
    public boolean run(List<Integer> sizes, IntFunction<ManyNodes> make, Path results) {
        var raw = RawResults.create(results, "foreign", clock.wallTime());
        var met = true;
        for (var nodes : sizes) {
            try (var cluster = make.apply(nodes)) {
                var measured = measure(cluster, nodes);
                raw.add(measured);
                out.printf(
                        "%5d nodes, %6d pods: all listed after %.2f s, targets resolved in %.2f s (CPU %.2f s), a change %.3f s,"
                                + " %.0f concurrent requests, %.0f MiB%n",
                        nodes,
                        nodes * ManyNodes.PODS_A_NODE,
                        measured.get("known_s"),
                        measured.get("victims_s"),
                        measured.get("victims_cpu_s"),
                        measured.get("change_s"),
                        measured.get("requests"),
                        measured.get("memory_mib"));
                met &= withinLimits(measured);
            }
        }
        out.printf(
                "limits: targets %.0f s, a change %.0f s, %.0f requests, %.0f MiB%n",
                SECONDS, SECONDS, REQUESTS, MEBIBYTES);
        out.println("raw results: " + raw.file());
        return met;
    }

    static boolean withinLimits(Map<String, Double> measured) {
        return measured.get("victims_s") <= SECONDS
                && measured.get("change_s") <= SECONDS
                && measured.get("requests") <= REQUESTS
                && measured.get("memory_mib") <= MEBIBYTES;
    }

    Map<String, Double> measure(ManyNodes cluster, int nodes) {
        try (var testbed = connect.apply(cluster)) {
            var measured = new LinkedHashMap<String, Double>();
            measured.put("nodes", (double) nodes);
            var began = clock.nanos();
            testbed.cluster().pods(ManyNodes.NAMESPACE, Map.of());
            measured.put("known_s", clock.since(began).toNanos() / 1e9);
            // Warm up: a run pays for class loading and JIT compilation only once.
            aim.accept(testbed);
            began = clock.nanos();
            var busy = cpuTime();
            aim.accept(testbed);
            measured.put("victims_s", clock.since(began).toNanos() / 1e9);
            measured.put("victims_cpu_s", (cpuTime() - busy) / 1e9);
            measured.putAll(changes(testbed, cluster, nodes));
            measured.put("requests", (double) cluster.mostRequests());
            return measured;
        }
    }

    /** This process's CPU time in nanoseconds, which is more reliable than elapsed time on a busy host. */
    private static long cpuTime() {
        return ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getProcessCpuTime();
    }

    /** The slowest of several changes, and the memory that is held while the harness listens. */
    private Map<String, Double> changes(Testbed testbed, ManyNodes cluster, int nodes) {
        var unready = new LinkedBlockingQueue<String>();
        var there = new LinkedBlockingQueue<String>();
        try (var listening = testbed.cluster().watchPods(ManyNodes.NAMESPACE, new PodListener() {
            @Override
            public void seen(PodStatus pod) {
                (pod.ready() ? there : unready).add(pod.name());
            }

            @Override
            public void gone(PodStatus pod) {
                unready.add(pod.name() + " went");
            }

            @Override
            public void missed(String why) {
                unready.add(why);
            }
        })) {
            for (var pod = 0; pod < nodes * ManyNodes.PODS_A_NODE; pod++) {
                next(there);
            }
            var delays = new ArrayList<Double>();
            for (var number = 0; number < CHANGES; number++) {
                var began = clock.nanos();
                cluster.change(number);
                var seen = next(unready);
                delays.add(clock.since(began).toNanos() / 1e9);
                if (!seen.endsWith("-" + number)) {
                    throw new Problem("pod " + number + " changed, but the watch reported: " + seen, "Run it again.");
                }
            }
            System.gc();
            var held = ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed() / (double) (1 << 20);
            return Map.of("change_s", delays.stream().max(Double::compare).orElseThrow(), "memory_mib", held);
        }
    }

    private static String next(BlockingQueue<String> heard) {
        try {
            var next = heard.poll(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
            if (next == null) {
                throw new Problem("the watch reported no change within " + TIMEOUT.toSeconds() + " s", "Run it again.");
            }
            return next;
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new Problem("interrupted while watching pods", "Run it again.", stopped);
        }
    }
}
