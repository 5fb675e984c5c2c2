package aeterna.chaos.workload;

import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Words;
import java.time.Duration;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedDeque;

/** The processes of one register workload. Thread-safe. */
final class RunningRegisters extends RunningProcesses {
    /** How often a process sends an operation by default. */
    static final Duration INTERVAL = Duration.ofMillis(100);

    private final RegisterProcess.ProcessContext context;
    private final FinalReads finalReads;
    private final Deque<Runnable> cleanups = new ConcurrentLinkedDeque<>();
    private volatile WrittenData written;

    /** Starts the processes of a workload. */
    @FunctionalInterface
    interface ProcessStarter {
        void start(RunningRegisters running) throws InterruptedException;
    }

    private RunningRegisters(RegisterProcess.ProcessContext context) {
        super(context.time());
        this.context = context;
        finalReads = new FinalReads(context);
    }

    /** Tests the client, and starts the processes. */
    static Workload.Running start(RegisterProcess.ProcessContext context, ProcessStarter starter) {
        var running = new RunningRegisters(context);
        return running.startedBy(context.client().toString(), () -> {
            new RegisterSelfTest(context.client(), context.time()).run(context.workload());
            starter.start(running);
        });
    }

    FinalReads finalReads() {
        return finalReads;
    }

    @Override
    protected Optional<FinalReader<?, ?>> finalReader() {
        return Optional.of(finalReads);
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
    RegisterProcess add(String instance, RegisterConnector connector, RegisterProcess.OperationSource source) {
        return add(number -> new RegisterProcess(context, number, instance, connector, source));
    }

    /** Runs that after the processes are closed. */
    void onClose(Runnable cleanup) {
        cleanups.push(cleanup);
    }

    /** Repeats the task until the stop, and returns when each of those processes has had an answer. */
    void run(Duration interval, Runnable tick, List<RegisterProcess> required) throws InterruptedException {
        repeat(interval, tick);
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
    public void close() {
        super.close();
        for (Runnable cleanup; (cleanup = cleanups.poll()) != null; ) {
            cleanup.run();
        }
    }
}
