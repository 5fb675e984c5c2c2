package aeterna.chaos.workload;

import aeterna.chaos.client.KeyLookup;
import aeterna.chaos.client.Replicas;
import aeterna.chaos.model.Client;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.LedgerEvent.ReplicaRead;
import aeterna.chaos.model.LedgerEvent.ReplicaState;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Recorder;
import aeterna.chaos.model.Words;
import aeterna.chaos.time.Clock;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Checks that every Ready replica has the writes that the read-back found on any of them. It reads each pod if it can, and otherwise
 * samples through new connections. Thread-safe.
 */
final class ReplicaCheck implements AutoCloseable {
    /** Well below the limit of one read-back attempt. */
    private static final Duration STEP = Duration.ofSeconds(5);

    private final String client;
    private final Comparator<String> order;
    private final Reader reader;
    private final Clock clock;
    private final Recorder recorder;
    private final Map<String, ReplicaScan> scans = new TreeMap<>();
    private final Map<String, RecordedState> recorded = new HashMap<>();
    private final Set<ReplicaScan> givenUp = new HashSet<>();
    private final Set<String> suspects = new HashSet<>();
    private final AtomicBoolean busy = new AtomicBoolean();
    private Map<String, Long> stored = Map.of();
    private ReplicaSample sample;
    private volatile Optional<Replicas> replicas = Optional.empty();
    private volatile boolean unfinished;
    private volatile long progress;
    private volatile boolean closed;

    private record RecordedState(ReplicaState state, boolean complete) {}

    ReplicaCheck(Client client, Reader reader, Clock clock, Recorder recorder) {
        this.client = client.name();
        // The two writers of an endpoint are read back at the same time, so they begin with different pods.
        order = client.connection() == Op.Connection.NEW ? Comparator.naturalOrder() : Comparator.reverseOrder();
        this.reader = reader;
        this.clock = clock;
        this.recorder = recorder;
    }

    /**
     * @param keys the stored keys, and when each was acknowledged
     * @param missedOnce those that the read-back found only on a retry
     */
    void begin(Map<String, Long> keys, Set<String> missedOnce) {
        stored = keys;
        suspects.addAll(missedOnce);
        replicas = reader.replicas();
        unfinished = !keys.isEmpty() && (replicas.isPresent() || startSample());
    }

    boolean unfinished() {
        return unfinished && !closed;
    }

    /** Reads for a few seconds. Does nothing while an attempt that timed out is still running. */
    void advance() throws Exception {
        if (!busy.compareAndSet(false, true)) {
            return;
        }
        try {
            var until = clock.nanos() + STEP.toNanos();
            unfinished = sample == null ? scan(until) : sample(until);
        } finally {
            progress = scans.values().stream().mapToLong(ReplicaScan::answers).sum();
            busy.set(false);
        }
    }

    /** Grows while pods are read for the first time. */
    long progress() {
        return progress;
    }

    /** True if there is more to read. */
    private boolean sample(long until) throws Exception {
        try {
            sample.advance(until);
        } catch (Exception failed) {
            recordChange("", ReplicaState.UNREADABLE, sample.missing());
            throw failed;
        }
        var missing = sample.missing();
        if (missing.isEmpty() && sample.keepsFailing()) {
            recordChange("", ReplicaState.UNREADABLE, missing);
        } else if (sample.settled() || !missing.isEmpty() || recorded.containsKey("")) {
            recordChange("", sample.settled() ? ReplicaState.SETTLED : ReplicaState.CATCHING_UP, missing);
        }
        return !sample.settled();
    }

    /** True if there is more to read. */
    private boolean scan(long until) throws Exception {
        var ready = new TreeMap<String, KeyLookup>(order);
        try {
            ready.putAll(replicas.orElseThrow().ready());
        } catch (IOException | RuntimeException failed) {
            if (!scans.isEmpty()) {
                throw failed;
            }
            trouble("single pods", Words.withCause(failed));
            return startSample();
        }
        for (var pod : List.copyOf(scans.keySet())) {
            if (!ready.containsKey(pod)) {
                scans.remove(pod);
                recordChange(pod, ReplicaState.NOT_READY, List.of());
            }
        }
        // A single pod has already been read through the Service.
        if (ready.size() > 1 || !scans.isEmpty()) {
            for (var pod : ready.entrySet()) {
                scanPod(pod.getKey(), pod.getValue(), until);
            }
        }
        return !scans.values().stream().allMatch(this::finished) || (inconclusive() && startSample());
    }

    private void scanPod(String pod, KeyLookup lookup, long until) throws InterruptedException {
        var scan = scans.computeIfAbsent(pod, name -> new ReplicaScan(stored, clock));
        if (!finished(scan)) {
            scan.advance(lookup, until);
            suspects.addAll(scan.missing());
            var failure = failure(scan);
            failure.ifPresent(why -> trouble("pod " + pod, why));
            recordChange(
                    pod,
                    failure.isPresent()
                            ? ReplicaState.UNREADABLE
                            : scan.settled() ? ReplicaState.SETTLED : ReplicaState.CATCHING_UP,
                    scan.missing());
        }
    }

    private boolean finished(ReplicaScan scan) {
        return scan.settled() || givenUp.contains(scan);
    }

    /** If no pod answers, they are out of reach. One that fails alone makes the result VOID, so it gets time to recover. */
    private Optional<String> failure(ReplicaScan scan) {
        var reachable = scans.values().stream().anyMatch(any -> any.answers() > 0);
        var failure = scan.failure(reachable ? LedgerReader.LAG : Duration.ZERO);
        failure.ifPresent(why -> givenUp.add(scan));
        return failure;
    }

    /**
     * A key that was found only on a retry may have lagged. Or the pods are proxies, and the retry reached another replica behind them.
     * If every pod lacks keys, they may only answer requests through their Service.
     */
    private boolean inconclusive() {
        var lacking = scans.values().stream()
                .filter(scan -> !scan.missing().isEmpty())
                .count();
        return !givenUp.isEmpty() || (!suspects.isEmpty() && (lacking == 0 || lacking == scans.size()));
    }

    private boolean startSample() {
        reader.lookup().ifPresent(lookup -> sample = new ReplicaSample(lookup, stored, suspects, clock));
        return sample != null;
    }

    private void recordChange(String pod, ReplicaState state, List<String> missing) {
        var outcome = new RecordedState(state, missing.isEmpty());
        if (!outcome.equals(recorded.put(pod, outcome)) && !closed) {
            recorder.record(new ReplicaRead(clock.nanos(), client, pod, state, missing));
        }
    }

    private void trouble(String where, String why) {
        if (!closed) {
            recorder.record(new Entry.Trouble(
                    clock.nanos(),
                    "workload",
                    "the writes of " + client + " cannot be read from " + where + ": " + why));
        }
    }

    @Override
    public void close() {
        closed = true;
        replicas.ifPresent(Replicas::close);
    }
}
