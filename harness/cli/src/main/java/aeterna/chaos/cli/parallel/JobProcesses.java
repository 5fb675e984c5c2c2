package aeterna.chaos.cli.parallel;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The processes of a parallel search. A signal to this process asks each to roll back, and waits until this object is closed.
 * {@link aeterna.chaos.process.Programs} does not fit: it would kill a job and its watcher before the rollback. Thread-safe.
 */
final class JobProcesses implements AutoCloseable {

    /** A job takes at most two minutes to end. The rest is for the merge. */
    private static final Duration ENDING = Duration.ofMinutes(5);

    private final List<Process> started = new ArrayList<>();
    private final CountDownLatch over = new CountDownLatch(1);
    private final Thread hook = new Thread(this::onSignal, "end-jobs");
    private boolean stopping;

    JobProcesses() {
        Runtime.getRuntime().addShutdownHook(hook);
    }

    /** A job, and the thread that passes its output on. */
    record JobProcess(Process process, Thread output) {

        int awaitExit() throws InterruptedException {
            var code = process.waitFor();
            // A daemon that it started may keep the pipe open.
            output.join(Duration.ofSeconds(5).toMillis());
            return code;
        }
    }

    /** Empty after {@link #stop}. */
    synchronized Optional<JobProcess> start(List<String> command, Consumer<String> lines) throws IOException {
        if (stopping) {
            return Optional.empty();
        }
        var process = new ProcessBuilder(command).redirectErrorStream(true).start();
        started.add(process);
        process.getOutputStream().close();
        var output = new Thread(
                () -> process.inputReader(StandardCharsets.UTF_8).lines().forEach(lines), "job-output");
        output.setDaemon(true);
        output.start();
        return Optional.of(new JobProcess(process, output));
    }

    /** Sends SIGTERM through the handle, which leaves the output open. */
    synchronized void stop() {
        stopping = true;
        started.forEach(process -> process.toHandle().destroy());
    }

    private void onSignal() {
        stop();
        try {
            var _ = over.await(ENDING.toSeconds(), TimeUnit.SECONDS);
        } catch (InterruptedException impossible) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        stop();
        over.countDown();
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException ending) {
            // The hook is running.
        }
    }
}
