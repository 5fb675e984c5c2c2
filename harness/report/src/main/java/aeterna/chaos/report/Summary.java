package aeterna.chaos.report;

import aeterna.chaos.attribution.Attribution;
import aeterna.chaos.attribution.NodeDetection;
import aeterna.chaos.model.BlastRadius;
import aeterna.chaos.model.Exercised;
import aeterna.chaos.model.Explanation;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.Floor;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Ledger;
import aeterna.chaos.model.Remark;
import aeterna.chaos.verdict.trial.Series;
import aeterna.chaos.verdict.trial.TrialEvidence;
import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * The contents of {@code summary.json}, a stable interface that {@code docs/summary.schema.json} describes. Times are whole
 * milliseconds, except for latencies. Unknown values are null.
 *
 * @param run the run's name
 * @param seed the seed of its random choices
 * @param provider the provider of the testbed
 * @param topology the testbed's zones and nodes
 * @param profile the stack's configuration
 * @param flavours the image flavour of each component
 * @param scenarios in the order in which they ran
 * @param ownersEnd the command that aborts a run in an existing cluster and deletes its resources; omitted on testbeds
 * @param timeSpentMs the run's duration, by activity
 * @param shards the shards that it was merged from; omitted for any other run
 * @param overview the report's first screen; omitted in the summary of a single experiment, which Allure attaches
 */
public record Summary(
        String run,
        long seed,
        String provider,
        String topology,
        String profile,
        SortedMap<String, String> flavours,
        List<ScenarioSummary> scenarios,
        @JsonInclude(JsonInclude.Include.NON_NULL) String ownersEnd,
        Map<String, Long> timeSpentMs,
        @JsonInclude(JsonInclude.Include.NON_NULL) MergeFile shards,
        @JsonInclude(JsonInclude.Include.NON_NULL) OverviewSummary overview) {
    private static final JsonMapper MAPPER = JsonMapper.builder()
            .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
            .enable(SerializationFeature.INDENT_OUTPUT)
            .build();

    /**
     * The report's first screen.
     *
     * @param baseline names the baseline, or says why nothing is compared
     * @param gate null unless the run was gated
     */
    public record OverviewSummary(
            String headline,
            boolean dataChecked,
            List<RequirementResult> requirements,
            List<ReportContext.OpenIssue> knownIssues,
            String baseline,
            ReportContext.GateSummary gate) {}

    /**
     * One experiment, represented by its decisive trial.
     *
     * @param reason the code of the verdict's reason
     * @param service null if no fault was injected, and for histories of formats 1 and 2
     */
    public record ScenarioSummary(
            String name,
            String verdict,
            String expected,
            String because,
            String fault,
            BlastRadius hit,
            Long floorMs,
            List<Kept> promises,
            Counts ledger,
            List<Tried> trials,
            Map<String, SpreadSummary> spread,
            List<StageSummary> stages,
            EvidenceSummary evidence,
            String reason,
            ServiceSummary service,
            ConditionsSummary conditions,
            String symptom,
            List<String> remarks,
            List<EventSummary> events,
            CauseSummary cause,
            Explanation.Fix fix,
            List<String> logLines,
            List<String> limitsReached,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> observations,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Exercised> exercised,
            @JsonInclude(JsonInclude.Include.NON_NULL) VersionsSummary versions,
            @JsonInclude(JsonInclude.Include.NON_NULL) FixTrialSummary fixTrial) {}

    /** What {@code --try-fix} did. The verdict is null without a repeat. */
    public record FixTrialSummary(
            String stage, String verdict, String because, List<Explanation.ObjectPatch> patches, List<Kept> promises) {
        static FixTrialSummary of(FixTrial trial) {
            return new FixTrialSummary(
                    trial.stage().name(),
                    trial.repeat()
                            .map(history -> history.judged().verdict().toString())
                            .orElse(null),
                    new FixRows(trial).outcome(),
                    trial.patches(),
                    trial.repeat().stream()
                            .flatMap(history -> ExperimentResult.findings(history).stream())
                            .map(Summary::kept)
                            .toList());
        }
    }

    /** One step of an outage. */
    public record EventSummary(long afterMs, String text) {}

    /** Why an experiment was BROKEN. The place is a file and a line, or null. */
    public record CauseSummary(String id, String text, String place) {}

    /** The evidence about two versions. */
    public record VersionsSummary(List<SettingSummary> changes, List<String> failedPods) {
        static VersionsSummary of(Explanation.VersionEvidence versions) {
            return new VersionsSummary(
                    versions.changes().stream()
                            .map(change -> new SettingSummary(
                                    change.text(), change.place().orElse(null)))
                            .toList(),
                    versions.failedPods());
        }
    }

    /** A changed setting. Its place is null if the new version has no line for it. */
    public record SettingSummary(String text, String place) {}

    /**
     * What the number of trials proves.
     *
     * @param failureRateAtMost from 0 to 1, with 95 % confidence
     */
    public record EvidenceSummary(int kept, int counted, double failureRateAtMost, String text) {
        static EvidenceSummary of(TrialEvidence evidence) {
            var rounded = Math.round(evidence.failureRateBelow() * 1_000) / 1_000.0;
            return new EvidenceSummary(evidence.kept(), evidence.counted(), rounded, evidence.toString());
        }
    }

    /** A promise's percentiles over several trials, with 90 % confidence bounds if there are enough trials. */
    public record SpreadSummary(
            int trials,
            Long medianMs,
            Long medianLowMs,
            Long medianHighMs,
            Long p90Ms,
            Long p90LowMs,
            Long p90HighMs) {}

    /** One part of the decisive trial's longest outage. */
    public record StageSummary(String stage, Long tookMs, String ended, String timers) {}

    /**
     * One attempt at one trial.
     *
     * @param repeated true for a VOID that was repeated and does not count
     * @param outweighed true for an excused miss whose trial was decided by further attempts
     * @param measuredMs by promise, of those that have a number
     */
    public record Tried(
            int trial,
            int attempt,
            long seed,
            String verdict,
            boolean repeated,
            boolean outweighed,
            String because,
            Map<String, Long> measuredMs,
            String reason,
            ServiceSummary service) {}

    /** One promise, kept or not. */
    public record Kept(
            String promise,
            Long limitMs,
            Long measuredMs,
            Long errorMs,
            String verdict,
            String because,
            String id,
            String reason,
            List<String> remarks) {}

    /** The number of writes by outcome; lost and stale are null when they were never read back. */
    public record Counts(int acknowledged, int unknown, Integer lost, Integer stale) {}

    /**
     * The summary of a run.
     *
     * @param histories at least one
     */
    public static Summary of(List<History> histories) {
        return of(histories, Optional.empty(), series -> Optional.empty(), _ -> false, null);
    }

    public static Summary of(Report report) {
        var context = report.context();
        return of(
                report.histories(),
                report.merge(),
                series -> FixTrial.read(report, series),
                report::regressed,
                new OverviewSummary(
                        Headline.of(report),
                        report.dataChecked(),
                        RequirementResult.of(report),
                        context.knownIssues(),
                        context.baseline().note(),
                        context.gate().orElse(null)));
    }

    private static Summary of(
            List<History> histories,
            Optional<MergeFile> merge,
            Function<Series, Optional<FixTrial>> fixes,
            Predicate<Series> regressed,
            OverviewSummary overview) {
        var setting = histories.get(0).began().setting();

        return new Summary(
                setting.run(),
                setting.seed(),
                setting.provider(),
                setting.topology(),
                setting.profile(),
                flavours(histories),
                Series.of(histories).stream()
                        .map(series -> scenario(series, regressed.test(series), fixes.apply(series)))
                        .toList(),
                ownersEnds(histories).reduce((earlier, last) -> last).orElse(null),
                TimeSpent.of(histories).millis(),
                merge.orElse(null),
                overview);
    }

    public static SortedMap<String, String> flavours(List<History> histories) {
        var flavours = new TreeMap<String, String>();
        histories.forEach(history -> flavours.putAll(history.began().setting().flavours()));
        return flavours;
    }

    /** The distinct abort commands. A resumed run has several. */
    public static Stream<String> ownersEnds(List<History> histories) {
        return histories.stream()
                .map(history -> history.began().setting().ownersEnd())
                .filter(command -> !command.isEmpty())
                .distinct();
    }

    public String json() {
        return MAPPER.writeValueAsString(this) + "\n";
    }

    private static ScenarioSummary scenario(Series series, boolean regressed, Optional<FixTrial> fix) {
        var history = series.representative();
        var began = history.began();
        var judged = history.judged();
        var blastRadius = history.injection().map(act -> act.planned().hit());
        var floor = NodeDetection.binding(
                history,
                history.all(Finding.class)
                        .flatMap(finding -> finding.outages().stream())
                        .toList());
        var result = ExperimentResult.of(series, regressed, Optional.empty());
        var explanation = result.explanation();
        return new ScenarioSummary(
                began.setting().scenario(),
                judged.verdict().toString(),
                began.setting().expected().word().toString(),
                judged.because(),
                began.fault(),
                blastRadius.orElseGet(BlastRadius::none),
                millis(floor.filter(known -> !known.never()).map(Floor::total)),
                ExperimentResult.findings(history).stream().map(Summary::kept).toList(),
                counts(history),
                series.histories().stream().map(any -> tried(series, any)).toList(),
                spread(series),
                stages(history),
                EvidenceSummary.of(series.evidence()),
                judged.reason().code(),
                ServiceSummary.of(history).orElse(null),
                ConditionsSummary.of(history),
                result.symptoms().isEmpty() ? null : result.summary(),
                result.remarks().stream().map(Remark::text).toList(),
                explanation.events().stream()
                        .map(event -> new EventSummary(millis(event.after()), event.text()))
                        .toList(),
                explanation
                        .cause()
                        .map(cause -> new CauseSummary(
                                cause.id(), cause.text(), cause.place().orElse(null)))
                        .orElse(null),
                explanation.fix().orElse(null),
                explanation.logLines(),
                explanation.limits(),
                explanation.observations(),
                ExercisedLines.ofCustomStack(history),
                explanation.versions().map(VersionsSummary::of).orElse(null),
                fix.map(FixTrialSummary::of).orElse(null));
    }

    private static Map<String, SpreadSummary> spread(Series series) {
        var spreads = new LinkedHashMap<String, SpreadSummary>();
        series.measured()
                .forEach((promise, times) -> Spread.of(times)
                        .ifPresent(spread -> spreads.put(
                                promise,
                                new SpreadSummary(
                                        spread.trials(),
                                        millis(spread.median().at()),
                                        millis(spread.median().low()),
                                        millis(spread.median().high()),
                                        millis(spread.p90().at()),
                                        millis(spread.p90().low()),
                                        millis(spread.p90().high())))));
        return spreads;
    }

    private static List<StageSummary> stages(History history) {
        return Attribution.of(history).stream()
                .flatMap(split -> split.shares().stream())
                .map(share -> new StageSummary(share.name(), millis(share.took()), share.end(), share.timers()))
                .toList();
    }

    private static Tried tried(Series series, History history) {
        var setting = history.began().setting();
        var judged = history.judged();
        return new Tried(
                setting.trial().number(),
                setting.trial().attempt(),
                setting.seed(),
                judged.verdict().toString(),
                series.repeated(history),
                series.outweighed(history),
                judged.because(),
                measured(history),
                judged.reason().code(),
                ServiceSummary.of(history).orElse(null));
    }

    private static Map<String, Long> measured(History history) {
        var measured = new LinkedHashMap<String, Long>();
        history.all(Finding.class)
                .filter(finding -> finding.limit().isPresent())
                .forEach(finding -> measured.put(finding.promise(), millis(finding.measured())));
        return measured;
    }

    private static Kept kept(Finding finding) {
        return new Kept(
                finding.promise(),
                millis(finding.limit()),
                millis(finding.measured()),
                millis(finding.measured().map(measured -> finding.error())),
                finding.verdict().toString(),
                finding.because(),
                finding.id(),
                finding.reason().code(),
                finding.remarks().stream().map(Remark::text).toList());
    }

    private static Counts counts(History history) {
        var ledger = Ledger.of(history);
        return new Counts(
                ledger.acknowledged().size(),
                ledger.unknown().size(),
                ledger.complete() ? ledger.lost().size() : null,
                ledger.complete() ? ledger.stale().size() : null);
    }

    private static Long millis(Optional<Duration> duration) {
        return duration.map(Summary::millis).orElse(null);
    }

    static long millis(Duration duration) {
        return duration.plusNanos(500_000).toMillis();
    }
}
