package aeterna.chaos.check.data;

import aeterna.chaos.model.LedgerEvent;
import aeterna.chaos.model.Reason;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;

/** A message is delivered again only if a consumer can tell: by the broker's flag, or by the same offset. */
public record NoDuplicateMessages(String client) implements QueuePromise {
    @Override
    public String family() {
        return "noDuplicateMessages";
    }

    @Override
    public Reason reason() {
        return Reason.DUPLICATED;
    }

    @Override
    public List<String> violations(ConsumerHistory consumer) {
        var firsts = new HashMap<String, LedgerEvent.Delivered>();
        var violations = new LinkedHashSet<String>();
        for (var delivery : consumer.deliveries()) {
            var first = firsts.putIfAbsent(delivery.key(), delivery);
            if (first == null) {
                continue;
            }
            if (!first.position().equals(delivery.position())) {
                violations.add(delivery.key() + " was delivered from " + first.position() + " and from "
                        + delivery.position());
            } else if (delivery.offset() < 0 && !delivery.redelivered()) {
                violations.add(delivery.key() + " was delivered again without the redelivered flag");
            }
        }
        return List.copyOf(violations);
    }

    @Override
    public Optional<String> untested(ConsumerHistory consumer) {
        return consumer.deliveries().isEmpty() ? Optional.of("no message was delivered") : Optional.empty();
    }

    @Override
    public String toString() {
        return naming("no duplicate message");
    }
}
