package aeterna.chaos.audit.cause;

import aeterna.chaos.model.Op;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The requests of all clients that one pod got in some time.
 *
 * @param bad those of them that failed or were too slow
 */
record PodRequests(PodLife pod, List<Op> all, List<Op> bad) {
    private static final int NAMED = 6;

    /** For each pod that is known to have got a request. */
    static List<PodRequests> in(Facts facts, Spans period) {
        var byUid = new LinkedHashMap<String, PodRequests>();
        for (var client : facts.history.externalClients()) {
            for (var op : Failure.sinceFault(facts, client)) {
                facts.requestPods
                        .of(op)
                        .filter(any -> period.contains(op.scheduled()))
                        .ifPresent(pod -> {
                            var its = byUid.computeIfAbsent(
                                    pod.uid(), any -> new PodRequests(pod, new ArrayList<>(), new ArrayList<>()));
                            its.all.add(op);
                            if (Failure.isBad(client, op)) {
                                its.bad.add(op);
                            }
                        });
            }
        }
        return List.copyOf(byUid.values());
    }

    /** The failed requests by pod; empty unless most of them are known to have reached one. */
    static Optional<String> sentence(Facts facts, Spans period) {
        var pods = in(facts, period);
        var failed = facts.history.externalClients().stream()
                .flatMap(client -> Failure.sinceFault(facts, client).stream().filter(op -> Failure.isBad(client, op)))
                .filter(op -> period.contains(op.scheduled()))
                .count();
        return Optional.of(pods.stream()
                        .sorted(Comparator.<PodRequests>comparingInt(one -> -one.bad.size())
                                .thenComparing(one -> one.pod.name()))
                        .limit(NAMED)
                        .map(one -> one.pod.name() + origin(facts, one.pod) + one.bad.size() + " of " + one.all.size())
                        .collect(Collectors.joining(
                                ", ",
                                "Failed requests by pod: ",
                                pods.size() > NAMED ? ", and no more at any other pod." : ".")))
                .filter(any ->
                        2L * pods.stream().mapToInt(one -> one.bad.size()).sum() > failed);
    }

    private static String origin(Facts facts, PodLife pod) {
        if (pod.created() >= facts.rollback) {
            return " (from the rollback) ";
        }
        return pod.isNew() ? " (new) " : " ";
    }

    /** The same without the requests that the pod's shutdown may have cut off. */
    PodRequests beforeStop() {
        var stop = pod.stopped() - Shutdowns.REPORTED;
        return new PodRequests(
                pod,
                all.stream().filter(op -> op.ended() < stop).toList(),
                bad.stream().filter(op -> op.ended() < stop).toList());
    }

    /** Whether more than a few stray requests failed. */
    boolean failed() {
        return bad.size() >= 3 && 20 * bad.size() >= all.size();
    }

    /** Whether it got enough requests to show that it did not fail. */
    boolean served() {
        return all.size() >= 10 && !failed();
    }
}
