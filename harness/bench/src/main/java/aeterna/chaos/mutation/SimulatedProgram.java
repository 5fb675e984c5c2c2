package aeterna.chaos.mutation;

import aeterna.chaos.cluster.UserProgram;
import aeterna.chaos.time.Timekeeper;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;

/** One running instance of a simulated container client. It queues the requests of the line protocol, and prints their results. */
public abstract class SimulatedProgram implements UserProgram.RunningProgram {
    protected final Timekeeper time;
    private final UserProgram.ProgramListener listener;
    private final boolean serial;
    private final Duration delay;
    private final Deque<String> queue = new ArrayDeque<>();
    private boolean closed;

    /**
     * Creates an idle instance.
     *
     * @param serial whether it handles one request at a time
     * @param delay the time between a request's turn and its operation
     */
    protected SimulatedProgram(UserProgram.ProgramListener listener, Timekeeper time, boolean serial, Duration delay) {
        this.listener = listener;
        this.time = time;
        this.serial = serial;
        this.delay = delay;
    }

    /**
     * Handles a request. It ends with {@link #finish} or {@link #exit}, unless it is put off with {@link #startAfter}.
     *
     * @param began when the request's turn came
     */
    protected abstract void operate(String[] words, long began);

    @Override
    public final void send(String line) {
        if (serial) {
            queue.add(line);
        }
        if (queue.size() <= 1) {
            start(line);
        }
    }

    private void start(String line) {
        startAfter(delay, line.split(" ", -1));
    }

    protected final void startAfter(Duration wait, String[] words) {
        var began = time.nanos();
        time.at(began + wait.toNanos(), () -> {
            if (!closed) {
                operate(words, began);
            }
        });
    }

    /** Prints a result, and starts the next request. */
    protected final void finish(String line) {
        queue.poll();
        if (!queue.isEmpty()) {
            start(queue.peek());
        }
        if (!closed) {
            listener.stdout((line + "\n").getBytes(StandardCharsets.UTF_8));
        }
    }

    protected final void exit(int code) {
        closed = true;
        listener.exited(code);
    }

    @Override
    public final void close() {
        closed = true;
    }
}
