package aeterna.chaos.report;

import aeterna.chaos.model.Explanation;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.model.Words;
import aeterna.chaos.report.ExperimentResult.Row;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** The rows that show a tried fix: the patch, and the results without and with it. */
public record FixRows(FixTrial trial) {
    /** The outcome in a few words. */
    public String headline() {
        return switch (trial.stage()) {
            case NO_PATCH -> "no patch to try";
            case NOT_APPLIED -> "the patch could not be applied";
            case NOT_REPEATED -> "not repeated with the fix";
            case REPEATED -> {
                var verdict = trial.repeat().orElseThrow().judged().verdict();
                yield (verdict == Verdict.BROKEN ? "still " : "")
                        + verdict
                        + (trial.further().isEmpty()
                                ? " with the fix"
                                : " with " + (trial.further().size() + 1) + " fixes");
            }
        };
    }

    /** The rows for a result that shows its own symptom already. */
    List<Row> belowResult() {
        var rows = new ArrayList<>(patch());
        rows.add(Row.prose("Tried", Words.sentence(headline()) + " " + outcome()));
        return rows;
    }

    /** The rows that follow the {@link #headline} on the console, where the first result may be far above. */
    public List<Row> belowHeadline() {
        var rows = new ArrayList<>(patch());
        if (trial.repeat().isEmpty()) {
            rows.add(Row.prose("", outcome()));
        } else {
            rows.add(Row.prose(
                    "Before", "BROKEN: " + ExperimentResult.of(trial.broken()).summary()));
            rows.add(Row.prose("After", trial.repeat().get().judged().verdict() + ": " + outcome()));
        }
        return rows;
    }

    private List<Row> patch() {
        var lines = trial.patches().stream().flatMap(FixRows::operations).collect(Collectors.joining("\n"));
        var rows = new ArrayList<Row>();
        for (var found : trial.further()) {
            rows.add(Row.prose("", "The previous fix was not enough."));
            rows.addAll(ResultRows.explained(found));
        }
        if (!lines.isEmpty()) {
            rows.add(Row.literal("Patch", lines));
        }
        trial.refusals().forEach(refusal -> rows.add(Row.prose("Rollout", refusal)));
        return rows;
    }

    /** One line for each operation, such as {@code Deployment/web: replace /spec/replicas 3}. */
    private static Stream<String> operations(Explanation.ObjectPatch patch) {
        var object = patch.kind() + "/" + patch.name() + ": ";
        try {
            return JsonMapper.shared()
                    .readTree(patch.jsonPatch())
                    .valueStream()
                    .map(operation -> object
                            + Stream.of(
                                            operation.path("op").asString(""),
                                            operation.path("from").asString(""),
                                            operation.path("path").asString(""),
                                            operation.path("value").toString())
                                    .filter(word -> !word.isEmpty())
                                    .collect(Collectors.joining(" ")));
        } catch (JacksonException malformed) {
            return Stream.of(object + patch.jsonPatch());
        }
    }

    /** What the repeat showed, or why there is none. */
    public String outcome() {
        if (trial.stage() == FixTrial.FixStage.NO_PATCH) {
            return trial.broken()
                            .last(Explanation.class)
                            .flatMap(Explanation::cause)
                            .isEmpty()
                    ? "The cause is unknown."
                    : "The run found no setting in the manifests that removes the cause.";
        }
        if (trial.repeat().isEmpty()) {
            return Words.sentence(trial.because());
        }
        var repeat = trial.repeat().get();
        var result = ExperimentResult.of(repeat);
        var lines = new ArrayList<>(List.of(result.summary()));
        result.explanation().cause().ifPresent(cause -> lines.add("Cause: " + Words.sentence(cause.text())));
        VerdictConditions.notesWithoutTimers(repeat).forEach(note -> lines.add(Words.sentence(note)));
        if (result.verdict() == Verdict.HELD
                && trial.broken().all(Finding.class).anyMatch(finding -> finding.reason() == Reason.OLD_DATA_LOST)) {
            lines.add(
                    "The lost data was from earlier experiments. The repeat began with a new stack, so it did not test that loss.");
        }
        if (result.verdict() == Verdict.HELD) {
            lines.add("Other experiments were not repeated with this change.");
        }
        return String.join("\n", lines);
    }
}
