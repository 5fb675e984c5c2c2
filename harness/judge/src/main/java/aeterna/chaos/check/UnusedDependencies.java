package aeterna.chaos.check;

import aeterna.chaos.model.Entry;
import aeterna.chaos.model.History;
import aeterna.chaos.model.PodOwners;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.model.Words;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** Finds a dependency, such as a database, whose complete failure no client noticed. */
final class UnusedDependencies {
    private UnusedDependencies() {}

    /** The note for a HELD verdict; empty if a request failed or was too slow after the injection. */
    static Optional<String> note(History history) {
        var injected = history.injectedAt().orElse(Long.MAX_VALUE);
        var noticed = history.externalClients().stream()
                .anyMatch(client -> history.ops(client).stream()
                        .anyMatch(op -> op.ended() > injected
                                && (!op.ok()
                                        || op.ended() - op.sent()
                                                > client.latencyLimit().toNanos())));
        var down = noticed ? Set.<String>of() : withoutReadyPod(history, injected);
        var names = history.all(RunEvent.ConnectionsSeen.class)
                .flatMap(seen -> seen.calls().values().stream())
                .flatMap(Set::stream)
                .filter(down::contains)
                .map(workload -> workload.substring(workload.indexOf('/') + 1))
                .distinct()
                .toList();
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of("no request failed while " + Words.first(3, names)
                        + " had no Ready pod, so the clients may not use " + (names.size() == 1 ? "it" : "them"));
    }

    /** The workloads that lost their last Ready pod after that moment. */
    private static Set<String> withoutReadyPod(History history, long since) {
        var ready = new HashMap<String, Set<String>>();
        var down = new HashSet<String>();
        history.all(Entry.PodSeen.class).forEach(pod -> {
            var workload = PodOwners.workload(pod.pod(), pod.owner());
            var pods = ready.computeIfAbsent(workload, any -> new HashSet<>());
            if (pod.ready() && !pod.gone()) {
                pods.add(pod.uid());
            } else if (pods.remove(pod.uid()) && pods.isEmpty() && pod.at() > since) {
                down.add(workload);
            }
        });
        return down;
    }
}
