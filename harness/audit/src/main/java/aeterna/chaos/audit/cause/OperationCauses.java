package aeterna.chaos.audit.cause;

import aeterna.chaos.model.Diagnostic;
import aeterna.chaos.model.LedgerEvent.OperationsCalled;
import aeterna.chaos.model.OperationResult.CallOutcome;
import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Explains an operation of an API that keeps failing after a step of an upgrade. */
record OperationCauses(Facts facts, OperationsCalled pass) {
    /** A pass repeats a failing request for at least this long before it ends. */
    private static final long REPEATS = 10 * Spans.SECOND;

    /** A failing request is repeated, so an exception that was logged only once is that of something else. */
    private static final int LEAST_ERRORS = 2;

    /** PostgreSQL's refusal of a row. An application often turns it into a 4xx, and logs nothing. */
    private static final Pattern VIOLATION = Pattern.compile("\\bERROR: .* violates .*constraint.*");

    /** For the first pass in which a request failed. */
    static Optional<OperationCauses> of(Facts facts) {
        return facts.history
                .all(OperationsCalled.class)
                .filter(pass -> pass.firstFailure().isPresent())
                .findFirst()
                .map(pass -> new OperationCauses(facts, pass));
    }

    Spans period() {
        return period(pass);
    }

    private static Spans period(OperationsCalled pass) {
        return Spans.of(pass.at() - REPEATS - Facts.BLUR, pass.at());
    }

    /** For a request that failed, the changed pods or their database must have logged an error again and again during the pass. */
    Optional<FoundCause> cause() {
        if (!facts.history.isUpgrade()) {
            return Optional.empty();
        }
        var changed = PodVersions.of(facts);
        // Neither an answer nor the database's log says which of several workloads is at fault.
        var only = changed.stream().map(PodVersions::workload).findFirst().filter(_ -> changed.size() == 1);
        if (answerIsWrong()) {
            return only.map(workload -> rolledBack() ? VersionCauses.rollbackFails(workload) : answerChanged(workload));
        }
        return changed.stream()
                .flatMap(versions -> exception(versions).stream())
                .findFirst()
                .or(() -> only.flatMap(this::violation));
    }

    /** The same for a share of the load that got errors, if that never ended, and began in the same step. */
    Optional<FoundCause> causeOf(Failure failure) {
        return cause().filter(_ -> (answerIsWrong() ? failure.hadWrongAnswers() : failure.wasAnswered())
                && !failure.mayBeOverload(facts)
                && failure.lastsToTheEnd(facts)
                && rolledBack() == (failure.from() >= facts.rollback));
    }

    private boolean answerIsWrong() {
        return pass.firstFailure().orElseThrow().outcome() == CallOutcome.WRONG;
    }

    private boolean rolledBack() {
        return pass.at() > facts.rollback;
    }

    private Optional<FoundCause> exception(PodVersions versions) {
        var lines =
                (rolledBack() ? versions.restored() : versions.fresh()).stream().flatMap(facts::log);
        return mostRepeated(lines.filter(line -> Diagnostic.LogLine.isException(line.text())))
                .map(text -> fails(versions.workload()).before("Its pods logged: " + FoundCause.quoted(text)));
    }

    /** A violation that began outside the passes is that of other requests. */
    private Optional<FoundCause> violation(PodSet workload) {
        var lines = facts.workloads.stream()
                .flatMap(other -> facts.log(other).stream())
                .filter(line -> VIOLATION.matcher(line.text()).find()
                        && facts.history
                                .all(OperationsCalled.class)
                                .anyMatch(any -> period(any).contains(line.first())));
        return mostRepeated(lines)
                .map(text -> fails(workload)
                        .before("The database logged: " + FoundCause.quoted(text.substring(text.indexOf("ERROR: ")))));
    }

    private Optional<String> mostRepeated(Stream<Diagnostic.LogLine> lines) {
        return lines.filter(line -> line.count() >= LEAST_ERRORS && period().touches(line.first(), line.last()))
                .max(Comparator.comparingInt(Diagnostic.LogLine::count))
                .map(Diagnostic.LogLine::text);
    }

    private FoundCause fails(PodSet workload) {
        return rolledBack() ? VersionCauses.rollbackFails(workload) : releaseFails(workload);
    }

    private FoundCause answerChanged(PodSet workload) {
        return FoundCause.of(
                        "answer-changed",
                        workload,
                        "The release of " + workload.title() + " changes the answer of "
                                + pass.firstFailure().orElseThrow().operation() + ".")
                .advising(
                        "Keep the fields and values that existing clients read. Add the new form beside them, or under a new path.");
    }

    private FoundCause releaseFails(PodSet workload) {
        var operation = pass.firstFailure().orElseThrow().operation();
        return FoundCause.of(
                        "new-version-fails",
                        workload,
                        "The new version of " + workload.title() + " fails " + operation
                                + ", which the previous one served.")
                .advising(
                        "Fix that error. The release must handle the requests and the data of the version before it.");
    }
}
