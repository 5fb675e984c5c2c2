package aeterna.chaos.cli;

import aeterna.chaos.aeterna.plan.HaRequirements.HaRequirement;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The tables of {@code docs/aeterna/requirements.md}.
 *
 * @param lines the requirements by number, in document order
 * @param untested why a requirement has no scenario, by number
 */
record RequirementsPage(Map<String, HaRequirement> lines, Map<String, String> untested) {
    private static final Pattern NUMBER = Pattern.compile("\\d+\\.\\d+");
    private static final String CHECKLIST = "Checklist";

    static RequirementsPage read() {
        var page = new RequirementsPage(new LinkedHashMap<>(), new LinkedHashMap<>());
        var heading = "";
        for (var row : text()) {
            if (row.startsWith("## ")) {
                heading = row.substring(3).strip();
            }
            var cells =
                    Stream.of(row.split("\\|", -1)).skip(1).map(String::strip).toList();
            if (cells.size() >= 3 && NUMBER.matcher(cells.get(0)).matches()) {
                page.add(heading, cells);
            }
        }
        return page;
    }

    private void add(String heading, List<String> cells) {
        var number = cells.get(0);
        if (heading.equals("Tested by no scenario")) {
            untested.put(number, cells.get(2));
        } else if (heading.equals(CHECKLIST)) {
            lines.put(number, new HaRequirement(number, CHECKLIST, cells.get(1)));
            if (NUMBER.matcher(cells.get(2)).find()) {
                untested.put(number, "tested as " + cells.get(2));
            }
        } else {
            lines.put(number, new HaRequirement(number, cells.get(1), cells.get(2)));
        }
    }

    private static List<String> text() {
        try {
            return Files.readAllLines(Path.of("docs/aeterna/requirements.md"));
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
