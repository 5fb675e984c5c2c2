package aeterna.chaos.check.data;

import aeterna.chaos.model.History;
import aeterna.chaos.model.Op;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A time in which a partition delivered nothing, although an acknowledged message was waiting in it.
 *
 * @param length without the delay that the consumer itself may have caused
 */
public record DeliveryGap(String endpoint, Duration length) {
    /** The longest gap of any consumer between the injection and the final drain. */
    public static Optional<DeliveryGap> longest(History history) {
        return ConsumerHistory.of(history, writer -> true).stream()
                .flatMap(consumer -> of(consumer, history.injectedAt().orElseThrow()).stream())
                .max(Comparator.comparing(DeliveryGap::length));
    }

    private static List<DeliveryGap> of(ConsumerHistory queue, long injected) {
        var acknowledged =
                queue.sends().filter(Op::acknowledged).collect(Collectors.toMap(Op::key, Op::ended, Math::min));
        var previous = new HashMap<Integer, Long>();
        var gaps = new ArrayList<DeliveryGap>();
        for (var delivery : queue.deliveries()) {
            // A redelivery, or a message that nobody was told of, does not end the wait for the others.
            var sent = acknowledged.remove(delivery.key());
            if (sent != null && !delivery.draining() && delivery.at() > injected) {
                var since = Math.max(sent, previous.getOrDefault(delivery.partition(), injected));
                gaps.add(new DeliveryGap(
                        delivery.endpoint(),
                        Duration.ofNanos(delivery.at() - since)
                                .minus(queue.consumer().delay())));
                previous.put(delivery.partition(), delivery.at());
            }
        }
        return gaps;
    }
}
