package aeterna.chaos.check.data;

import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.LedgerEvent;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.model.Words;
import java.util.List;
import java.util.Optional;

/** A promise about what each consumer of one client received. */
interface QueuePromise extends KeyPromise {
    /** One line for each violation. */
    List<String> violations(ConsumerHistory consumer);

    Reason reason();

    /** Why this consumer's deliveries cannot show that the promise held. */
    Optional<String> untested(ConsumerHistory consumer);

    @Override
    default Finding judge(History history) {
        var endpoints = history.endpoints();
        var consumers =
                ConsumerHistory.of(history, writer -> endpoints.apply(writer).equals(client()));
        if (consumers.isEmpty()) {
            return Finding.of(this, Verdict.VOID, client() + " had no consumer");
        }
        var violations = consumers.stream()
                .flatMap(consumer -> violations(consumer).stream())
                .toList();
        if (!violations.isEmpty()) {
            return Finding.of(this, Verdict.BROKEN, Words.first(3, violations)).withReason(reason());
        }
        for (var consumer : consumers) {
            var unproven = consumer.unproven(this)
                    .or(() -> untested(consumer).map(why -> Finding.of(this, Verdict.VOID, why)));
            if (unproven.isPresent()) {
                return unproven.get();
            }
        }
        var deliveries = consumers.stream()
                .flatMap(consumer -> consumer.deliveries().stream())
                .toList();
        return Finding.of(
                this,
                Verdict.HELD,
                deliveries.size() + " deliveries: "
                        + deliveries.stream()
                                .filter(LedgerEvent.Delivered::draining)
                                .count() + " in the final drain, "
                        + deliveries.stream()
                                .filter(LedgerEvent.Delivered::redelivered)
                                .count() + " flagged as redelivered");
    }
}
