package aeterna.chaos.report;

import aeterna.chaos.model.Finding;
import aeterna.chaos.model.PromiseIds;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.verdict.trial.Series;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a run shows of one requirement. The lists hold the names of experiments.
 *
 * @param accepted the expectation's reason, for each of {@code notKept} that is accepted
 * @param worst null if no time was measured
 * @param broken null unless a promise broke in a way that no time describes
 * @param change null if nothing can be compared with the baseline
 */
public record RequirementResult(
        String id,
        String title,
        String status,
        List<String> kept,
        List<String> notKept,
        List<String> notProven,
        List<String> notRun,
        Map<String, String> accepted,
        List<String> knownIssues,
        WorstTime worst,
        BrokenPromise broken,
        BaselineChange change) {
    static final String KEPT = "kept";
    static final String KEPT_WHERE_RUN = "kept-where-run";
    static final String NOT_KEPT = "not-kept";
    static final String NOT_PROVEN = "not-proven";
    static final String NOT_RUN = "not-run";

    /** One per requirement, or one per promise if the stack declares no requirements. */
    static List<RequirementResult> of(Report report) {
        var context = report.context();
        var series = report.series();
        var catalogue = context.catalogue();
        if (!context.requirements().isEmpty()) {
            // A misspelled name must not shrink a requirement, so it counts as an experiment that did not run.
            return context.requirements().stream()
                    .map(row -> of(
                            row,
                            report,
                            series,
                            Stream.concat(
                                    catalogue.regular().stream().filter(row::includes),
                                    row.unknown(catalogue.all()).stream())))
                    .toList();
        }
        var selected = ShardFile.read(report.folder()).stream()
                .flatMap(shard -> shard.plan().selection().stream())
                .toList();
        return promiseIds(series)
                .map(id -> of(
                        StackRequirement.ofPromise(id),
                        report,
                        series,
                        Stream.concat(selected.stream(), context.baseline().promising(id))))
                .toList();
    }

    private static RequirementResult of(StackRequirement row, Report report, List<Series> all, Stream<String> wanted) {
        var experiments = all.stream()
                .map(series -> new RequirementTrials(row, series))
                .filter(RequirementTrials::relevant)
                .toList();
        var ran = all.stream().map(Series::scenario).collect(Collectors.toSet());
        var notRun =
                wanted.filter(name -> !ran.contains(name)).distinct().sorted().toList();
        var notKept = names(experiments, Verdict.BROKEN);
        var notProven = names(experiments, Verdict.VOID);
        var accepted = new TreeMap<String, String>();
        experiments.stream()
                .filter(RequirementTrials::accepted)
                .forEach(one -> accepted.put(
                        one.series().scenario(), one.series().expected().reason()));
        String status;
        if (!notKept.isEmpty()) {
            status = NOT_KEPT;
        } else if (experiments.isEmpty()) {
            status = NOT_RUN;
        } else if (!notProven.isEmpty() || !report.complete()) {
            status = NOT_PROVEN;
        } else {
            // Only the catalogue says what a full run consists of.
            status = notRun.isEmpty() && !report.context().requirements().isEmpty() ? KEPT : KEPT_WHERE_RUN;
        }
        return new RequirementResult(
                row.id(),
                row.title(),
                status,
                names(experiments, Verdict.HELD),
                notKept,
                notProven,
                notRun,
                accepted,
                report.context().knownIssues().stream()
                        .filter(issue -> issue.concerns(row))
                        .map(ReportContext.OpenIssue::experiment)
                        .toList(),
                WorstTime.of(experiments).orElse(null),
                BrokenPromise.of(experiments).orElse(null),
                BaselineChange.of(experiments, report.context().baseline()).orElse(null));
    }

    /** A promise that was never judged has only its text, so its id is derived from that. */
    private static Stream<String> promiseIds(List<Series> all) {
        var histories =
                all.stream().flatMap(series -> series.counted().stream()).toList();
        var findings = histories.stream()
                .flatMap(history -> history.all(Finding.class))
                .toList();
        var judged = findings.stream().map(Finding::promise).collect(Collectors.toSet());
        var unjudged = histories.stream()
                .flatMap(history -> history.began().promises().stream())
                .filter(text -> !judged.contains(text));
        return Stream.concat(findings.stream().map(Finding::id), unjudged.map(PromiseIds::ofText))
                .distinct();
    }

    private static List<String> names(List<RequirementTrials> experiments, Verdict verdict) {
        return experiments.stream()
                .filter(one -> one.verdict() == verdict)
                .map(one -> one.series().scenario())
                .toList();
    }
}
