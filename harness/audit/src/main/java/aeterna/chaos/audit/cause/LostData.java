package aeterna.chaos.audit.cause;

import aeterna.chaos.model.Client;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.Ledger;
import aeterna.chaos.model.LedgerEvent;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Reason;
import java.util.Optional;

/** The causes of acknowledged writes that are gone. */
record LostData(Facts facts) {
    Optional<FoundCause> cause(Finding finding) {
        var emptied = facts.history.externalClients().stream()
                .filter(client -> client.kind() == Op.Kind.WRITE)
                .filter(client -> finding.reason() == Reason.OLD_DATA_LOST || lostOldWrites(client))
                .toList();
        if (emptied.isEmpty()) {
            return facts.hit().stream()
                    .filter(any -> !onlyUnfinishedOrUnreadable())
                    .flatMap(workload -> asynchronous(workload).stream())
                    .findFirst();
        }
        var path = emptied.stream()
                .flatMap(client -> Hop.of(facts, client).stream())
                .toList();
        var restarted = path.stream()
                .flatMap(hop -> hop.behind().stream())
                .distinct()
                .filter(workload -> workload.written().isPresent()
                        && workload.before().stream()
                                .anyMatch(pod -> pod.stopped() < facts.end
                                        || !pod.restarts().isEmpty()))
                .toList();
        // A caller that was restarted together with its store is not where the data was.
        var stores = restarted.stream()
                .filter(workload -> path.stream()
                        .noneMatch(hop -> hop.caller().equals(Optional.of(workload))
                                && hop.behind().stream().anyMatch(restarted::contains)))
                .toList();
        return stores.size() == 1 ? new DataLocation(facts, stores.get(0)).cause() : Optional.empty();
    }

    /** Such records are stored, so no failover has dropped them. */
    private boolean onlyUnfinishedOrUnreadable() {
        var stored = Ledger.marked(Ledger.UNFINISHED, facts.history, client -> true);
        stored.addAll(Ledger.marked(Ledger.UNREADABLE, facts.history, client -> true));
        return !stored.isEmpty() && stored.containsAll(Ledger.of(facts.history).lost());
    }

    /** A restart loses data for good, but keys that only the release lacked are back after the rollback. */
    boolean wasHiddenByUpgrade(Finding finding) {
        return facts.history.isUpgrade()
                && (finding.reason() == Reason.OLD_DATA_LOST
                        || facts.history.all(LedgerEvent.OldKeysRead.class).anyMatch(this::missedKeysThatAreBack));
    }

    private boolean missedKeysThatAreBack(LedgerEvent.OldKeysRead early) {
        var atEnd = facts.history
                .all(Entry.ReadBack.class)
                .filter(read -> read.client().equals(early.client()) && read.authoritative())
                .toList();
        return early.rollback() > 0
                && early.loss().filter(loss -> loss.oldest() < facts.fault).isPresent()
                && !atEnd.isEmpty()
                && facts.history
                        .all(Op.class)
                        .filter(op ->
                                op.client().equals(early.client()) && op.acknowledged() && op.ended() < facts.fault)
                        .allMatch(op ->
                                atEnd.stream().allMatch(read -> read.copies().getOrDefault(op.key(), 0) > 0));
    }

    /** If the same pod leads again, it lost the writes from its own disk. */
    private Optional<FoundCause> asynchronous(PodSet workload) {
        var promoted = facts.history
                .all(Entry.RoleChanged.class)
                .filter(role -> role.at() > facts.fault && role.leads())
                .anyMatch(role ->
                        workload.before().stream().anyMatch(pod -> pod.name().equals(role.pod()) && !facts.isHit(pod)));
        return facts.audit(workload, "acknowledged-alone")
                .filter(any -> promoted)
                .map(found -> FoundCause.of(
                                "asynchronous-replication",
                                workload,
                                Optional.of(found.place()),
                                workload.title()
                                        + " acknowledges writes before a standby has them, and a standby took over.")
                        .fixedBy(Fixes.advice(found)));
    }

    /** A store that started empty loses its oldest writes. Replication lag and write buffers lose only the latest. */
    private boolean lostOldWrites(Client client) {
        var before = facts.history.ops(client).stream()
                .filter(op -> op.acknowledged() && op.ended() < facts.fault)
                .toList();
        var oldest = before.subList(0, before.size() / 3);
        return !oldest.isEmpty()
                && facts.history
                        .all(Entry.ReadBack.class)
                        .filter(read -> read.client().equals(client.name()) && read.authoritative())
                        .anyMatch(read -> 4
                                        * oldest.stream()
                                                .filter(op -> read.copies().getOrDefault(op.key(), 0) == 0)
                                                .count()
                                >= oldest.size());
    }
}
