package aeterna.chaos.workload;

import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Problem;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.workload.process.ClientProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntFunction;

/** The life cycle of a register or transaction workload, from its first request to the final reads. Thread-safe. */
public abstract class RunningProcesses implements Workload.Running {
    /** How long the processes may take for their first answer. */
    protected static final Duration WARM_UP = ClientProcess.STARTUP;

    /** Each request is kept in memory, and each of a container client goes through Docker. */
    protected static final Duration SHORTEST_INTERVAL = Duration.ofMillis(20);

    private final Timekeeper time;
    private final List<SerialProcess<?, ?>> processes = new CopyOnWriteArrayList<>();
    private Timekeeper.Repeating ticks = () -> {};
    private boolean stopped;

    /** Adds the processes, and waits until they work. */
    @FunctionalInterface
    protected interface Startup {
        void run() throws InterruptedException;
    }

    protected RunningProcesses(Timekeeper time) {
        this.time = time;
    }

    /** Called only after the processes have ended. Empty if they never started. */
    protected abstract Optional<FinalReader<?, ?>> finalReader();

    /** Releases everything if the start fails. */
    protected final Workload.Running startedBy(String client, Startup startup) {
        try {
            startup.run();
            return this;
        } catch (InterruptedException interrupted) {
            close();
            Thread.currentThread().interrupt();
            throw new Problem("interrupted while starting the client '" + client + "'", "Run it again.", interrupted);
        } catch (RuntimeException failed) {
            close();
            throw failed;
        }
    }

    /** Adds a process. The factory gets its number, from 1. */
    protected final synchronized <P extends SerialProcess<?, ?>> P add(IntFunction<P> factory) {
        var process = factory.apply(processes.size() + 1);
        SerialProcess<?, ?> added = process;
        processes.add(added);
        if (stopped) {
            added.stop();
        }
        return process;
    }

    /** Repeats the task until the stop. */
    protected final synchronized void repeat(Duration interval, Runnable tick) {
        ticks = time.every(Duration.ZERO, Collections.max(List.of(interval, SHORTEST_INTERVAL)), tick);
    }

    @Override
    public final synchronized void stop() {
        stopped = true;
        ticks.close();
        processes.forEach(SerialProcess::stop);
    }

    @Override
    public final boolean idle() {
        return processes.stream().allMatch(SerialProcess::idle);
    }

    /** The final reads are history entries of their own, and add nothing to the ledger. */
    @Override
    public final List<Entry.ReadBack> readBack() throws IOException, InterruptedException {
        finish().orElseThrow().read();
        return List.of();
    }

    @Override
    public final boolean mayFindMore() {
        return finish().orElseThrow().unfinished();
    }

    /** Ends the processes' part of the history. */
    private Optional<FinalReader<?, ?>> finish() {
        stop();
        processes.forEach(SerialProcess::abandon);
        return finalReader();
    }

    @Override
    public void close() {
        finish().ifPresent(FinalReader::close);
        // Removing a container takes a while, and the runner allows a few seconds for all of them.
        processes.parallelStream().forEach(SerialProcess::close);
    }
}
