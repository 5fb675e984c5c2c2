package aeterna.chaos.check.data;

import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.MicroOp;
import aeterna.chaos.model.Phase;
import aeterna.chaos.model.Promise;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.Transaction;
import aeterna.chaos.model.Transaction.TransactionRole;
import aeterna.chaos.model.Verdict;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Whether transactions tested enough. A database that aborts nearly all of them, or gets one at a time, shows no anomaly either. */
record TransactionCoverage(Promise promise, History history, List<Transaction> transactions) {
    private static final int LEAST = 20;

    /** A VOID finding unless the transactions are enough evidence. */
    Optional<Finding> gap() {
        var client = transactions.get(0).client();
        return missingEvidence(client)
                .map(why -> Finding.of(promise, Verdict.VOID, why))
                .or(() -> unreadKey()
                        .map(key -> Finding.of(
                                        promise,
                                        Verdict.VOID,
                                        "the key k" + key + " of " + client + " has no successful final read")
                                .withReason(Reason.UNREADABLE)));
    }

    private Optional<String> missingEvidence(String client) {
        if (history.injectedAt().isEmpty() || history.began(Phase.READ_BACK).isEmpty()) {
            return Optional.of("no fault was injected, or the run is incomplete");
        }
        var injected = history.injectedAt().orElseThrow();
        // A schedule is complete only after its last step.
        var landed = history.scheduled()
                ? injected
                : history.first(Entry.InjectionDone.class).map(Entry::at).orElse(injected);
        var removal = history.removalBegan().orElse(Long.MAX_VALUE);
        var concurrent = transactions.stream()
                .filter(each -> each.role() == TransactionRole.CONCURRENT)
                .sorted(Comparator.comparingLong(Transaction::sent))
                .toList();
        var writes =
                concurrent.stream().filter(each -> each.ok() && each.writes()).toList();
        var reads = concurrent.stream()
                .filter(each -> each.committedReads().stream()
                        .anyMatch(op -> !op.result().isEmpty()))
                .toList();
        if (writes.stream().noneMatch(each -> each.ended() <= injected)) {
            return Optional.of("no transaction of " + client + " committed a write before the fault");
        }
        if (concurrent.stream().noneMatch(each -> each.ended() >= landed && each.sent() <= removal)) {
            return Optional.of(client + " sent no transaction during the fault");
        }
        if (Stream.of(writes, reads).anyMatch(kind -> kind.stream().noneMatch(each -> each.sent() > landed))) {
            return Optional.of(client + " did not commit both a write and a read after the injection");
        }
        var overlapping = overlapping(concurrent);
        return writes.size() >= LEAST && reads.size() >= LEAST && overlapping >= LEAST
                ? Optional.empty()
                : Optional.of("too few transactions of " + client + " committed: " + writes.size() + " wrote, "
                        + reads.size() + " read data and " + overlapping + " overlapped another; each must be at least "
                        + LEAST + ", so raise the client's rate or observe longer");
    }

    /** How many committed transactions ran at the same time as another transaction. */
    private static int overlapping(List<Transaction> bySent) {
        var count = 0;
        var busyUntil = Long.MIN_VALUE;
        for (var index = 0; index < bySent.size(); index++) {
            var each = bySent.get(index);
            var nextSent = index + 1 < bySent.size() ? bySent.get(index + 1).sent() : Long.MAX_VALUE;
            count += each.ok() && (each.sent() < busyUntil || nextSent < each.ended()) ? 1 : 0;
            busyUntil = Math.max(busyUntil, each.ended());
        }
        return count;
    }

    private Optional<Integer> unreadKey() {
        var read = transactions.stream()
                .filter(Transaction::finalRead)
                .flatMap(each -> each.committedReads().stream())
                .map(MicroOp::key)
                .collect(Collectors.toSet());
        return transactions.stream()
                .flatMap(each -> each.ops().stream())
                .filter(op -> !op.reads() && !read.contains(op.key()))
                .map(MicroOp::key)
                .findFirst();
    }

    /** What a HELD finding rests on. */
    static String extent(List<Transaction> transactions) {
        var committed = transactions.stream().filter(Transaction::ok).count();
        var aborted = transactions.stream().filter(Transaction::aborted).count();
        return committed + " committed transactions at "
                + transactions.get(0).isolation().sql() + " (" + aborted + " more failed, "
                + (transactions.size() - committed - aborted) + " unknown)";
    }
}
