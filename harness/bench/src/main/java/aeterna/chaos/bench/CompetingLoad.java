package aeterna.chaos.bench;

import aeterna.chaos.time.Timekeeper;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.IntStream;

/** Busy threads that take half of this machine's CPUs until they are closed. */
public final class CompetingLoad implements AutoCloseable {
    private static final Duration PAUSE = Duration.ofMillis(10);

    private final int cpus = Runtime.getRuntime().availableProcessors();
    private final AtomicLongArray cpuNanos = new AtomicLongArray(cpus);
    private final Timekeeper time;
    private final long began;
    private final List<Thread> threads;

    /** One thread for each CPU, so that they can make up for the time that the scheduler gives to others. */
    public CompetingLoad(Timekeeper time) {
        this.time = time;
        began = time.nanos();
        threads = IntStream.range(0, cpus)
                .mapToObj(number -> new Thread(() -> burn(number), "competing-load"))
                .toList();
        threads.forEach(Thread::start);
    }

    private void burn(int number) {
        var counter = ManagementFactory.getThreadMXBean();
        try {
            while (!Thread.currentThread().isInterrupted()) {
                cpuNanos.set(number, counter.getCurrentThreadCpuTime());
                if (2 * cpuNanos.get(number) > time.nanos() - began) {
                    time.pause(PAUSE);
                }
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    /** The share of all CPU time that the load has received so far. */
    public double share() {
        return IntStream.range(0, cpus).mapToLong(cpuNanos::get).average().orElseThrow() / (time.nanos() - began);
    }

    @Override
    public void close() {
        threads.forEach(Thread::interrupt);
    }
}
