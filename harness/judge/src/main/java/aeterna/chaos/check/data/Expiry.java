package aeterna.chaos.check.data;

import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Ledger;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Promise;
import aeterna.chaos.model.Remark;
import aeterna.chaos.model.Verdict;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** What findings about lost writes say about data that expires. */
public final class Expiry {
    static final Remark HINT =
            Remark.clue("the oldest keys are missing, so if the store deletes data by design, set 'expiry'"
                    + " on the client to the time that it keeps a record");

    /** How far the report of a pod's change can be from its effect on the requests. */
    private static final long REPORTED = Duration.ofSeconds(2).toNanos();

    private Expiry() {}

    /** The hint if the keys are the oldest of their store, it has newer ones, and no restart lies between them; otherwise empty. */
    public static List<Remark> hint(Set<String> missing, History history) {
        var endpoints = history.endpoints();
        var byStore = Ledger.writes(history)
                .filter(Op::acknowledged)
                .collect(Collectors.groupingBy(write -> endpoints.apply(write.client())));
        var expired = Ledger.expired(history, client -> true);
        for (var writes : byStore.values()) {
            var times = writes.stream()
                    .filter(write -> !expired.contains(write.key()))
                    .collect(Collectors.partitioningBy(
                            write -> missing.contains(write.key()), Collectors.summarizingLong(Op::ended)));
            var lost = times.get(true);
            var found = times.get(false);
            if (lost.getCount() > 1
                    && found.getCount() > 0
                    && Ledger.likeExpiry(lost.getMin(), lost.getMax(), found.getMin())
                    && !podChanged(history, lost.getMax(), found.getMin())) {
                return List.of(HINT);
            }
        }
        return List.of();
    }

    /** A store that restarts empty loses its oldest keys too, and an expiry would hide that. */
    private static boolean podChanged(History history, long newestLost, long oldestFound) {
        var from = Math.max(history.injectedAt().orElse(Long.MAX_VALUE), Math.min(newestLost, oldestFound) - REPORTED);
        var to = Math.max(newestLost, oldestFound) + REPORTED;
        return history.all(Entry.PodSeen.class).anyMatch(pod -> from <= pod.at() && pod.at() <= to);
    }

    /** A VOID finding if all that a client wrote before the fault had expired when it was read back. */
    static Optional<Finding> unproven(Promise promise, History history, Predicate<String> clients) {
        var expired = Ledger.expired(history, clients);
        var fault = history.injectedAt().orElse(Long.MAX_VALUE);
        return Ledger.writes(history)
                .filter(write -> !expired.isEmpty() && write.acknowledged() && write.ended() < fault)
                .collect(Collectors.toMap(Op::client, write -> expired.contains(write.key()), Boolean::logicalAnd))
                .entrySet()
                .stream()
                .filter(client -> client.getValue())
                .findFirst()
                .map(client -> Finding.of(
                        promise,
                        Verdict.VOID,
                        "all that " + client.getKey() + " wrote before the fault had passed its 'expiry' at the"
                                + " read-back, so a loss would not show; keep the data for longer than an experiment"));
    }

    /** Describes a read-back that found no loss. */
    public static String readBack(int acknowledged, History history, Predicate<String> clients) {
        var expired = Ledger.expired(history, clients).size();
        var found = expired == 0
                ? "all " + acknowledged + " acknowledged writes were read back"
                : (acknowledged - expired) + " acknowledged writes were read back, and " + expired
                        + " had passed their 'expiry'";
        return found + ReplicaGap.podsRead(history, clients);
    }
}
