package aeterna.chaos.workload.queue;

import aeterna.chaos.client.Reply;
import aeterna.chaos.time.Clock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Turns the ages of messages into the requests of an ordinary client. A message is due a fixed time after its acknowledgement. A request
 * waits for the messages that became due since the previous one, so a lost message fails only one request. Thread-safe.
 */
final class DueMessages {
    private static final Reply DELIVERED = Reply.ok("", 0);

    private record SentMessage(String key, long due) {}

    private record DeliveryRequest(Set<String> keys, long deadline, CompletableFuture<Reply> reply) {}

    private final Clock clock;
    private final Duration delay;
    private final Set<String> received;
    private final Deque<SentMessage> upcoming = new ArrayDeque<>();
    private final List<DeliveryRequest> waiting = new ArrayList<>();

    /** @param received a live view of the keys that were delivered */
    DueMessages(Clock clock, Duration delay, Set<String> received) {
        this.clock = clock;
        this.delay = delay;
        this.received = received;
    }

    synchronized void acknowledged(String key) {
        upcoming.add(new SentMessage(key, clock.nanos() + delay.toNanos()));
    }

    /** If no message is due, it succeeds at once: the writers' own requests show that outage. */
    synchronized CompletionStage<Reply> request(Duration within) {
        var now = clock.nanos();
        var request = new DeliveryRequest(new HashSet<>(), now + within.toNanos(), new CompletableFuture<>());
        while (!upcoming.isEmpty() && upcoming.peek().due() <= now) {
            request.keys().add(upcoming.remove().key());
        }
        waiting.add(request);
        settle();
        return request.reply();
    }

    /** Answers the requests whose messages have all been delivered, and those that are past their deadline. */
    synchronized void settle() {
        for (var request : waiting) {
            request.keys().removeIf(received::contains);
            if (request.keys().isEmpty()) {
                request.reply().complete(DELIVERED);
            } else if (clock.nanos() > request.deadline()) {
                request.reply().complete(Reply.fail("an acknowledged message was not delivered in time"));
            }
        }
        waiting.removeIf(request -> request.reply().isDone());
    }

    /** How many messages the requests are waiting for. */
    synchronized int overdue() {
        return waiting.stream().mapToInt(request -> request.keys().size()).sum();
    }
}
