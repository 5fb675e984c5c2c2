package aeterna.chaos.fault.parts;

import aeterna.chaos.model.Observation;
import aeterna.chaos.model.Observation.Extent;
import aeterna.chaos.model.Words;
import java.util.Collection;
import java.util.TreeSet;

/** Compares the pods or nodes that are affected with those that were targeted. */
public final class BlastRadiusCheck {
    private BlastRadiusCheck() {}

    /** Compares the targets, of which there must be at least one, with the pods or nodes that show the effect. */
    public static Observation compare(Collection<String> aimedAt, Collection<String> seen, String evidence) {
        var others = new TreeSet<>(seen);
        others.removeAll(aimedAt);
        var ofTargets = aimedAt.stream().noneMatch(seen::contains)
                ? Extent.NOTHING
                : seen.containsAll(aimedAt) ? Extent.LANDED : Extent.PARTLY;
        return others.isEmpty()
                ? new Observation(ofTargets, evidence)
                : new Observation(
                        Extent.ELSEWHERE, some(others) + " affected but not targeted: " + evidence, ofTargets);
    }

    /** The first few names, for messages. */
    public static String some(Collection<String> names) {
        return names.isEmpty() ? "none" : Words.first(4, new TreeSet<>(names));
    }
}
