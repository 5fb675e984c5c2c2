package aeterna.chaos.simulation;

import aeterna.chaos.client.QueueMessage;
import aeterna.chaos.client.Reply;
import aeterna.chaos.mutation.InMemoryQueue;
import aeterna.chaos.simulation.truth.Trait.Broker;
import aeterna.chaos.simulation.truth.Trait.QueueStall;
import aeterna.chaos.simulation.truth.Trait.StallType;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** A world's queue or log. It acknowledges and keeps every message, but may deliver it late. */
final class WorldQueue extends InMemoryQueue {
    private static final double TRICKLE_INTERVAL = 5;

    private final int partitions;
    private final QueueStall stall;
    private final WorldFault fault;
    private final Set<QueueMessage> ready = new LinkedHashSet<>();
    private final Set<QueueMessage> held = new LinkedHashSet<>();
    private final Set<Integer> holding = new HashSet<>();
    private double trickled;

    WorldQueue(Broker broker, Optional<QueueStall> stall, WorldFault fault) {
        super(broker.log());
        partitions = broker.partitions();
        this.stall = stall.orElse(new QueueStall(StallType.SILENT, 0, 0, 0));
        this.fault = fault;
    }

    private boolean stalled() {
        return fault.now() >= stall.from() && fault.now() < stall.until();
    }

    @Override
    public Reply write(String key, Duration within) {
        var partition = stored.size() % partitions;
        var message = new QueueMessage(key, partition, log ? stored.size() : QueueMessage.NO_OFFSET, false);
        stored.put(key, 1);
        var hit = stalled()
                && partition < stall.partitions()
                && (stall.type() != StallType.ONE_MESSAGE || holding.add(partition));
        (hit ? held : ready).add(message);
        return ping();
    }

    @Override
    public List<QueueMessage> poll(int most, Duration within) {
        if (!stalled()) {
            ready.addAll(take(held, held.size()));
        } else if (stall.type() == StallType.TRICKLE && fault.now() >= trickled + TRICKLE_INTERVAL) {
            trickled = fault.now();
            ready.addAll(take(held, 1));
        }
        return take(ready, most);
    }

    private static List<QueueMessage> take(Set<QueueMessage> messages, int most) {
        var first = messages.stream().limit(most).toList();
        first.forEach(messages::remove);
        return first;
    }

    @Override
    public void acknowledge(Duration within) {
        // It never delivers a message again.
    }

    @Override
    public void markEnd(Duration within) {
        // The writers have stopped, so the end no longer moves.
    }

    @Override
    public boolean reachedEnd(Duration within) {
        return ready.isEmpty() && held.isEmpty();
    }
}
