package aeterna.chaos.check.data;

import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Ledger;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.Verdict;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Judges a database that was restored to a point in time: every write acknowledged before the point is in it, and none that was
 * sent after it. What was under way at the point may be in it or not.
 */
public record RestoredExactly() implements SafetyPromise {
    @Override
    public String id() {
        return "exactRestore";
    }

    @Override
    public Finding judge(History history) {
        var points = history.all(Entry.RestorePoint.class).toList();
        var copies = points.stream().map(Entry.RestorePoint::copy).collect(Collectors.toSet());
        Map<String, Set<String>> restored = new HashMap<>();
        history.all(Entry.ReadBack.class)
                .filter(read -> copies.contains(read.instance()))
                .forEach(read -> restored.computeIfAbsent(read.client(), client -> new HashSet<>())
                        .addAll(read.copies().keySet()));
        if (restored.isEmpty()) {
            return Finding.of(this, Verdict.VOID, "nothing was restored");
        }
        var point = points.get(0).at();
        var missing = new ArrayList<String>();
        var surplus = new ArrayList<String>();
        var before = 0;
        var after = 0;
        for (var op : Ledger.writes(history)
                .filter(op -> restored.containsKey(op.client()))
                .toList()) {
            var there = restored.get(op.client()).contains(op.key());
            if (op.acknowledged() && op.ended() < point) {
                before++;
                if (!there) {
                    missing.add(op.key());
                }
            } else if (op.sent() > point) {
                after += op.acknowledged() ? 1 : 0;
                if (there) {
                    surplus.add(op.key());
                }
            }
        }
        if (before == 0 || after == 0) {
            return Finding.of(
                    this,
                    Verdict.VOID,
                    "too few writes: " + before + " were acknowledged before the restore point, and " + after
                            + " after it");
        }
        if (missing.isEmpty() && surplus.isEmpty()) {
            return Finding.of(
                    this,
                    Verdict.HELD,
                    "all " + before + " writes acknowledged before the restore point were restored, and none of the "
                            + after + " after it");
        }
        var because = missing.size() + " of " + before + " writes acknowledged before the restore point are missing"
                + some(missing) + ", " + surplus.size() + " sent after it were restored" + some(surplus);
        return Finding.of(this, Verdict.BROKEN, because).withReason(Reason.WRONG_RESTORE);
    }

    private static String some(ArrayList<String> keys) {
        return keys.isEmpty() ? "" : " (" + keys.get(0) + (keys.size() > 1 ? ", …" : "") + ")";
    }

    @Override
    public String toString() {
        return "restored to the point exactly";
    }

    @Override
    public String label() {
        return "the point-in-time restore is exact";
    }
}
