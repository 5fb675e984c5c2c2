package aeterna.chaos.run;

import aeterna.chaos.model.Client;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.JudgeSettings;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Recorder;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Whether the clients are served at this moment, by their latest requests: decides when to go on, and measures nothing. Thread-safe. */
final class ClientHealth implements Recorder {

    /** The pause in an overload that is long enough to be its end: four of the looks at the processors. */
    private static final Duration RESTED = Duration.ofSeconds(2);

    private final Map<String, ServedClient> clients = new LinkedHashMap<>();
    private Optional<Entry.Saturated> overload = Optional.empty();

    private final JudgeSettings settings;

    ClientHealth(JudgeSettings settings) {
        this.settings = settings;
    }

    @Override
    public synchronized void record(Entry entry) {
        if (entry instanceof Entry.ClientBegan began && began.client().outside()) {
            clients.put(began.client().name(), new ServedClient(began.client(), settings));
        } else if (entry instanceof Entry.ClientEnded ended) {
            clients.remove(ended.client());
        } else if (entry instanceof Entry.Saturated saturated) {
            overload = Optional.of(saturated);
        } else if (entry instanceof Op op) {
            // A zone's own clients are in the dark by right when their zone is.
            Optional.ofNullable(clients.get(op.client())).ifPresent(servedClient -> servedClient.add(op));
        }
    }

    /** The first client that has not had that many OK requests yet, and why; empty when all have. */
    synchronized Optional<String> firstNotWarmedUp(int requests) {
        if (clients.isEmpty()) {
            return Optional.of("no client started");
        }
        return clients.values().stream()
                .filter(servedClient -> servedClient.oks < requests)
                .map(servedClient -> servedClient.client + " had " + servedClient.oks + " of " + requests
                        + " successful requests" + servedClient.lastError())
                .findFirst();
    }

    /** Whether every client is served, and has been for its settled window after {@code since}. */
    synchronized boolean served(long since, long now) {
        return firstUnserved(since, now).isEmpty();
    }

    private Optional<String> firstUnserved(long since, long now) {
        return clients.values().stream()
                .filter(servedClient -> !servedClient.served(since, now))
                .map(servedClient -> servedClient.client + " gets no successful responses" + servedClient.lastError())
                .findFirst();
    }

    /**
     * Whether every client has shown how what began before that moment ended: only requests that are due later, and are OK, show it.
     */
    synchronized boolean decided(long moment, long now) {
        return clients.values().stream().allMatch(servedClient -> servedClient.servedBeyond(moment, now));
    }

    /**
     * What is not calm yet: a client that could not keep its schedule or was not served in its latest settled window, or a testbed's
     * machine without a processor to spare. Empty when all are calm.
     */
    synchronized Optional<String> firstUnsettled(long since, long now) {
        return clients.values().stream()
                .filter(servedClient -> servedClient.lateRecently(now))
                .map(servedClient -> servedClient.client + " fell behind its request schedule")
                .findFirst()
                .or(() -> firstUnserved(since, now))
                .or(() -> overload.filter(last -> last.at() >= now - RESTED.toNanos())
                        .map(last -> "the testbed's host had no idle CPU"));
    }

    /** Whether every client gets some answers, however many errors it gets too. */
    synchronized boolean answered(long now) {
        return firstUnanswered(now).isEmpty();
    }

    /** The first client without a recent successful response; empty if all have one. */
    synchronized Optional<String> firstUnanswered(long now) {
        return clients.values().stream()
                .filter(servedClient -> !servedClient.answered(now))
                .map(servedClient -> servedClient.client + " gets no successful responses" + servedClient.lastError())
                .findFirst();
    }

    /** The first client that has not been within its error budget for the given time, and why; empty if all have. */
    synchronized Optional<String> firstOverBudget(Function<Client, Duration> quiet, long since, long now) {
        return clients.values().stream()
                .filter(servedClient -> now - Math.max(since, servedClient.overBudgetAt)
                        < quiet.apply(servedClient.client).toNanos())
                .map(servedClient -> servedClient.client + " is over its error budget" + servedClient.lastError())
                .findFirst();
    }

    /** The longest time for which a client has been over its budget since that moment without a window's break. */
    synchronized Duration longestOverBudget(long since) {
        return Duration.ofNanos(clients.values().stream()
                .filter(servedClient -> servedClient.overBudgetAt > since)
                .mapToLong(servedClient -> servedClient.overBudgetAt - Math.max(since, servedClient.overBudgetFrom))
                .max()
                .orElse(0));
    }

    /** Every client that began. */
    synchronized Collection<Client> clients() {
        return clients.values().stream()
                .map(servedClient -> servedClient.client)
                .toList();
    }
}
