package aeterna.chaos.gate;

import aeterna.chaos.model.Problem;
import java.util.OptionalDouble;

/**
 * The slowdown that the gate accepts. If both shares are given, the larger time applies.
 *
 * @param margin a share of the promise's limit; a tenth if neither is given
 * @param maxSlowdown a share of the baseline's time. With it, a time passes only if the trials rule out a larger slowdown
 */
public record SlowdownTolerance(OptionalDouble margin, OptionalDouble maxSlowdown) {
    public static final SlowdownTolerance DEFAULT =
            new SlowdownTolerance(OptionalDouble.empty(), OptionalDouble.empty());

    private static final double DEFAULT_MARGIN = 0.1;

    /** A percentage of a shorter outage is below the spacing of the clients' requests. */
    private static final double LEAST_REFERENCE_MILLIS = 1_000;

    /** Parses two percentages. An empty string means that the option is not set. */
    public static SlowdownTolerance parse(String margin, String maxSlowdown) {
        return new SlowdownTolerance(share("--margin", margin, 1, 100), share("--max-slowdown", maxSlowdown, 10, 9999));
    }

    private static OptionalDouble share(String option, String text, int least, int most) {
        if (text.isEmpty()) {
            return OptionalDouble.empty();
        }
        var percent = text.matches("[0-9]{1,4}%?") ? Integer.parseInt(text.replace("%", "")) : 0;
        if (percent < least || percent > most) {
            throw new Problem(
                    option + " '" + text + "' is not a percentage from " + least + " to " + most,
                    "Specify a whole number, such as 30.");
        }
        return OptionalDouble.of(percent / 100.0);
    }

    /** Whether the trials must rule out a slowdown, and not only fail to show one. */
    public boolean needsProof() {
        return maxSlowdown.isPresent();
    }

    double millis(double limit, double baseline) {
        return Math.max(
                limit * margin.orElse(needsProof() ? 0 : DEFAULT_MARGIN),
                Math.max(LEAST_REFERENCE_MILLIS, baseline) * maxSlowdown.orElse(0));
    }
}
