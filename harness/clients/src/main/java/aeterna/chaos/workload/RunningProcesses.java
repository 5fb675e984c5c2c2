package aeterna.chaos.workload;

import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Words;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.workload.process.ClientProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.CopyOnWriteArrayList;

/** The processes of one consistency workload, from their first operation to the final reads. Thread-safe. */
final class RunningProcesses implements Workload.Running {
    /** How often a process sends an operation by default. */
    static final Duration INTERVAL = Duration.ofMillis(100);

    /** Each operation is kept in memory, and each of a container client goes through Docker. */
    private static final Duration SHORTEST_INTERVAL = Duration.ofMillis(20);

    /** How long the processes may take for their first answer. */
    private static final Duration WARM_UP = ClientProcess.STARTUP;

    private final RegisterProcess.ProcessContext context;
    private final FinalReads finalReads;
    private final List<RegisterProcess> processes = new CopyOnWriteArrayList<>();
    private final Deque<Runnable> cleanups = new ConcurrentLinkedDeque<>();
    private Timekeeper.Repeating ticks = () -> {};
    private boolean stopped;
    private volatile WrittenData written;

    /** Starts the processes of a workload. */
    @FunctionalInterface
    interface ProcessStarter {
        void start(RunningProcesses running) throws InterruptedException;
    }

    private RunningProcesses(RegisterProcess.ProcessContext context) {
        this.context = context;
        finalReads = new FinalReads(context);
    }

    /** Tests the client, starts the processes, and releases everything if that fails. */
    static Workload.Running start(RegisterProcess.ProcessContext context, ProcessStarter starter) {
        var running = new RunningProcesses(context);
        try {
            new RegisterSelfTest(context.client(), context.time()).run(context.workload());
            starter.start(running);
            return running;
        } catch (InterruptedException stopped) {
            running.close();
            Thread.currentThread().interrupt();
            throw new Problem(
                    "interrupted while starting the client '" + context.client() + "'", "Run it again.", stopped);
        } catch (RuntimeException failed) {
            running.close();
            throw failed;
        }
    }

    FinalReads finalReads() {
        return finalReads;
    }

    /** Lets later experiments check these keys. */
    void writes(WrittenData data) {
        written = data;
    }

    @Override
    public Optional<WrittenData> written() {
        return Optional.ofNullable(written);
    }

    /** Adds a process with a new number. */
    synchronized RegisterProcess add(
            String instance, RegisterConnector connector, RegisterProcess.OperationSource source) {
        var process = new RegisterProcess(context, processes.size() + 1, instance, connector, source);
        processes.add(process);
        if (stopped) {
            process.stop();
        }
        return process;
    }

    /** Runs that after the processes are closed. */
    void onClose(Runnable cleanup) {
        cleanups.push(cleanup);
    }

    /** Repeats the task until the stop, and returns when each of those processes has had an answer. */
    void run(Duration interval, Runnable tick, List<RegisterProcess> required) throws InterruptedException {
        synchronized (this) {
            ticks = context.time().every(Duration.ZERO, Collections.max(List.of(interval, SHORTEST_INTERVAL)), tick);
        }
        var waiting = context.time()
                .until(
                        WARM_UP,
                        INTERVAL,
                        () -> required.stream()
                                .filter(process -> !process.served())
                                .findFirst(),
                        Optional::isEmpty);
        if (waiting.isPresent()) {
            throw new Problem(
                    "the " + waiting.get() + " got no answer within " + Words.of(WARM_UP),
                    "The report's timeline has its first error.");
        }
    }

    @Override
    public synchronized void stop() {
        stopped = true;
        ticks.close();
        processes.forEach(RegisterProcess::stop);
    }

    @Override
    public boolean idle() {
        return processes.stream().allMatch(RegisterProcess::idle);
    }

    /** The final reads are history entries of their own, and add nothing to the ledger. */
    @Override
    public List<Entry.ReadBack> readBack() throws IOException, InterruptedException {
        processes.forEach(RegisterProcess::abandon);
        finalReads.read();
        return List.of();
    }

    @Override
    public boolean mayFindMore() {
        return finalReads.unfinished();
    }

    @Override
    public void close() {
        stop();
        processes.forEach(RegisterProcess::abandon);
        finalReads.close();
        // Removing a container takes a while, and the runner allows a few seconds for all of them.
        processes.parallelStream().forEach(RegisterProcess::close);
        for (Runnable cleanup; (cleanup = cleanups.poll()) != null; ) {
            cleanup.run();
        }
    }
}
