package aeterna.chaos.mutation;

import aeterna.chaos.client.ClientSession;
import aeterna.chaos.client.Endpoint;
import aeterna.chaos.client.MessageQueue;
import aeterna.chaos.client.QueueConsumer;
import aeterna.chaos.client.Reply;
import aeterna.chaos.model.Op;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** A queue or a log that is its own endpoint, session and consumer. A subclass decides what it stores and delivers. */
public abstract class InMemoryQueue implements Endpoint, ClientSession, MessageQueue, QueueConsumer {
    static final String CLIENT = "jobs";

    /** How many copies of each key it has. */
    protected final Map<String, Integer> stored = new HashMap<>();

    protected final boolean log;

    protected InMemoryQueue(boolean log) {
        this.log = log;
    }

    @Override
    public Map<String, Integer> storedKeys(String prefix) {
        var found = new HashMap<>(stored);
        found.keySet().removeIf(key -> !key.startsWith(prefix));
        return found;
    }

    @Override
    public boolean retainsMessages() {
        return log;
    }

    @Override
    public QueueConsumer subscribe(Duration within) {
        return this;
    }

    @Override
    public Optional<MessageQueue> queue() {
        return Optional.of(this);
    }

    @Override
    public ClientSession open(Op.Connection connection) {
        return this;
    }

    @Override
    public Reply read(Duration within) {
        return ping();
    }

    @Override
    public Reply ping() {
        return Reply.ok("", 0);
    }

    @Override
    public void close() {
        // It has no connections.
    }

    @Override
    public String toString() {
        return CLIENT;
    }
}
