package aeterna.chaos.workload;

import aeterna.chaos.client.PromqlApi;
import aeterna.chaos.model.Verdict;
import java.math.BigDecimal;
import java.util.List;
import java.util.function.Supplier;

/**
 * Passes if a PromQL query returns at least one series, and every value is within the bounds.
 *
 * @param atLeast negative infinity for no lower bound
 * @param atMost positive infinity for no upper bound
 */
public record QueryCheck(Supplier<List<PromqlApi.SeriesValue>> query, double atLeast, double atMost)
        implements CustomCheck {
    @Override
    public CheckResult evaluate() {
        var all = query.get();
        if (all.isEmpty()) {
            return new CheckResult(Verdict.VOID, "the query returned no series");
        }
        for (var series : all) {
            if (series.value() > atMost) {
                return new CheckResult(Verdict.BROKEN, returned(series) + ", above the limit of " + text(atMost));
            }
            if (series.value() < atLeast) {
                return new CheckResult(Verdict.BROKEN, returned(series) + ", below the limit of " + text(atLeast));
            }
        }
        return all.stream()
                .filter(series -> Double.isNaN(series.value()))
                .findFirst()
                .map(series -> new CheckResult(Verdict.VOID, returned(series)))
                .orElseGet(() -> new CheckResult(
                        Verdict.HELD,
                        all.size() == 1
                                ? returned(all.get(0))
                                : "all " + all.size() + " series are within the limits"));
    }

    private static String returned(PromqlApi.SeriesValue series) {
        return "the query returned " + text(series.value())
                + (series.labels().isEmpty()
                        ? ""
                        : " for " + ProgramOutput.shown(series.labels().toString()));
    }

    private static String text(double value) {
        return Double.isFinite(value)
                ? BigDecimal.valueOf(value).stripTrailingZeros().toPlainString()
                : String.valueOf(value);
    }
}
