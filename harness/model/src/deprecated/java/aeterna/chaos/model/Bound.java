package aeterna.chaos.model;

import java.util.Optional;

/**
 * How much a fault may hit at most.
 *
 * @deprecated use {@link BlastRadiusLimit}
 */
@Deprecated
public record Bound(int pods, int nodes, int zones) {
    /** The same as {@link BlastRadiusLimit#USUAL}. */
    public static final Bound USUAL =
            new Bound(BlastRadiusLimit.USUAL.pods(), BlastRadiusLimit.USUAL.nodes(), BlastRadiusLimit.USUAL.zones());

    /** The same by its new name. */
    public BlastRadiusLimit limit() {
        return new BlastRadiusLimit(pods, nodes, zones);
    }

    /** See {@link BlastRadiusLimit#exceededBy}. */
    public Optional<String> exceededBy(Hit hit) {
        return limit().exceededBy(BlastRadius.of(hit.pods(), hit.nodes(), hit.zones()));
    }
}
