package aeterna.chaos.bench;

import aeterna.chaos.model.Quantile;
import java.util.List;

/** How far measurements were off, in milliseconds: their absolute errors in ascending order. */
record Errors(List<Double> sorted) {

    /** @param errors signed; at least one */
    static Errors of(List<Double> errors) {
        if (errors.isEmpty()) {
            throw new IllegalArgumentException("cannot compute percentiles without samples");
        }
        return new Errors(errors.stream().map(Math::abs).sorted().toList());
    }

    /**
     * The nearest-rank percentile.
     *
     * @param percent more than 0, at most 100
     */
    double percentile(int percent) {
        return Quantile.LOWER.of(sorted, percent / 100.0);
    }

    double max() {
        return percentile(100);
    }
}
