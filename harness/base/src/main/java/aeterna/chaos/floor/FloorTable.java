package aeterna.chaos.floor;

import aeterna.chaos.model.FailureMode;
import aeterna.chaos.model.Floor;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Formats the floors of a configuration, and the settings that would make a promised recovery time achievable. */
public final class FloorTable {
    /** Stands for a time that depends on a timer which no formula models. */
    public static final String UNKNOWN = "unknown";

    private static final List<String> HEADER = List.of("OBJECT", "FAULT", "FLOOR", "WORST CASE", "DOMINANT TIMER");

    private FloorTable() {}

    /** A line for each object and floor, with the faults that have it. */
    public static List<String> of(Configuration configuration) {
        var rows = new ArrayList<List<String>>(List.of(HEADER));
        for (var object : configuration.served()) {
            var formula = configuration.formula(object).orElseThrow();
            var name = configuration.manifests().uniqueId(object);
            Map<List<String>, List<String>> faults = new LinkedHashMap<>();
            for (var failureMode : FailureMode.values()) {
                faults.computeIfAbsent(cells(formula, failureMode), none -> new ArrayList<>())
                        .add(failureMode.words());
            }
            faults.forEach((told, which) ->
                    rows.add(Stream.concat(Stream.of(name, String.join("; ", which)), told.stream())
                            .toList()));
        }
        return aligned(rows);
    }

    /** The floor, the worst case and the dominant timer ({@code -} if there is none) of one fault. */
    public static List<String> cells(Formula formula, FailureMode failureMode) {
        var time = formula.after(failureMode);
        return formula.unknownTimer()
                .map(timer -> List.of(UNKNOWN, UNKNOWN, timer))
                .orElseGet(() -> List.of(time.least().said(), time.most().said(), dominant(time.least())));
    }

    /** A line for each object of which it is unknown whether it can meet a limit. */
    public static List<String> unknown(Configuration configuration) {
        return configuration.formulas().stream()
                .flatMap(formula -> formula.unknownTimer().stream()
                        .map(timer -> formula.object() + ": unknown because of " + timer))
                .toList();
    }

    private static List<String> aligned(List<List<String>> rows) {
        var format = IntStream.range(0, HEADER.size())
                .map(column -> rows.stream()
                        .mapToInt(row -> row.get(column).length())
                        .max()
                        .orElseThrow())
                .mapToObj(width -> "%-" + width + "s")
                .collect(Collectors.joining("  "));
        return rows.stream()
                .map(row -> format.formatted(row.toArray()).stripTrailing())
                .toList();
    }

    /** Each suggested change, listed once with all the faults that it helps. */
    public static List<String> suggestions(List<Suggestion> suggestions) {
        return suggestions.stream()
                .collect(Collectors.groupingBy(
                        suggestion -> List.of(suggestion.object(), suggestion.changes()),
                        LinkedHashMap::new,
                        Collectors.toList()))
                .values()
                .stream()
                .flatMap(alike -> told(alike))
                .toList();
    }

    private static Stream<String> told(List<Suggestion> alike) {
        var first = alike.get(0);
        var faults = alike.stream().map(FloorTable::fault).collect(Collectors.joining("; "));
        return first.changes().isEmpty()
                ? Stream.of(first.object() + ": no timer change can meet the limit: " + faults)
                : Stream.concat(
                        Stream.of(first.object() + ": " + faults),
                        first.changes().stream().map(change -> "    " + change));
    }

    private static String fault(Suggestion suggestion) {
        var now = suggestion.failureMode().words() + ", " + suggestion.now().said();
        return suggestion.changes().isEmpty()
                ? now + " (" + dominant(suggestion.now()) + ")"
                : now + " becomes " + suggestion.then().said();
    }

    private static String dominant(Floor floor) {
        return floor.longestPart().map(Floor.Part::timer).orElse("-");
    }
}
