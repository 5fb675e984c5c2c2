package aeterna.chaos.run;

import aeterna.chaos.model.BlastRadius;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.History;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.TreeSet;

/**
 * Finds pods that terminated or restarted after the injection although neither they nor their nodes were targeted. That may be part of a
 * normal recovery, but it is always reported.
 */
final class Bystanders {
    private Bystanders() {}

    /** One entry per pod; empty if the injection never started. */
    static List<Entry.Observed> of(History history, long now) {
        var injecting = history.injection();
        if (injecting.isEmpty()) {
            return List.of();
        }
        var blastRadius = injecting.get().planned().hit();
        var began = injecting.get().at();
        var before = new HashMap<String, Entry.PodSeen>();
        var reported = new TreeSet<String>();
        var found = new ArrayList<Entry.Observed>();
        history.all(Entry.PodSeen.class).forEach(seen -> {
            var earlier = seen.at() < began ? before.put(seen.pod(), seen) : before.get(seen.pod());
            if (seen.at() >= began && earlier != null && !aimedAt(blastRadius, earlier)) {
                var what = seen.gone() && seen.uid().equals(earlier.uid())
                        ? "terminated"
                        : seen.restarts() > earlier.restarts() && seen.uid().equals(earlier.uid()) ? "restarted" : "";
                if (!what.isEmpty() && !earlier.gone() && reported.add(seen.pod())) {
                    found.add(new Entry.Observed(
                            now,
                            "blast radius",
                            seen.pod(),
                            what + " on " + earlier.node() + " without being targeted"));
                }
            }
        });
        return found;
    }

    static boolean aimedAt(BlastRadius blastRadius, Entry.PodSeen pod) {
        return blastRadius.pods().contains(pod.pod()) || blastRadius.nodes().contains(pod.node());
    }
}
