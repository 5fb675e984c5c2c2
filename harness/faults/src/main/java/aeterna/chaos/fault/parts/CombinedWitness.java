package aeterna.chaos.fault.parts;

import aeterna.chaos.model.Injected;
import aeterna.chaos.model.Observation;
import aeterna.chaos.model.Observation.Extent;
import aeterna.chaos.model.Witness;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The witness of a combination. It took effect when all parts did, and is over when all parts with a duration are. */
public final class CombinedWitness implements Witness {
    private final List<CombinedPart> parts;
    private final Map<CombinedPart, Observation> done = new HashMap<>();

    /** One fault of the combination. {@code stays} is true if it has a duration. */
    public record CombinedPart(PreparedFault aimed, boolean stays) {}

    public CombinedWitness(List<CombinedPart> parts) {
        this.parts = parts;
    }

    /** The combined blast radius and rollback steps. */
    public Injected planned() {
        return parts.stream()
                .map(part -> part.aimed().planned())
                .reduce(Injected::and)
                .orElseThrow();
    }

    @Override
    public synchronized Observation look() {
        var words = new ArrayList<String>();
        var extent = new ArrayList<Extent>();
        var staying = new ArrayList<Extent>();
        var elsewhere = false;
        for (var part : parts) {
            // A one-shot fault stays verified, although its targets recover while the other parts are in place.
            var observation = done.containsKey(part)
                    ? done.get(part)
                    : part.aimed().witness().look();
            if (!part.stays() && observation.seen() == Extent.LANDED) {
                done.put(part, observation);
            }
            words.add(observation.seen() == Extent.LANDED ? observation.what() : observation.toString());
            extent.add(observation.ofTargets());
            elsewhere |= observation.seen() == Extent.ELSEWHERE;
            if (part.stays()) {
                staying.add(observation.ofTargets());
            }
        }
        var what = String.join("; ", words);
        if (extent.contains(Extent.DISPROVED)) {
            return new Observation(Extent.DISPROVED, what);
        }
        var ofTargets = combined(extent, staying);
        return new Observation(elsewhere ? Extent.ELSEWHERE : ofTargets, what, ofTargets);
    }

    private static Extent combined(List<Extent> extent, List<Extent> staying) {
        var remedied = !staying.isEmpty() && staying.stream().allMatch(Extent.REMEDIED::equals);
        if ((staying.isEmpty() ? extent : staying).stream().allMatch(Extent::over) && !remedied) {
            return Extent.NOTHING;
        }
        if (!extent.stream().allMatch(Extent::stayed)) {
            var requested = extent.stream().allMatch(one -> one.stayed() || one == Extent.REQUESTED);
            return requested ? Extent.REQUESTED : Extent.PARTLY;
        }
        return remedied ? Extent.REMEDIED : Extent.LANDED;
    }
}
