package aeterna.chaos.check.data;

import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Ledger;
import aeterna.chaos.model.LedgerEvent.ReplicaRead;
import aeterna.chaos.model.LedgerEvent.ReplicaState;
import aeterna.chaos.model.Promise;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.Remark;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.model.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Acknowledged writes that a Ready replica lacks, although the read-back found them.
 *
 * @param store the endpoint that they were written through
 * @param pod empty if the replica was reached by sampling
 * @param everywhere whether every Ready pod lacks them
 * @param settled false if the writes may still have been arriving when the read-back ended
 */
public record ReplicaGap(String store, String pod, boolean everywhere, boolean settled, NavigableSet<String> missing) {
    private static final int LISTED = 7;

    /** The gaps in the writes of the clients whose names match, the largest first. */
    public static List<ReplicaGap> of(History history, Predicate<String> clients) {
        var endpoints = history.endpoints();
        var gaps = new ArrayList<ReplicaGap>();
        Ledger.replicaReads(history, clients).stream()
                .collect(Collectors.groupingBy(
                        read -> endpoints.apply(read.client()), TreeMap::new, Collectors.toList()))
                .forEach((store, reads) -> gaps.addAll(ofStore(store, reads, history)));
        gaps.sort(Comparator.comparingInt(gap -> -gap.missing().size()));
        return gaps;
    }

    private static List<ReplicaGap> ofStore(String store, List<ReplicaRead> reads, History history) {
        var byPod = new TreeMap<String, NavigableSet<String>>();
        for (var read : reads) {
            var missing = byPod.computeIfAbsent(read.pod(), pod -> new TreeSet<>());
            missing.addAll(read.missing());
            history.clients().stream()
                    .filter(client -> !missing.isEmpty() && client.name().equals(read.client()))
                    .forEach(client -> missing.removeAll(Ledger.expired(history, client, read.at())));
        }
        var named = byPod.tailMap("", false).values();
        var nowhere = new HashSet<String>();
        named.stream().findFirst().ifPresent(nowhere::addAll);
        named.forEach(nowhere::retainAll);
        var samples = reads.stream().filter(read -> read.pod().isEmpty()).toList();
        if (!samples.isEmpty()
                && samples.stream().allMatch(read -> read.state() == ReplicaState.SETTLED)
                && byPod.get("").isEmpty()) {
            // Every new connection finds what no pod seems to have, so the pods answer differently when asked directly.
            named.forEach(missing -> missing.removeAll(nowhere));
        }
        return byPod.entrySet().stream()
                .filter(pod -> !pod.getValue().isEmpty())
                .map(pod -> new ReplicaGap(
                        store,
                        pod.getKey(),
                        nowhere.containsAll(pod.getValue()),
                        reads.stream()
                                .anyMatch(read -> read.pod().equals(pod.getKey())
                                        && read.state() == ReplicaState.SETTLED
                                        && !read.missing().isEmpty()),
                        pod.getValue()))
                .toList();
    }

    /** The finding if these writes had to be there. */
    Finding finding(Promise promise, History history) {
        var lacks = pod.isEmpty()
                ? "a replica that some new connections to " + store + " reach lacks " + missing.size()
                        + " of the sampled acknowledged writes"
                : "pod " + pod + " is Ready, but lacks " + missing.size()
                        + (everywhere
                                ? " acknowledged writes that the read-back had found, and so does every other pod"
                                : " acknowledged writes that another replica has");
        return settled
                ? Finding.of(promise, Verdict.BROKEN, lacks)
                        .asStandalone()
                        .with(NoAcknowledgedWriteLost.keys(missing, history))
                        .with(everywhere ? Expiry.hint(missing, history) : List.of())
                        .withReason(Reason.REPLICA_INCOMPLETE)
                : Finding.of(promise, Verdict.VOID, lacks)
                        .with(Remark.essential("the read-back ended while they could still arrive"))
                        .withReason(Reason.UNREADABLE);
    }

    /** A VOID finding if a Ready replica could not be read. If no single pod could, the sample through the Service decides. */
    static Optional<Finding> unread(Promise promise, History history, Predicate<String> clients) {
        var reads = Ledger.replicaReads(history, clients);
        var endpoints = history.endpoints();
        var reached = reads.stream()
                .filter(read -> !read.pod().isEmpty() && read.state() != ReplicaState.UNREADABLE)
                .map(ReplicaRead::client)
                .collect(Collectors.toSet());
        return reads.stream()
                .filter(read -> read.pod().isEmpty()
                        ? read.state() == ReplicaState.UNREADABLE
                        : read.state() != ReplicaState.SETTLED
                                && reached.contains(read.client())
                                && (read.state() == ReplicaState.UNREADABLE
                                        || read.missing().isEmpty()))
                .findFirst()
                .map(read -> Finding.of(
                                promise,
                                Verdict.VOID,
                                read.pod().isEmpty()
                                        ? "new connections to " + endpoints.apply(read.client())
                                                + " keep failing to look its writes up, so a replica may be damaged"
                                        : "pod " + read.pod() + " is Ready, but the writes of "
                                                + endpoints.apply(read.client()) + " could not be read from it")
                        .withReason(Reason.UNREADABLE));
    }

    /** Names the pods that were read one by one, for the end of a sentence. Any other, such as a standby, was not checked. */
    static String podsRead(History history, Predicate<String> clients) {
        var pods = Ledger.replicaReads(history, clients).stream()
                .filter(read -> !read.pod().isEmpty()
                        && read.state() == ReplicaState.SETTLED
                        && read.missing().isEmpty())
                .map(ReplicaRead::pod)
                .collect(Collectors.toCollection(TreeSet::new));
        return pods.isEmpty() ? "" : ", also from the pods " + Words.first(LISTED, pods);
    }

    /** The finding for the first settled gap, or else for the first gap. */
    public static Optional<Finding> worst(List<ReplicaGap> gaps, Promise promise, History history) {
        return gaps.stream().min(Comparator.comparing(gap -> !gap.settled())).map(gap -> gap.finding(promise, history));
    }
}
