package aeterna.chaos.simulation;

import static aeterna.chaos.simulation.WorldExperiment.seconds;

import aeterna.chaos.check.Promises;
import aeterna.chaos.cluster.UserProgram;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.KeyOp;
import aeterna.chaos.model.Promise;
import aeterna.chaos.simulation.truth.Trait.KeyBehaviour;
import aeterna.chaos.simulation.truth.Trait.KeyGuarantee;
import aeterna.chaos.simulation.truth.Trait.KeyStore;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.workload.CasRegister;
import aeterna.chaos.workload.Clients;
import aeterna.chaos.workload.InstanceReads;
import aeterna.chaos.workload.RegisterClient;
import aeterna.chaos.workload.Workload;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** A store of registers with two replicas, and its container client, for the consistency promises. */
final class WorldKeyStore {
    private static final String NAME = "kv";
    private static final String PRIMARY = "kv-0";
    private static final String REPLICA = "kv-1";
    private static final Duration INTERVAL = Duration.ofMillis(500);
    private static final double LAG = 20;
    private static final double RESTART = 1;
    private static final double REFILLED = 6;

    private final KeyStore store;
    private final WorldFault fault;
    private final WorldPods pods;
    private final Timekeeper time;

    /** Each key's values, by the time at which they become visible. */
    private final Map<String, NavigableMap<Long, Long>> versions = new HashMap<>();

    private boolean stopped;

    WorldKeyStore(KeyStore store, WorldFault fault, WorldPods pods, Timekeeper time) {
        this.store = store;
        this.fault = fault;
        this.pods = pods;
        this.time = time;
        pods.set(PRIMARY, true);
        pods.set(REPLICA, true);
        if (does(KeyBehaviour.EMPTY_WHILE_NOT_READY)) {
            fault.at(0, () -> pods.set(REPLICA, false));
            fault.at(REFILLED, () -> pods.set(REPLICA, true));
        }
    }

    private boolean does(KeyBehaviour behaviour) {
        return store.behaviour() == behaviour;
    }

    Promise promise() {
        return switch (store.guarantee()) {
            case LINEARIZABLE -> Promises.linearizable(NAME);
            case STALE_AT_MOST_A_MINUTE -> Promises.staleReadsAtMost(NAME, Duration.ofMinutes(1));
            case MONOTONIC_READS -> Promises.monotonicReads(NAME);
        };
    }

    Workload workload() {
        var client = RegisterClient.of(NAME, this::program, Clients.DEFAULT_DEADLINE, true);
        return Workload.together(
                store.guarantee() == KeyGuarantee.LINEARIZABLE
                        ? new CasRegister(client, INTERVAL)
                        : new InstanceReads(client, pods.instances(NAME), INTERVAL),
                (clock, recorder) -> new StopListener());
    }

    /** Only an instance that starts after the clients have stopped does the final reads. */
    private UserProgram program(Map<String, String> variables) {
        var host = variables.getOrDefault("CHAOS_HOST", PRIMARY);
        var last = stopped;
        return listener ->
                new WorldProgram(listener, time, true, (words, result) -> result.accept(operate(host, last, words)));
    }

    private String operate(String host, boolean last, String[] words) {
        if (!host.startsWith(NAME) || (last && does(KeyBehaviour.FINAL_READS_FAIL))) {
            return WorldProgram.FAIL;
        }
        var values = versions.computeIfAbsent(words[1], key -> new TreeMap<>(Map.of(0L, KeyOp.ABSENT)));
        if (words[0].equals("get")) {
            var empty = (last && does(KeyBehaviour.LOSES_KEYS)) || (host.equals(REPLICA) && restarting());
            return WorldProgram.OK + ",\"value\":"
                    + values.floorEntry(empty ? 0 : time.nanos()).getValue();
        }
        var compares = words[0].equals("cas");
        var stores = !compares || values.lastEntry().getValue() == Long.parseLong(words[2]);
        if (stores) {
            var lag = does(KeyBehaviour.LAGS_20_SECONDS) && fault.now() >= 0 ? LAG : 0;
            values.put(time.nanos() + seconds(lag).toNanos(), Long.valueOf(words[words.length - 1]));
        }
        return compares ? WorldProgram.OK + ",\"swapped\":" + stores : WorldProgram.OK;
    }

    private boolean restarting() {
        return (does(KeyBehaviour.EMPTY_WHILE_READY) || does(KeyBehaviour.EMPTY_WHILE_NOT_READY))
                && fault.now() >= RESTART
                && fault.now() < REFILLED;
    }

    private final class StopListener implements Workload.Running {
        @Override
        public void stop() {
            stopped = true;
        }

        @Override
        public boolean idle() {
            return true;
        }

        @Override
        public List<Entry.ReadBack> readBack() {
            return List.of();
        }

        @Override
        public void close() {
            stop();
        }
    }
}
