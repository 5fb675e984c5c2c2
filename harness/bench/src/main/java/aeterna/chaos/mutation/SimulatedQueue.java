package aeterna.chaos.mutation;

import aeterna.chaos.client.QueueMessage;
import aeterna.chaos.client.Reply;
import aeterna.chaos.model.ClientOrigin;
import aeterna.chaos.model.Op;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** A queue or a log behind the real clients and consumer. It is sound unless it is given a quirk. */
final class SimulatedQueue extends InMemoryQueue {
    /** What can happen to a send or a poll. */
    enum QueueQuirk {
        DROPS_BACKLOG,
        STORES_TWICE,
        JUMPS_AHEAD,
        OTHER_PARTITION,
        REUSES_OFFSET,
        REDELIVERS,
        REQUEUES_UNSEEN,
        SKIPS,
        DROPS_CONSUMED,
        DELIVERS_ONLY_IN_DRAIN,
        CANNOT_DRAIN,
        ACK_FAILS
    }

    private final SimulatedFault fault;
    private final ClientNaming naming;
    private final Map<QueueQuirk, When> quirks = new EnumMap<>(QueueQuirk.class);
    private final Deque<QueueMessage> ready = new ArrayDeque<>();
    private long offset;
    private boolean draining;

    SimulatedQueue(SimulatedFault fault, boolean log, ClientNaming naming) {
        super(log);
        this.fault = fault;
        this.naming = naming;
        // What an earlier experiment left behind must not count.
        ready.addAll(Collections.nCopies(2, new QueueMessage("earlier", 0, QueueMessage.NO_OFFSET, false)));
    }

    SimulatedQueue with(QueueQuirk quirk, When when) {
        quirks.put(quirk, when);
        return this;
    }

    private boolean now(QueueQuirk quirk) {
        return quirks.containsKey(quirk) && quirks.get(quirk).test(fault.now());
    }

    @Override
    public Reply write(String key, Duration within) {
        if (now(QueueQuirk.DROPS_BACKLOG) && ready.size() > 30) {
            ready.removeFirst();
        }
        for (var copies = now(QueueQuirk.STORES_TWICE) ? 2 : 1; copies > 0; copies--) {
            offset += now(QueueQuirk.REUSES_OFFSET) ? 0 : 1;
            var partition = now(QueueQuirk.OTHER_PARTITION) ? (int) offset : 0;
            var message = new QueueMessage(key, partition, log ? offset : QueueMessage.NO_OFFSET, false);
            if (now(QueueQuirk.JUMPS_AHEAD)) {
                ready.addFirst(message);
            } else {
                ready.addLast(message);
            }
            stored.merge(key, 1, Integer::sum);
        }
        return ping();
    }

    @Override
    public List<QueueMessage> poll(int most, Duration within) {
        var batch = new ArrayList<QueueMessage>();
        while (batch.size() < most && !ready.isEmpty() && (draining || !now(QueueQuirk.DELIVERS_ONLY_IN_DRAIN))) {
            batch.add(ready.removeFirst());
        }
        for (var message : batch) {
            if (now(QueueQuirk.REDELIVERS) || now(QueueQuirk.REQUEUES_UNSEEN)) {
                ready.addLast(new QueueMessage(message.key(), message.partition(), message.offset(), !log));
            } else if (!log || now(QueueQuirk.DROPS_CONSUMED)) {
                stored.remove(message.key());
            }
        }
        return now(QueueQuirk.SKIPS) || now(QueueQuirk.REQUEUES_UNSEEN) ? List.of() : batch;
    }

    @Override
    public void acknowledge(Duration within) throws IOException {
        if (now(QueueQuirk.ACK_FAILS)) {
            throw new IOException("connection reset");
        }
    }

    @Override
    public void markEnd(Duration within) throws IOException {
        if (now(QueueQuirk.CANNOT_DRAIN)) {
            throw new IOException("no leader");
        }
        draining = true;
    }

    @Override
    public boolean reachedEnd(Duration within) {
        return ready.isEmpty();
    }

    @Override
    public ClientOrigin clientOrigin() {
        return naming.origin(toString(), Op.Connection.NEW);
    }
}
