package aeterna.chaos.check.data;

import aeterna.chaos.model.Client;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Ledger;
import aeterna.chaos.model.LedgerEvent.ConsumerBegan;
import aeterna.chaos.model.LedgerEvent.ConsumerFailed;
import aeterna.chaos.model.LedgerEvent.Delivered;
import aeterna.chaos.model.LedgerEvent.QueueDrained;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Promise;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.model.Words;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** One consumer's part of a history, and whether it is complete enough for a promise to hold. */
record ConsumerHistory(History history, ConsumerBegan consumer) {
    /** How long a consumer may receive nothing, beyond its own delay, while sends are acknowledged. */
    private static final Duration SILENCE = Duration.ofSeconds(5);

    /** The consumers of the writers whose names match. */
    static List<ConsumerHistory> of(History history, Predicate<String> writers) {
        return history.all(ConsumerBegan.class)
                .map(began -> new ConsumerHistory(history, began))
                .filter(found -> found.writers().stream().anyMatch(writers))
                .toList();
    }

    private List<String> writers() {
        var origin = history.origins().apply(consumer.endpoint());
        return history.clients().stream()
                .filter(client -> client.writesFrom(origin))
                .map(Client::name)
                .toList();
    }

    /** In the order of delivery. */
    List<Delivered> deliveries() {
        return history.all(Delivered.class)
                .filter(delivery -> delivery.endpoint().equals(consumer.endpoint()))
                .toList();
    }

    Stream<Op> sends() {
        var writers = writers();
        return Ledger.writes(history).filter(op -> writers.contains(op.client()));
    }

    boolean drained() {
        return history.all(QueueDrained.class)
                .anyMatch(drained -> drained.endpoint().equals(consumer.endpoint()));
    }

    /** A VOID finding if the drain did not finish, or if the consumer was not working before it. */
    Optional<Finding> unproven(Promise promise) {
        var name = consumer.endpoint();
        if (!drained()) {
            return Optional.of(Finding.of(promise, Verdict.VOID, "the final drain of " + name + " did not finish")
                    .withReason(Reason.UNREADABLE));
        }
        var last = deliveries().stream()
                .filter(delivery -> !delivery.draining())
                .mapToLong(Delivered::at)
                .max();
        // Only seconds with an acknowledged send count, so that an outage of the broker is not blamed on the consumer.
        var silent = Duration.ofSeconds(
                sends().filter(send -> send.acknowledged() && send.ended() > last.orElse(Long.MIN_VALUE))
                        .map(send -> Duration.ofNanos(send.ended()).toSeconds())
                        .distinct()
                        .count());
        if (silent.compareTo(last.isPresent() ? SILENCE.plus(consumer.delay()) : SILENCE) <= 0) {
            return Optional.empty();
        }
        var error = history.all(ConsumerFailed.class)
                .filter(failure -> failure.endpoint().equals(name))
                .reduce((earlier, later) -> later)
                .map(failure -> ": " + failure.error())
                .orElse("");
        return Optional.of(Finding.of(
                promise,
                Verdict.VOID,
                "before the drain, the consumer of " + name + " received nothing during " + Words.of(silent)
                        + " of acknowledged sends" + error));
    }
}
