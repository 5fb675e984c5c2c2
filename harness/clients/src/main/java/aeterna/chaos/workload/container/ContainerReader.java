package aeterna.chaos.workload.container;

import aeterna.chaos.client.KeyLookup;
import aeterna.chaos.client.SavedValues;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.workload.Reader;
import aeterna.chaos.workload.process.ClientProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Reads a container client's writes back through a new instance, so that nothing that the writer remembered can stand in for the store.
 * There is a result only when every key has a definite answer: a read-back that ends early is unreadable, not data loss. Thread-safe.
 */
final class ContainerReader implements Reader, AutoCloseable {
    private static final int MOST_INSTANCES = 3;
    private static final Duration POLL = Duration.ofMillis(20);

    private final Supplier<ClientProcess> instances;
    private final SavedValues saved;
    private final Timekeeper time;
    private final List<String> sent = new ArrayList<>();
    private ClientProcess process;
    private KeySearch search;
    private int started;
    private boolean abandoned;

    ContainerReader(Supplier<ClientProcess> instances, SavedValues saved, Timekeeper time) {
        this.saved = saved;
        this.instances = instances;
        this.time = time;
    }

    /** Notes a key that the client was asked to write, whatever the outcome. */
    synchronized void sent(String key) {
        sent.add(key);
    }

    @Override
    public List<Found> read(String prefix) throws Exception {
        return find(prefix, sent);
    }

    @Override
    public List<Found> readAgain(String prefix, Set<String> missing) throws Exception {
        return find(prefix, missing);
    }

    @Override
    public Optional<SavedValues> savedValues() {
        return Optional.of(saved);
    }

    /** Only a new instance is certain to open a new connection. */
    @Override
    public Optional<KeyLookup> lookup() {
        return Optional.of(keys -> {
            try (var instance = nextInstance()) {
                var sample = new KeySearch(keys);
                sample.resume(instance);
                while (!sample.idle()) {
                    time.pause(POLL);
                }
                return sample.answers(keys);
            }
        });
    }

    private synchronized ClientProcess nextInstance() throws IOException {
        if (abandoned) {
            throw new IOException("the read-back has ended");
        }
        if (process != null) {
            process.close();
        }
        process = instances.get();
        return process;
    }

    /** Empty if the client is beyond use, so that the runner stops retrying. */
    private List<Found> find(String prefix, Collection<String> keys) throws IOException, InterruptedException {
        var neverWritten = prefix + "zzzzzzzz";
        KeySearch current;
        ClientProcess instance;
        synchronized (this) {
            if (!haveInstance()) {
                return List.of();
            }
            if (search == null) {
                var all = new ArrayList<>(keys);
                all.add(neverWritten);
                search = new KeySearch(all);
            }
            current = search;
            instance = process;
        }
        current.resume(instance);
        while (!current.idle()) {
            time.pause(POLL);
        }
        return result(current, instance, neverWritten);
    }

    private synchronized List<Found> result(KeySearch ended, ClientProcess instance, String neverWritten)
            throws IOException {
        if (ended.found().containsKey(neverWritten)) {
            abandoned = true;
            throw new IOException("the container client found the key " + neverWritten + ", which was never written");
        }
        if (ended.unanswered() > 0) {
            throw new IOException("the read-back of a container client is incomplete: "
                    + instance.failure().map(why -> "the client " + why).orElseGet(ended::lastError));
        }
        search = null;
        return List.of(new Found("through the container client", true, ended.found()));
    }

    private boolean haveInstance() {
        if (process != null && process.failure().isPresent()) {
            process.close();
            process = null;
        }
        if (process == null && !abandoned && started < MOST_INSTANCES) {
            started++;
            process = instances.get();
        }
        return process != null && !abandoned;
    }

    @Override
    public synchronized void close() {
        abandoned = true;
        if (process != null) {
            process.close();
        }
    }
}
