package aeterna.chaos.check.cluster;

import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Phase;
import aeterna.chaos.model.Pods;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.model.Words;
import java.time.Duration;
import java.util.HashSet;

/** Judges when a workload gained a Ready replica. The time counts from the start of the clients, because they are the load. */
public record ScaledOutWithin(String workload, Duration within) implements DeadlinePromise {
    @Override
    public String id() {
        return "scaleOut." + workload;
    }

    /** Until it has scaled out, or the limit has passed. A surge ends with the fault, and nothing would scale out afterwards. */
    @Override
    public Duration hold(History soFar) {
        return judge(soFar).verdict() == Verdict.HELD ? Duration.ZERO : within;
    }

    @Override
    public Finding judge(History history) {
        var began = history.first(Entry.ClientBegan.class);
        var act = history.injectedAt();
        if (began.isEmpty() || act.isEmpty()) {
            return Finding.of(this, Verdict.VOID, "no client ran, or no fault was injected");
        }
        var from = began.get().at();
        var pods = Pods.at(history, from);
        var first = pods.ready(workload).size();
        if (first == 0) {
            return Finding.of(this, Verdict.VOID, "no replica was Ready before the load started");
        }
        var end = history.began(Phase.READ_BACK).orElseGet(history::lastTimestamp);
        var hit = history.injection().orElseThrow().planned().hit().nodes();
        var exposed = new HashSet<String>();
        var most = first;
        var scaled = -1L;
        for (var seen : Pods.changes(history, from, end)) {
            pods.ready(workload).stream()
                    .filter(pod -> hit.contains(pod.node()))
                    .forEach(pod -> exposed.add(pod.uid()));
            pods.apply(seen);
            if (!seen.ready() || !Pods.workload(seen).equals(workload)) {
                continue;
            }
            // A replica that the fault took down counts until it can be replaced, or it would hide an added one.
            // The surge of a rollout has another owner, and is no scale-out.
            var ended = Pods.endedBy(history, seen.at());
            var replicas = pods.names(pod -> pod.owner().equals(seen.owner())
                    && (pod.ready() || (exposed.contains(pod.uid()) && !ended.contains(pod.uid()))));
            most = Math.max(most, replicas.size());
            scaled = most > first && scaled < 0 ? seen.at() : scaled;
        }
        var observed = Duration.ofNanos((scaled < 0 ? end : scaled) - from);
        if (scaled < 0) {
            return neverHappened(
                    observed, "did not scale beyond the initial " + first + " replicas in " + Words.of(observed));
        }
        return happened(
                observed,
                "scaled from " + first + " to " + most + " replicas; the first new one was Ready after "
                        + Words.of(observed) + ", promised " + Words.of(within));
    }

    @Override
    public String toString() {
        return workload + " scales out within " + Words.of(within);
    }
}
