package aeterna.chaos.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The words of the table of requirements and of the lists below it, which the console, the page and the Markdown file share. */
public final class RequirementTable {
    private final Report report;
    private final List<RequirementResult> results;
    private final List<String> footnotes;

    public RequirementTable(Report report) {
        this.report = report;
        results = RequirementResult.of(report);
        footnotes = results.stream()
                .filter(result -> result.worst() != null && result.broken() == null)
                .flatMap(result -> result.worst().notes().stream())
                .distinct()
                .toList();
    }

    /**
     * One cell.
     *
     * @param detail a second line; may be empty
     * @param experiment the experiment that the value comes from; may be empty
     */
    public record TableCell(String text, String detail, String experiment) {
        TableCell(String text) {
            this(text, "", "");
        }

        public String shortName() {
            return experiment.replaceFirst("Scenario\\.", ".");
        }

        public Stream<String> lines() {
            return Stream.concat(Stream.of(text, detail), Stream.of(experiment.split("Scenario(?=\\.)", 2)))
                    .filter(line -> !line.isEmpty());
        }
    }

    public List<RequirementResult> results() {
        return results;
    }

    public List<String> headings() {
        return List.of(
                byPromise() ? "Promise" : "Requirement", "Result", "Experiments", "Worst result", "Since the baseline");
    }

    public List<TableCell> cells(RequirementResult result) {
        return List.of(new TableCell(result.title()), status(result), counts(result), worst(result), change(result));
    }

    /** Each row as one line. */
    public List<String> lines() {
        return results.stream()
                .map(result -> result.title() + ": "
                        + Stream.of(status(result), counts(result))
                                .limit(ran(result) == 0 ? 1 : 2)
                                .flatMap(TableCell::lines)
                                .distinct()
                                .collect(Collectors.joining(", "))
                        + worstInLine(result)
                        + (result.change() == null
                                ? ""
                                : "; since the baseline: " + result.change().text()))
                .toList();
    }

    /** The sentences that qualify the table. */
    public List<String> notes() {
        var notes = new ArrayList<String>();
        footnotes.forEach(note -> notes.add(mark(note) + " " + note + "."));
        if (!report.complete()) {
            notes.add("The run is incomplete, so nothing counts as kept.");
        }
        notes.add(report.context().baseline().note());
        return notes;
    }

    /** Each accepted BROKEN with its reason, including those outside the requirements. */
    public List<String> accepted() {
        var lines = new ArrayList<String>();
        for (var series : report.series()) {
            var name = series.scenario();
            var rows = titles(result -> result.accepted().containsKey(name));
            if (Headline.accepted(series) || !rows.isEmpty()) {
                lines.add(name + rows + ": " + series.expected().reason());
            }
        }
        return lines;
    }

    public List<String> knownIssues() {
        return report.context().knownIssues().stream()
                .map(issue -> issue.experiment()
                        + titles(result -> result.knownIssues().contains(issue.experiment())) + ": " + issue.reason())
                .toList();
    }

    private String titles(Predicate<RequirementResult> concerned) {
        var titles =
                results.stream().filter(concerned).map(RequirementResult::title).toList();
        return titles.isEmpty() ? "" : " (" + String.join(", ", titles) + ")";
    }

    private boolean byPromise() {
        return report.context().requirements().isEmpty();
    }

    private static TableCell status(RequirementResult result) {
        var accepted = !result.notKept().isEmpty()
                && result.accepted().size() == result.notKept().size();
        return new TableCell(
                result.status().replace('-', ' ') + (accepted ? " (accepted)" : ""),
                result.knownIssues().isEmpty()
                        ? ""
                        : Headline.openIssues(result.knownIssues().size()),
                "");
    }

    private static TableCell counts(RequirementResult result) {
        var others = Stream.of(
                        Map.entry(" not kept", result.notKept()),
                        Map.entry(" not proven", result.notProven()),
                        Map.entry(" not run", result.notRun()))
                .filter(kind -> !kind.getValue().isEmpty())
                .map(kind -> kind.getValue().size() + kind.getKey())
                .collect(Collectors.joining(", "));
        return ran(result) == 0
                ? new TableCell(others.isEmpty() ? "none" : others)
                : new TableCell(result.kept().size() + " kept", others, "");
    }

    private static int ran(RequirementResult result) {
        return result.kept().size()
                + result.notKept().size()
                + result.notProven().size();
    }

    private static String worstInLine(RequirementResult result) {
        if (result.broken() != null) {
            return "; broke " + result.broken().promise();
        }
        return result.worst() == null ? "" : "; worst time " + result.worst().text();
    }

    private TableCell worst(RequirementResult result) {
        var broken = result.broken();
        if (broken != null) {
            return new TableCell("broke " + broken.promise(), broken.symptom(), broken.experiment());
        }
        var time = result.worst();
        if (time == null) {
            return new TableCell("-");
        }
        var marks = time.notes().stream().map(note -> " " + mark(note)).collect(Collectors.joining());
        return new TableCell(time.text() + marks, byPromise() ? "" : time.promise(), time.experiment());
    }

    private String mark(String note) {
        return "[" + (footnotes.indexOf(note) + 1) + "]";
    }

    private TableCell change(RequirementResult result) {
        var change = result.change();
        if (change == null) {
            var judged = !result.kept().isEmpty() || !result.notKept().isEmpty();
            return new TableCell(
                    judged && !report.context().baseline().experiments().isEmpty() ? "not in the baseline" : "-");
        }
        var compared = change.compared() + " of " + ran(result) + " compared";
        return change.text().equals(BaselineChange.UNCHANGED)
                ? new TableCell(change.text(), compared, "")
                : new TableCell(
                        change.text(), (byPromise() ? "" : change.promise() + "; ") + compared, change.experiment());
    }
}
