package aeterna.chaos.bench;

import aeterna.chaos.model.Quantile;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The measurements of one provider, by metric. */
final class UpFigures {
    private final Map<String, List<Double>> values = new LinkedHashMap<>();

    void add(Map<String, Double> measured) {
        measured.forEach((what, value) ->
                values.computeIfAbsent(what, any -> new ArrayList<>()).add(value));
    }

    /** One line per metric: the range for one provider, or the medians and their ratios for several. */
    static List<String> table(Map<String, UpFigures> ways) {
        var lines = new ArrayList<String>();
        if (ways.size() == 1) {
            lines.add(line("", "median", "least", "most"));
            ways.values().iterator().next().values.forEach((what, all) -> {
                var sorted = all.stream().sorted().toList();
                lines.add(line(what, text(median(all)), text(sorted.get(0)), text(sorted.getLast())));
            });
            return lines;
        }
        var names = List.copyOf(ways.keySet());
        var heads = new ArrayList<>(names);
        names.stream().skip(1).map(name -> names.get(0) + "/" + name).forEach(heads::add);
        lines.add(line("median", heads.toArray(String[]::new)));
        var figures = new LinkedHashSet<String>();
        ways.values().forEach(way -> figures.addAll(way.values.keySet()));
        for (var what : figures) {
            var medians = names.stream()
                    .map(name -> ways.get(name).values.getOrDefault(what, List.of()))
                    .map(all -> all.isEmpty() ? Double.NaN : median(all))
                    .toList();
            var cells = new ArrayList<>(medians.stream().map(UpFigures::text).toList());
            medians.stream().skip(1).map(other -> text(medians.get(0) / other)).forEach(cells::add);
            lines.add(line(what, cells.toArray(String[]::new)));
        }
        return lines;
    }

    private static String text(double value) {
        return Double.isFinite(value) ? String.format(Locale.ROOT, "%.2f", value) : "-";
    }

    private static String line(String what, String... cells) {
        var text = new StringBuilder(String.format(Locale.ROOT, "%-38s", what));
        for (var cell : cells) {
            text.append(String.format(Locale.ROOT, " %10s", cell));
        }
        return text.toString().stripTrailing();
    }

    static double median(List<Double> values) {
        var sorted = values.stream().sorted().toList();
        return (Quantile.LOWER.of(sorted, 0.5) + Quantile.UPPER.of(sorted, 0.5)) / 2;
    }
}
