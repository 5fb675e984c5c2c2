package aeterna.chaos.client.stream;

import aeterna.chaos.client.Reply;
import aeterna.chaos.model.Disconnect;
import aeterna.chaos.model.Words;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** One connection, and the requests that wait for its messages. Thread-safe. */
abstract class MessageStream {
    private record WaitingRequest(String expected, CompletableFuture<Reply> reply) {}

    private final Map<String, WaitingRequest> waiting = new LinkedHashMap<>();
    private final boolean answersEach;
    private boolean established;
    private long served;
    private long received;
    private Optional<String> ended = Optional.empty();
    private Disconnect ending = Disconnect.CLOSED;

    /** @param answersEach whether each request needs a message of its own; otherwise one serves all that wait */
    MessageStream(boolean answersEach) {
        this.answersEach = answersEach;
    }

    /** Connects on the first call, and sends the request's message if there is one. It does not block. */
    abstract void request(String key);

    /** Releases the connection without blocking. */
    abstract void release(boolean orderly);

    /** Waits for the next message that contains the text, or without one for any but an error. Each request has its own key. */
    final Reply await(String key, String expected, Duration within) {
        var reply = new CompletableFuture<Reply>();
        long servedBefore;
        long receivedBefore;
        synchronized (this) {
            if (ended.isPresent()) {
                return Reply.fail(ended.get());
            }
            servedBefore = served;
            receivedBefore = received;
            waiting.put(key, new WaitingRequest(expected, reply));
            request(key);
        }
        try {
            return reply.get(within.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException | ExecutionException silent) {
            return timedOut(servedBefore, receivedBefore, within);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            return Reply.fail("interrupted");
        } finally {
            synchronized (this) {
                waiting.remove(key);
            }
        }
    }

    private synchronized Reply timedOut(long servedBefore, long receivedBefore, Duration within) {
        var missing = received == receivedBefore ? "no message" : "no expected message";
        var error = (established ? missing : "no response to the handshake") + " within " + Words.of(within);
        // A node that loses power closes nothing, so its connections would stay silent for ever.
        if (served == servedBefore) {
            end(Disconnect.SILENT, error, false);
        }
        return Reply.fail(error);
    }

    final synchronized void opened() {
        established = true;
    }

    final synchronized void message(String text) {
        received++;
        var failure = ErrorMessages.isError(text);
        for (var request : waiting.values()) {
            var counts = request.expected().isEmpty() ? !failure : text.contains(request.expected());
            if (counts && request.reply().complete(Reply.ok("", 0))) {
                served++;
                if (answersEach) {
                    return;
                }
            }
        }
    }

    final void failed(Throwable cause) {
        lost(cause.getClass().getSimpleName() + (cause.getMessage() == null ? "" : ": " + cause.getMessage()));
    }

    final void lost(String cause) {
        end(Disconnect.CLOSED, cause, false);
    }

    final synchronized void close(String cause) {
        end(Disconnect.CLOSED, cause, established);
    }

    private synchronized void end(Disconnect kind, String cause, boolean orderly) {
        if (ended.isEmpty()) {
            ended = Optional.of(cause);
            ending = kind;
            waiting.values().forEach(request -> request.reply().complete(Reply.fail(cause)));
            release(orderly);
        }
    }

    final synchronized boolean hasEnded() {
        return ended.isPresent();
    }

    /** The reply that reports its end; empty if it is open, or never was. */
    final synchronized Optional<Reply> disconnect() {
        return ended.filter(cause -> established).map(cause -> Reply.disconnected(ending, cause));
    }
}
