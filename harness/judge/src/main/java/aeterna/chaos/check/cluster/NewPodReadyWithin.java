package aeterna.chaos.check.cluster;

import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.model.Words;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/** Judges whether each controller has a new Ready pod for every pod that the fault hit. */
public record NewPodReadyWithin(Duration within) implements DeadlinePromise, WatchPromise {
    @Override
    public String id() {
        return "newPodReady";
    }

    @Override
    public OptionalLong recoveryBegan(History history) {
        return history.injectedAt();
    }

    @Override
    public Finding judge(History history) {
        var act = history.first(Entry.Injecting.class);
        if (act.isEmpty() || act.get().planned().hit().pods().isEmpty()) {
            return Finding.of(this, Verdict.VOID, "no pod was hit");
        }
        var from = act.get().at();
        Set<String> known = new HashSet<>();
        Map<String, String> ownerOf = new HashMap<>();
        history.all(Entry.PodSeen.class).filter(pod -> pod.at() < from).forEach(pod -> {
            known.add(incarnation(pod));
            ownerOf.put(pod.pod(), owner(pod));
        });

        var latest = from;
        var lastPod = "";
        Map<String, Integer> lost = new HashMap<>();
        for (var pod : act.get().planned().hit().pods()) {
            if (!ownerOf.containsKey(pod)) {
                return Finding.of(this, Verdict.VOID, pod + " was not observed before the fault");
            }
            lost.merge(ownerOf.get(pod), 1, Integer::sum);
        }
        for (var owner : lost.keySet()) {
            var replacement = nthReady(history, owner, known, lost.get(owner));
            if (replacement.isEmpty()) {
                return never(history, from, owner);
            }
            if (replacement.get().at() > latest) {
                latest = replacement.get().at();
                lastPod = replacement.get().pod();
            }
        }
        var measured = Duration.ofNanos(latest - from);
        return happened(
                measured, lastPod + " was Ready after " + Words.of(measured) + ", promised " + Words.of(within));
    }

    private static Optional<Entry.PodSeen> nthReady(History history, String owner, Set<String> known, int n) {
        Set<String> counted = new HashSet<>(known);
        // A replacement that was Ready and then crashed has replaced nothing.
        Map<String, Entry.PodSeen> latest = new HashMap<>();
        history.all(Entry.PodSeen.class).forEach(pod -> latest.put(pod.uid(), pod));
        return history.all(Entry.PodSeen.class)
                .filter(pod -> latest.get(pod.uid()).restarts() == pod.restarts()
                        && (latest.get(pod.uid()).ready()
                                || latest.get(pod.uid()).gone()))
                .filter(pod -> owner(pod).equals(owner) && pod.ready() && !pod.gone() && counted.add(incarnation(pod)))
                .skip(n - 1L)
                .findFirst();
    }

    private Finding never(History history, long from, String owner) {
        var end = history.all(Entry.PhaseBegan.class).mapToLong(Entry::at).max().orElse(from);
        var observed = Duration.ofNanos(end - from);
        return neverHappenedUntimed(
                observed, "no new pod of " + owner + " was Ready at the end, after " + Words.of(observed));
    }

    /** A pod whose container started again counts as a new one. */
    private static String incarnation(Entry.PodSeen pod) {
        return pod.uid() + "#" + pod.restarts();
    }

    private static String owner(Entry.PodSeen pod) {
        return pod.owner().isEmpty() ? pod.pod() : pod.owner();
    }

    @Override
    public String toString() {
        return "a new pod Ready within " + Words.of(within);
    }
}
