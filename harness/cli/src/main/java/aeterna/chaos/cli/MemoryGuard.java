package aeterna.chaos.cli;

import aeterna.chaos.cli.options.ExitCode;
import aeterna.chaos.model.Problem;
import java.io.PrintStream;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.SoftReference;
import java.nio.charset.StandardCharsets;

/**
 * Gives a process that runs out of memory exit code 2. The JVM's own exit code is 1, which would mean BROKEN.
 *
 * <p>Executors and futures catch the error, and may pass it on as a failed request. The JVM clears all soft references before it throws the
 * error, so a cleared reserve reveals it on any thread.
 */
final class MemoryGuard {
    private static final int RESERVE_BYTES = 256 * 1024;
    private static final long TOUCH_MILLIS = 200;
    private static final int DEEPEST_CAUSE = 20;

    private final ReferenceQueue<byte[]> cleared = new ReferenceQueue<>();
    private final SoftReference<byte[]> reserve = new SoftReference<>(new byte[RESERVE_BYTES], cleared);
    private final PrintStream err;

    /** Prepared while there is memory. */
    private final byte[] message;

    private MemoryGuard(PrintStream err) {
        this.err = err;
        var problem = problem();
        message =
                ("chaos: " + problem.getMessage() + "\n  " + problem.remedy() + "\n").getBytes(StandardCharsets.UTF_8);
    }

    /** Guards all threads of this process from now on. */
    static MemoryGuard install(PrintStream err) {
        var guard = new MemoryGuard(err);
        Thread.setDefaultUncaughtExceptionHandler(guard::uncaught);
        var keeper = new Thread(guard::keepReserve, "memory guard");
        keeper.setDaemon(true);
        keeper.start();
        return guard;
    }

    static Problem problem() {
        var limit = Runtime.getRuntime().maxMemory() >> 20;
        return new Problem(
                "the harness ran out of memory (Java heap limit: " + limit
                        + " MiB), so this command has no valid result",
                "Raise the limit, for example with JDK_JAVA_OPTIONS=-Xmx" + (2 * limit / 1024 + 1)
                        + "g, and run the command again.");
    }

    /** Whether a lack of memory caused the failure. */
    static boolean explains(Throwable failure) {
        var cause = failure;
        for (var depth = 0; cause != null && depth < DEEPEST_CAUSE; depth++, cause = cause.getCause()) {
            if (cause instanceof OutOfMemoryError) {
                return true;
            }
        }
        return false;
    }

    /** The exit code of the process, for a command that returned that one. */
    int exitCode(int ofCommand) {
        if (ofCommand == ExitCode.PROBLEM || reserve.get() != null) {
            return ofCommand;
        }
        tell();
        return ExitCode.PROBLEM;
    }

    /** The collector also clears soft references that have not been used lately. */
    private void keepReserve() {
        try {
            while (reserve.get() != null) {
                var _ = cleared.remove(TOUCH_MILLIS);
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    private void uncaught(Thread thread, Throwable failure) {
        if (explains(failure)) {
            try {
                tell();
            } finally {
                // Shutdown hooks may wait for this thread. The watcher rolls the faults back, as after SIGKILL.
                Runtime.getRuntime().halt(ExitCode.PROBLEM);
            }
        }
        err.print("Exception in thread \"" + thread.getName() + "\" ");
        failure.printStackTrace(err);
    }

    private void tell() {
        err.write(message, 0, message.length);
        err.flush();
    }
}
