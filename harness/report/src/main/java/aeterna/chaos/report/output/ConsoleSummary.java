package aeterna.chaos.report.output;

import aeterna.chaos.format.TextLayout;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.model.Words;
import aeterna.chaos.report.FixTrial;
import aeterna.chaos.report.Headline;
import aeterna.chaos.report.Report;
import aeterna.chaos.report.TimeSpent;
import aeterna.chaos.time.DurationText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The last line of a run on the console, such as {@code 1 HELD, 1 BROKEN in 2 min. Report: reports/latest/report.html}. */
public final class ConsoleSummary {
    private ConsoleSummary() {}

    /**
     * The line, wrapped if necessary. A report inside that directory gets a relative path.
     *
     * @param further the time that the report's histories lack, such as that of writing it or of a reference's trials
     */
    public static List<String> of(Report report, Duration further, TextLayout layout, Path directory) {
        var sentences = new ArrayList<String>();
        var took = TimeSpent.of(report.histories()).total().plus(further);
        var repeats = Headline.counts(report.series().stream()
                .flatMap(series -> FixTrial.read(report, series).stream())
                .filter(trial -> trial.stage() != FixTrial.FixStage.NO_PATCH)
                .map(trial -> trial.repeat()
                        .map(history -> history.judged().verdict().toString())
                        .orElse("not tested"))
                .sorted());
        // The histories lack the time that trying the fixes took.
        sentences.add((report.complete() ? "" : "Incomplete: ") + Headline.outcomes(report)
                + (took.isZero() || !repeats.isEmpty() ? "" : " in " + DurationText.of(rounded(took))) + ".");
        if (!repeats.isEmpty()) {
            sentences.add("With the fix: " + repeats + ".");
        }
        if (!report.context().knownIssues().isEmpty()) {
            sentences.add(Headline.openIssues(report.context().knownIssues().size()) + ".");
        }
        watched(report).ifPresent(sentences::add);
        if (!report.dataChecked()) {
            sentences.add("No data was checked.");
        }
        var totals = String.join(" ", sentences);
        var page = "Report: " + TextLayout.printable(page(report, directory).toString());
        if (totals.length() + page.length() < layout.width()) {
            return List.of(totals + " " + page);
        }
        var lines = new ArrayList<>(layout.paragraph(totals));
        lines.add(page);
        return lines;
    }

    /** A HELD verdict does not cover a failure after its observation. */
    private static Optional<String> watched(Report report) {
        var lengths = report.histories().stream()
                .filter(history -> history.judged().verdict() == Verdict.HELD)
                .flatMap(history -> history.all(RunEvent.ServiceMeasured.class))
                .map(measured -> measured.levels().observed().truncatedTo(ChronoUnit.SECONDS))
                .sorted()
                .toList();
        return lengths.stream()
                .findFirst()
                .map(shortest -> lengths.size() == 1
                        ? "Watched for " + Words.of(shortest) + " after the fault."
                        : "Watched for at least " + Words.of(shortest) + " after each fault.");
    }

    private static Duration rounded(Duration took) {
        return took.toSeconds() < 90
                ? took
                : Duration.ofMinutes(took.plusSeconds(30).toMinutes());
    }

    private static Path page(Report report, Path directory) {
        var folder = report.folder().path().toAbsolutePath().normalize();
        var latest = folder.resolveSibling("latest");
        var page = (sameFile(latest, folder) ? latest : folder)
                .resolve(report.folder().page().getFileName());
        return page.startsWith(directory) ? directory.relativize(page) : page;
    }

    private static boolean sameFile(Path one, Path other) {
        try {
            return Files.isSameFile(one, other);
        } catch (IOException missing) {
            return false;
        }
    }
}
