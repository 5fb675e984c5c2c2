package aeterna.chaos.workload;

import aeterna.chaos.model.Client;
import aeterna.chaos.model.ClientOrigin;
import aeterna.chaos.model.KeyOp;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/** The data of a client that writes each key once. */
record InsertedKeys(Client writer, LedgerKeys own, ClientLedger ledger, Reader reader) implements WrittenData {

    private static final Set<Long> STORED = Set.of(PRESENT);

    /** A lookup that times out loses all its answers. */
    private static final int LOOKED_UP = 500;

    @Override
    public String client() {
        return writer.name();
    }

    @Override
    public boolean insertedFrom(ClientOrigin origin) {
        return writer.writesFrom(origin);
    }

    @Override
    public boolean expired(long acknowledged, long moment) {
        return writer.expired(acknowledged - writer.deadline().toNanos(), moment);
    }

    @Override
    public boolean overwritten() {
        return false;
    }

    @Override
    public List<LedgerKey> expected() {
        return ledger.presumedStored().entrySet().stream()
                .map(write -> new LedgerKey(write.getKey(), STORED, write.getValue(), ""))
                .toList();
    }

    @Override
    public List<LedgerKey> soFar() {
        return expected();
    }

    /** A lookup is preferred: it costs the same however much is stored, and never answers from an earlier read. */
    @Override
    public void read(List<String> keys, BiConsumer<String, Long> answers) throws Exception {
        var lookup = reader.lookup();
        if (lookup.isPresent()) {
            lookup.get()
                    .find(keys.subList(0, Math.min(keys.size(), LOOKED_UP)))
                    .forEach((key, found) -> answers.accept(key, found ? PRESENT : KeyOp.ABSENT));
            return;
        }
        var byPrefix = keys.stream().collect(Collectors.groupingBy(LedgerKeys::prefixOf, Collectors.toSet()));
        for (var group : byPrefix.entrySet()) {
            var places = reader.readStored(group.getKey(), group.getValue()).stream()
                    .filter(Reader.Found::authoritative)
                    .toList();
            for (var key : group.getValue()) {
                places.stream()
                        .mapToInt(place -> place.copies().getOrDefault(key, 0))
                        .max()
                        .ifPresent(copies -> answers.accept(key, copies > 0 ? PRESENT : KeyOp.ABSENT));
            }
        }
    }

    @Override
    public void forget() {
        reader.forget(own.prefix());
    }

    @Override
    public LedgerKey handOver(LedgerKey key) {
        return reader.savedValues()
                .map(saved -> new LedgerKey(
                        key.key(), key.allowed(), key.acknowledged(), key.origin(), saved.take(key.key())))
                .orElse(key);
    }

    @Override
    public void recall(LedgerKey key) {
        reader.savedValues().ifPresent(saved -> saved.recall(key.key(), key.saved()));
    }
}
