package aeterna.chaos.check.data;

import aeterna.chaos.model.Op;
import aeterna.chaos.model.Reason;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;

/**
 * Within a partition, a message that was acknowledged before another was sent is delivered first, and an offset has one message. Sends
 * that overlap or have no response can take effect in any order. A flagged redelivery can come at any later time.
 */
public record MessageOrder(String client) implements QueuePromise {
    @Override
    public String family() {
        return "messageOrder";
    }

    @Override
    public Reason reason() {
        return Reason.REORDERED;
    }

    @Override
    public List<String> violations(ConsumerHistory consumer) {
        var violations = new LinkedHashSet<String>();
        var byPosition = new HashMap<String, String>();
        for (var delivery : consumer.deliveries()) {
            var other = delivery.offset() < 0 ? null : byPosition.putIfAbsent(delivery.position(), delivery.key());
            if (other != null && !other.equals(delivery.key())) {
                violations.add(delivery.position() + " held " + other + " and later " + delivery.key());
            }
        }
        for (var pair : pairs(consumer)) {
            if (pair.second().ended() < pair.first().sent()) {
                violations.add(pair.second().key() + " was acknowledged before "
                        + pair.first().key() + " was sent but arrived after it");
            }
        }
        return List.copyOf(violations);
    }

    /** Two sends to one partition, in the order of their first deliveries. */
    private record DeliveredPair(Op first, Op second) {}

    /** Pairs each message whose place is binding with the latest send that was delivered before it. */
    private static List<DeliveredPair> pairs(ConsumerHistory consumer) {
        var undelivered = new HashMap<String, Op>();
        consumer.sends().forEach(send -> undelivered.put(send.key(), send));
        var latest = new HashMap<Integer, Op>();
        var pairs = new ArrayList<DeliveredPair>();
        for (var delivery : consumer.deliveries()) {
            var send = undelivered.remove(delivery.key());
            if (send == null) {
                continue;
            }
            var before = latest.get(delivery.partition());
            if (before != null && consumer.consumer().confirmed() && send.acknowledged() && !delivery.redelivered()) {
                pairs.add(new DeliveredPair(before, send));
            }
            if (before == null || before.sent() < send.sent()) {
                latest.put(delivery.partition(), send);
            }
        }
        return pairs;
    }

    @Override
    public Optional<String> untested(ConsumerHistory consumer) {
        if (!consumer.consumer().confirmed()) {
            return Optional.of(
                    "the client does not wait for the broker's acknowledgements, so its sends have no order");
        }
        return pairs(consumer).isEmpty() ? Optional.of("no two deliveries could be compared") : Optional.empty();
    }

    @Override
    public String toString() {
        return naming("messages arrive in order");
    }
}
