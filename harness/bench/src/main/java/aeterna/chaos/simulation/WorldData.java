package aeterna.chaos.simulation;

import static aeterna.chaos.simulation.WorldExperiment.seconds;

import aeterna.chaos.simulation.truth.Trait.Corruption;
import aeterna.chaos.simulation.truth.Trait.EmptyReplica;
import aeterna.chaos.simulation.truth.Trait.LostTail;
import aeterna.chaos.simulation.truth.Trait.UnreadableStore;
import aeterna.chaos.simulation.truth.Trait.VisibilityLag;
import aeterna.chaos.simulation.truth.Trait.WriteDamage;
import aeterna.chaos.simulation.truth.World;
import aeterna.chaos.time.Clock;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The keys that a world's replicas have. */
final class WorldData {
    private record StoredWrite(int number, long stored, long visible, int copies) {}

    private final Map<String, StoredWrite> writes = new HashMap<>();
    private final Deque<Corruption> corruptions = new ArrayDeque<>();
    private final WorldFault fault;
    private final Clock clock;
    private final int replicas;
    private final long lag;
    private final boolean unreadable;
    private final EmptyReplica replacement;
    private int writesBeforeFault;

    WorldData(World world, WorldFault fault, WorldPods pods, Clock clock) {
        this.fault = fault;
        this.clock = clock;
        replicas = world.replicas();
        lag = seconds(world.first(VisibilityLag.class)
                        .map(VisibilityLag::seconds)
                        .orElse(0.0))
                .toNanos();
        unreadable = world.first(UnreadableStore.class).isPresent();
        replacement = world.first(EmptyReplica.class).orElse(new EmptyReplica(0, true));
        world.all(Corruption.class)
                .forEach(corruption -> corruptions.addAll(Collections.nCopies(corruption.writes(), corruption)));
        world.all(LostTail.class)
                .forEach(tail -> fault.onInjection(step -> {
                    var cut = clock.nanos() - seconds(tail.seconds()).toNanos();
                    writes.values().removeIf(write -> write.stored() > cut);
                }));
        if (!replacement.ready()) {
            fault.at(0, () -> pods.set(WorldPods.replica(replicas - 1), false));
            fault.at(replacement.refill(), () -> pods.set(WorldPods.replica(replicas - 1), true));
        }
    }

    /** The first injection deletes that share of the writes so far, from the oldest. */
    void loseAtFault(double share) {
        var last = share * writesBeforeFault;
        fault.at(0, () -> writes.values().removeIf(write -> write.number() > 0 && write.number() <= last));
    }

    /** The Service routes to that many replicas, from the first. */
    int readyReplicas() {
        return refilling() && !replacement.ready() ? replicas - 1 : replicas;
    }

    private boolean refilling() {
        return fault.now() >= 0 && fault.now() < replacement.refill();
    }

    /**
     * Returns whether the store acknowledges the write.
     *
     * @param answered whether the client gets the response; only then would a corruption break a promise
     */
    boolean write(String key, boolean answered) {
        var damage = answered
                        && !corruptions.isEmpty()
                        && fault.now() >= corruptions.peek().from()
                ? corruptions.remove().damage()
                : null;
        var now = clock.nanos();
        if (fault.now() < 0) {
            writes.put(key, new StoredWrite(++writesBeforeFault, now, now, 1));
        } else if (damage != WriteDamage.LOST) {
            writes.put(key, new StoredWrite(0, now, now + lag, damage == WriteDamage.DUPLICATED ? 2 : 1));
        }
        return damage != WriteDamage.STORED_BUT_REFUSED;
    }

    boolean readable() {
        return !unreadable || fault.now() < 0;
    }

    int copies(String key, int replica) {
        var write = writes.get(key);
        if (write == null || write.visible() > clock.nanos()) {
            return 0;
        }
        var copied = replacement.refill() >= World.FOREVER ? 0 : writesBeforeFault * fault.now() / replacement.refill();
        return replica >= replicas - replacement.replicas() && refilling() && write.number() > copied
                ? 0
                : write.copies();
    }

    /** Looks up each wanted key on the replica that the route picks for it. */
    Map<String, Integer> find(Predicate<String> wanted, IntSupplier route) throws IOException {
        requireReadable();
        var found = new HashMap<String, Integer>();
        for (var key : writes.keySet()) {
            var copies = wanted.test(key) ? copies(key, route.getAsInt()) : 0;
            if (copies > 0) {
                found.put(key, copies);
            }
        }
        return found;
    }

    Map<String, Boolean> lookUp(Collection<String> keys, int replica) throws IOException {
        requireReadable();
        return keys.stream().collect(Collectors.toMap(key -> key, key -> copies(key, replica) > 0));
    }

    private void requireReadable() throws IOException {
        if (!readable()) {
            throw new IOException("the store does not respond");
        }
    }
}
