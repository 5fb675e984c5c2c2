package aeterna.chaos.check.cluster;

import aeterna.chaos.model.Entry.PodSeen;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Phase;
import aeterna.chaos.model.Pods;
import aeterna.chaos.model.Topology;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.model.Zone;
import java.util.Collections;
import java.util.TreeMap;

/** Judges whether a workload ends with a zone skew of at most one Ready pod. */
public record EvenlySpread(Topology topology, String workload) implements WatchPromise {
    @Override
    public String id() {
        return "zoneSpread." + workload;
    }

    @Override
    public Finding judge(History history) {
        var end = history.began(Phase.READ_BACK);
        var pods = Pods.at(history, end.orElse(Long.MAX_VALUE)).ready(workload);
        if (end.isEmpty() || pods.isEmpty()) {
            return Finding.of(
                    this, Verdict.VOID, "the run is incomplete, or no pod of " + workload + " was Ready at its end");
        }
        var perZone = new TreeMap<Zone, Integer>();
        topology.perZone(pods, PodSeen::node).forEach((zone, there) -> perZone.put(zone, there.size()));
        var even = Collections.max(perZone.values()) - Collections.min(perZone.values()) <= 1;
        return Finding.of(this, even ? Verdict.HELD : Verdict.BROKEN, "Ready pods per zone at the end: " + perZone);
    }

    @Override
    public String toString() {
        return workload + " spread evenly over the zones at the end";
    }
}
