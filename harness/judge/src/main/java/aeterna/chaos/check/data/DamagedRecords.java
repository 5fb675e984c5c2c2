package aeterna.chaos.check.data;

import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Ledger;
import aeterna.chaos.model.LedgerEvent.ClientNoticed;
import aeterna.chaos.model.LedgerEvent.Notice;
import aeterna.chaos.model.Promise;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.Remark;
import aeterna.chaos.model.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Finds the records that are stored, but wrong, unfinished or unreadable. A loss window excuses none of that. */
public final class DamagedRecords {
    private DamagedRecords() {}

    /** @param one what is said of a single record, and {@code several} of more */
    private record RecordDamage(Set<String> keys, String one, String several, List<Remark> details) {
        String statement() {
            return keys.size() == 1 ? "1 record " + one : keys.size() + " records " + several;
        }
    }

    /** A BROKEN finding if there are any. A wrong value counts even if its write was not acknowledged. */
    public static Optional<Finding> of(Promise promise, History history, Predicate<String> clients) {
        var unreadable = Ledger.unreadable(history, clients);
        var unfinished = Ledger.marked(Ledger.UNFINISHED, history, clients);
        var found = new ArrayList<>(List.of(
                new RecordDamage(
                        Ledger.marked(Ledger.CORRUPTED, history, clients),
                        "is stored with a wrong value",
                        "are stored with a wrong value",
                        List.of()),
                new RecordDamage(
                        unreadable,
                        "is unreadable, while others are served",
                        "are unreadable, while others are served",
                        noticed(history, Notice.RECORDS_UNREADABLE, "")),
                new RecordDamage(
                        unfinished,
                        "did not reach its final state",
                        "did not reach their final state",
                        noticed(history, Notice.RECORDS_UNFINISHED, "the field "))));
        found.removeIf(damage -> damage.keys().isEmpty());
        if (found.isEmpty()) {
            return Optional.empty();
        }
        var keys =
                found.stream().flatMap(damage -> damage.keys().stream()).collect(Collectors.toCollection(TreeSet::new));
        var missing = Ledger.of(history, clients).lost().stream()
                .filter(key -> !keys.contains(key))
                .count();
        var because = found.stream().map(RecordDamage::statement).collect(Collectors.joining(", and "));
        return Optional.of(Finding.of(promise, Verdict.BROKEN, because)
                .asStandalone()
                .with(found.stream()
                        .flatMap(damage -> damage.details().stream())
                        .toList())
                .with(NoAcknowledgedWriteLost.keys(keys, history))
                .with(
                        missing == 0
                                ? List.of()
                                : List.of(Remark.essential(missing + " other acknowledged writes are lost")))
                .withReason(Reason.DATA_LOST));
    }

    private static List<Remark> noticed(History history, Notice kind, String prefix) {
        return history.all(ClientNoticed.class)
                .filter(notice -> notice.kind() == kind)
                .reduce((earlier, later) -> later)
                .map(notice -> List.of(Remark.essential(prefix + notice.text())))
                .orElse(List.of());
    }
}
