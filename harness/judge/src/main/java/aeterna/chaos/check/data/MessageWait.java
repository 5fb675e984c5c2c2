package aeterna.chaos.check.data;

import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Phase;
import aeterna.chaos.model.Promise;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.model.Words;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * How long one acknowledged message was overdue at its first delivery. To the consumer's requests, a few stuck messages look like a short
 * outage. Only their delivery shows that they were late and not lost.
 *
 * @param open whether it was never delivered, and may still be in the queue; its wait then counts until the clients stopped
 */
public record MessageWait(String endpoint, Duration length, boolean open) {
    /**
     * A BROKEN finding if a message was overdue for longer than the promise's limit, or a VOID one if it may have been.
     *
     * @param since the time before it does not count
     */
    public static Optional<Finding> beyondLimit(Promise promise, History history, long since) {
        var limit = promise.limit().orElseThrow();
        var waits = ConsumerHistory.of(history, writer -> true).stream()
                .flatMap(consumer -> of(consumer, since).stream())
                .sorted(Comparator.comparing(MessageWait::length).reversed())
                .toList();
        return waits.stream()
                .filter(wait -> wait.length.compareTo(limit) > 0)
                .findFirst()
                .map(wait -> Finding.of(promise, Verdict.BROKEN, wait.length, wait.describe(limit))
                        .asStandalone()
                        .withReason(Reason.LATE))
                .or(() -> waits.stream()
                        .filter(MessageWait::open)
                        .findFirst()
                        .map(wait -> Finding.of(
                                        promise,
                                        Verdict.VOID,
                                        wait.describe(limit) + ", and the final drain did not finish")
                                .withReason(Reason.UNREADABLE)));
    }

    private String describe(Duration limit) {
        return "the consumer of " + endpoint + " waited at least " + Words.of(length)
                + " for an acknowledged message (limit " + Words.of(limit) + ")";
    }

    private static List<MessageWait> of(ConsumerHistory queue, long since) {
        var delay = queue.consumer().delay().toNanos();
        var due = queue.sends()
                .filter(Op::acknowledged)
                .collect(Collectors.toMap(Op::key, send -> send.ended() + delay, Math::min));
        var waits = new ArrayList<MessageWait>();
        for (var delivery : queue.deliveries()) {
            var from = due.remove(delivery.key());
            if (from != null) {
                waits.add(new MessageWait(
                        delivery.endpoint(), Duration.ofNanos(delivery.at() - Math.max(from, since)), false));
            }
        }
        if (!queue.drained()) {
            var end = queue.history().began(Phase.READ_BACK).orElseThrow();
            due.values().stream()
                    .filter(from -> from < end)
                    .forEach(from -> waits.add(new MessageWait(
                            queue.consumer().endpoint(), Duration.ofNanos(end - Math.max(from, since)), true)));
        }
        return waits;
    }
}
