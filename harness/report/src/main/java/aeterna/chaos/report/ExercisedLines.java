package aeterna.chaos.report;

import aeterna.chaos.model.Exercised;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Words;
import aeterna.chaos.report.ExperimentResult.Row;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;

/** Says once for a whole run what its clients exercised, and what the release drops from its API. */
public final class ExercisedLines {
    private static final int NAMED = 3;
    private static final int LONGEST_REASON = 60;

    private ExercisedLines() {}

    /** None for the built-in stack, whose clients the user did not choose, and for an attempt without a fault. */
    static List<Exercised> ofCustomStack(History history) {
        return history.injectedAt().isEmpty()
                        || history.began().setting().conditions().stackFile().isEmpty()
                ? List.of()
                : Exercised.of(history);
    }

    /** At most two lines, each with its label. */
    public static List<Row> of(List<History> histories) {
        var all = histories.stream()
                .flatMap(history -> ofCustomStack(history).stream())
                .toList();
        // The experiment that covered the least stands for all.
        var clients = all.stream()
                .collect(Collectors.toMap(
                        Exercised::client,
                        one -> one,
                        BinaryOperator.maxBy(
                                Comparator.comparingInt(one -> one.leftOut().size())),
                        LinkedHashMap::new));
        var rows = new ArrayList<Row>();
        if (!clients.isEmpty()) {
            rows.add(Row.prose(
                    "Exercised",
                    clients.values().stream().map(ExercisedLines::text).collect(Collectors.joining("; "))));
        }
        var dropped =
                all.stream().flatMap(one -> one.dropped().stream()).distinct().toList();
        if (!dropped.isEmpty()) {
            rows.add(Row.prose("API change", "the release drops " + Words.first(2 * NAMED, dropped)));
        }
        return rows;
    }

    private static String text(Exercised one) {
        if (!one.documented()) {
            return one.client() + (one.requests().isEmpty() ? "" : ": " + Words.first(NAMED, one.requests()));
        }
        var others = one.leftOut().entrySet().stream()
                .map(left -> left.getKey() + " (" + Words.shortened(left.getValue(), LONGEST_REASON) + ")")
                .toList();
        return one.client() + ": " + one.requests().size() + " of "
                + (one.requests().size() + others.size()) + " operations"
                + (others.isEmpty() ? "" : ", but not " + Words.first(NAMED, others));
    }
}
