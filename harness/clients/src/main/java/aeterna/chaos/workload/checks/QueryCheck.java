package aeterna.chaos.workload.checks;

import aeterna.chaos.client.prometheus.PromqlApi;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.workload.process.ProgramOutput;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Passes if a PromQL query returns at least one series, and every value is within the bounds.
 *
 * @param atLeast negative infinity for no lower bound
 * @param atMost positive infinity for no upper bound
 */
public record QueryCheck(Supplier<List<PromqlApi.SeriesValue>> query, double atLeast, double atMost)
        implements CustomCheck {
    /** The labels whose values may change when a pod is replaced. */
    private static final String POD_LABELS =
            "(.*_)?(pod|instance|node|host|hostname)(_.*)?|id|uid|name|container_id|controller_revision_hash";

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
                        all.size() == 1 ? returned(all.get(0)) : "all " + all.size() + " series are within the limits",
                        all.get(0).age(),
                        all.stream()
                                .<Map<String, String>>map(PromqlApi.SeriesValue::labels)
                                .toList()));
    }

    /** A series that is gone may be the one that would have failed. */
    @Override
    public CheckResult evaluateAtEnd(CheckResult before) {
        var result = evaluate();
        if (result.verdict() != Verdict.HELD) {
            return result;
        }
        var gone = new ArrayList<>(before.series());
        var added = new ArrayList<Map<String, String>>();
        for (var labels : result.series()) {
            if (!gone.remove(labels)) {
                added.add(lasting(labels));
            }
        }
        for (var labels : gone) {
            if (!added.remove(lasting(labels))) {
                return new CheckResult(
                        Verdict.VOID,
                        "the query no longer returned the series " + ProgramOutput.shown(labels.toString()));
            }
        }
        return result;
    }

    private static Map<String, String> lasting(Map<String, String> labels) {
        var lasting = new HashMap<>(labels);
        lasting.keySet().removeIf(name -> name.matches(POD_LABELS));
        return lasting;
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
