package aeterna.chaos.workload.process;

import aeterna.chaos.client.SavedValues;
import aeterna.chaos.cluster.UserProgram;
import aeterna.chaos.model.Words;
import aeterna.chaos.time.Timekeeper;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * One running instance of a container client: sends it requests, and matches its lines to them. The first violation of the protocol
 * fails every pending and later request. Thread-safe.
 */
public final class ClientProcess implements AutoCloseable {
    public static final String WRITE = "write";
    public static final String READ = "read";
    public static final String FIND = "find";
    public static final String GET = "get";
    public static final String SET = "set";
    public static final String CAS = "cas";
    public static final String TXN = "txn";
    public static final String DELETE = "delete";

    /** How long a client may take for its first line. */
    public static final Duration STARTUP = Duration.ofSeconds(60);

    /** How long after an operation's deadline its line may come. */
    private static final Duration GRACE = Duration.ofSeconds(5);

    /** Allows for a clock that counts whole seconds. */
    private static final Duration RESOLUTION = Duration.ofSeconds(1);

    /** A shorter pause of the client counts against the service. */
    private static final Duration STALL = Duration.ofSeconds(2);

    private static final Duration WATCH = Duration.ofMillis(500);

    private record PendingRequest(String verb, String key, long sent, CompletableFuture<OperationLine> result) {
        @Override
        public String toString() {
            return "'" + verb + " " + key + "'";
        }
    }

    private final Timekeeper time;
    private final Duration responseTimeout;
    private final ProgramOutput output;
    private final SavedValues saved;
    private final Map<String, PendingRequest> pending = new LinkedHashMap<>();
    private final UserProgram.RunningProgram program;
    private final Timekeeper.Repeating watchdog;
    private Consumer<String> measuring;
    private String failure;
    private boolean answered;
    private boolean stallsAllowed;
    private long lastLine = Long.MIN_VALUE;

    public ClientProcess(UserProgram client, Duration deadline, Timekeeper time) {
        this(client, deadline, time, new SavedValues());
    }

    /** @param saved shared by the instances of one client: it takes what a write saves, and gives it to each {@code find} of that key */
    public ClientProcess(UserProgram client, Duration deadline, Timekeeper time, SavedValues saved) {
        this.saved = saved;
        this.time = time;
        responseTimeout = deadline.plus(GRACE);
        output = new ProgramOutput(client, this::printed, (code, how) -> fail(how));
        program = client.start(output);
        watchdog = time.every(WATCH, WATCH, () -> silent().ifPresent(why -> fail(why + output.tail())));
    }

    /** From now on the client's timing is measured, so a stall is a failure too. The listener hears of the failure, if there is one. */
    public synchronized void measure(Consumer<String> failed) {
        measuring = failed;
        failure().ifPresent(failed);
    }

    /** For a run that judges no timing. */
    public synchronized void allowStalls() {
        stallsAllowed = true;
    }

    /** A failure from now on cannot affect the measurement. */
    public synchronized void endMeasuring() {
        measuring = null;
    }

    /** Why the instance is unusable, such as {@code exited with code 1}. */
    public synchronized Optional<String> failure() {
        return Optional.ofNullable(failure);
    }

    /** Sends a request. No other one for that key may be pending. */
    public CompletableFuture<OperationLine> ask(String verb, String key, long... values) {
        return ask(verb, key, Arrays.stream(values).mapToObj(Long::toString).toList());
    }

    /** The same with arguments that are words. */
    public synchronized CompletableFuture<OperationLine> ask(String verb, String key, List<String> words) {
        if (failure != null) {
            return CompletableFuture.failedFuture(new IOException("the client " + failure));
        }
        var request = new PendingRequest(verb, key, time.nanos(), new CompletableFuture<>());
        pending.put(key, request);
        var arguments = verb.equals(FIND) ? saved.of(key).stream() : words.stream();
        program.send(verb + " " + key + arguments.map(word -> " " + word).collect(Collectors.joining()));
        return request.result();
    }

    private void printed(String text) {
        var now = time.nanos();
        OperationLine line;
        PendingRequest request;
        Optional<String> violation;
        try {
            line = OperationLine.parse(text, output::quoted);
            synchronized (this) {
                request = answeredBy(line, now);
                violation = skipped(request).or(() -> stalled(request, line, now));
                if (violation.isEmpty()) {
                    pending.remove(line.key());
                }
                answered = true;
                lastLine = now;
            }
        } catch (IllegalArgumentException invalid) {
            fail("printed an invalid line: " + invalid.getMessage() + ": " + output.quoted(text));
            return;
        }
        line.saved().ifPresent(value -> saved.put(line.key(), value));
        violation.ifPresentOrElse(this::fail, () -> request.result().complete(line));
    }

    private PendingRequest answeredBy(OperationLine line, long now) {
        var request = pending.get(line.key());
        if (request == null) {
            throw new IllegalArgumentException("no request with its key is pending");
        }
        if (request.verb().equals(FIND)
                ? line.ok() && line.copies().isEmpty()
                : line.copies().isPresent()) {
            throw new IllegalArgumentException(
                    "'copies' is required for a successful find, and invalid for a read or write");
        }
        if (line.value().isPresent() != (line.ok() && request.verb().equals(GET))) {
            throw new IllegalArgumentException("'value' is required for a successful get, and invalid otherwise");
        }
        if (line.swapped().isPresent()
                != (line.ok() && (request.verb().equals(CAS) || request.verb().equals(DELETE)))) {
            throw new IllegalArgumentException(
                    "'swapped' is required for a successful cas or delete, and invalid otherwise");
        }
        if (line.reads().isPresent() != (line.ok() && request.verb().equals(TXN))) {
            throw new IllegalArgumentException("'reads' is required for a successful txn, and invalid otherwise");
        }
        if (line.saved().isPresent() && !(line.ok() && request.verb().equals(WRITE))) {
            throw new IllegalArgumentException("'saved' is valid only for a successful write");
        }
        if (line.took().compareTo(RESOLUTION.plusNanos(now - request.sent())) > 0) {
            throw new IllegalArgumentException(
                    "it lasts longer than the time since its request; 'start' and 'end' must be in seconds");
        }
        return request;
    }

    /** A client that omits its failures would otherwise fill its in-flight limit, which looks like an outage. */
    private Optional<String> skipped(PendingRequest request) {
        var oldest = pending.values().iterator().next();
        return request.sent() - oldest.sent() > responseTimeout.toNanos()
                ? Optional.of("printed no line for " + oldest + ", although it answered later requests")
                : Optional.empty();
    }

    /** A request that waits behind a slow operation waits for the service. One that waits behind nothing waits for the client. */
    private Optional<String> stalled(PendingRequest request, OperationLine line, long now) {
        var idle = now - line.took().toNanos() - Math.max(lastLine, request.sent());
        return measuring != null && !stallsAllowed && idle > STALL.toNanos()
                ? Optional.of("stalled for " + Words.of(Duration.ofNanos(idle)) + " outside the operation " + request)
                : Optional.empty();
    }

    private synchronized Optional<String> silent() {
        var limit = answered ? responseTimeout : STARTUP;
        return pending.values().stream()
                .findFirst()
                .filter(oldest -> time.since(Math.max(lastLine, oldest.sent())).compareTo(limit) > 0)
                .map(oldest -> "printed nothing for " + Words.of(limit) + " after " + oldest + "; it must "
                        + (answered ? "end each operation at the deadline" : "flush each line"));
    }

    private void fail(String why) {
        List<PendingRequest> abandoned;
        synchronized (this) {
            if (failure != null) {
                return;
            }
            failure = why;
            abandoned = List.copyOf(pending.values());
            pending.clear();
            if (measuring != null) {
                measuring.accept(why);
            }
        }
        var cause = new IOException("the client " + why);
        abandoned.forEach(request -> request.result().completeExceptionally(cause));
    }

    @Override
    public void close() {
        endMeasuring();
        watchdog.close();
        fail("was stopped");
        program.close();
    }
}
