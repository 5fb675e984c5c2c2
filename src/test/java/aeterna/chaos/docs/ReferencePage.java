package aeterna.chaos.docs;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The table rows of a page in {@code docs/}, each as its cells by column heading. */
record ReferencePage(List<Map<String, String>> rows) {
    private static final Pattern CODE = Pattern.compile("`([^`]+)`");

    static ReferencePage read(String name) {
        var rows = new ArrayList<Map<String, String>>();
        List<String> headings = List.of();
        for (var line : lines(Path.of("docs", name))) {
            if (!line.startsWith("|")) {
                headings = List.of();
            } else if (headings.isEmpty()) {
                headings = cells(line);
            } else if (!line.startsWith("|---")) {
                var cells = cells(line);
                var row = new HashMap<String, String>();
                for (var i = 0; i < headings.size(); i++) {
                    row.put(headings.get(i), cells.get(i));
                }
                rows.add(row);
            }
        }
        return new ReferencePage(rows);
    }

    /** The rows of the tables that have all these columns. */
    List<Map<String, String>> with(String... headings) {
        return rows.stream()
                .filter(row -> row.keySet().containsAll(List.of(headings)))
                .toList();
    }

    /** Every code span in the columns with that heading. */
    List<String> codeIn(String heading) {
        return with(heading).stream()
                .flatMap(row -> code(row.get(heading)).stream())
                .toList();
    }

    static List<String> code(String cell) {
        return CODE.matcher(cell).results().map(span -> span.group(1)).toList();
    }

    private static List<String> cells(String line) {
        return Stream.of(line.substring(1).split("\\|", -1))
                .limit(line.chars().filter(c -> c == '|').count() - 1)
                .map(String::strip)
                .toList();
    }

    private static List<String> lines(Path file) {
        try {
            return Files.readAllLines(file);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
