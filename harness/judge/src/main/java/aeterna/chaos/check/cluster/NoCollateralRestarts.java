package aeterna.chaos.check.cluster;

import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Phase;
import aeterna.chaos.model.Pods;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.model.Verdict;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Judges whether only the targeted pods terminate or restart.
 *
 * @param but the workloads that are exempt
 */
public record NoCollateralRestarts(List<String> but) implements WatchPromise {
    public NoCollateralRestarts {
        but = List.copyOf(but);
    }

    @Override
    public String id() {
        return "noCollateralRestarts";
    }

    @Override
    public Finding judge(History history) {
        var act = history.injection();
        if (act.isEmpty()) {
            return Finding.of(this, Verdict.VOID, "no fault was injected");
        }
        var from = act.get().at();
        var blastRadius = act.get().planned().hit();
        var before = Pods.at(history, from).byUid();
        if (before.isEmpty()) {
            return Finding.of(this, Verdict.VOID, "no pod was observed before the fault");
        }
        var end = history.began(Phase.READ_BACK).orElse(Long.MAX_VALUE);
        var seen = Pods.changes(history, from, end);
        var replaced = seen.stream()
                .filter(pod -> !before.containsKey(pod.uid()))
                .map(Pods::workload)
                .collect(Collectors.toSet());
        var harmed = new TreeSet<String>();
        seen.stream()
                .filter(pod -> before.containsKey(pod.uid()))
                .filter(pod ->
                        !blastRadius.pods().contains(pod.pod()) && !pod.owner().startsWith("Job/"))
                .filter(pod -> !but.contains(Pods.workload(pod)))
                // A replica that is not replaced was removed by its autoscaler.
                .filter(pod -> !pod.gone()
                        || replaced.contains(Pods.workload(pod))
                        || !pod.owner().startsWith("ReplicaSet/"))
                .forEach(pod -> {
                    if (pod.gone()) {
                        harmed.add(pod.pod() + " terminated");
                    } else if (pod.restarts() > before.get(pod.uid()).restarts()) {
                        harmed.add(pod.pod() + " restarted");
                    }
                });
        if (!harmed.isEmpty()) {
            return Finding.of(this, Verdict.BROKEN, String.join(", ", harmed));
        }
        return WatchGaps.of(history)
                .unlessResumed(this, RunEvent.WatchLost.PODS)
                .orElse(Finding.of(this, Verdict.HELD, "no collateral restart among " + before.size() + " pods"));
    }

    @Override
    public String toString() {
        return "no pod restarts for it" + (but.isEmpty() ? "" : " but of " + String.join(", ", but));
    }

    @Override
    public String label() {
        return "no other pod restarts" + (but.isEmpty() ? "" : ", except pods of " + String.join(", ", but));
    }
}
