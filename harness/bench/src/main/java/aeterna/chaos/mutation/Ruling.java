package aeterna.chaos.mutation;

import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.verdict.trial.Series;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A verdict and its cause.
 *
 * @param cause the ids of the promises that decided, each with its reason code, such as {@code recoveryTime: relapsed}; for VOID only
 *     the reason code; empty for HELD
 */
public record Ruling(Verdict verdict, String cause) {
    public static final Ruling HELD = new Ruling(Verdict.HELD, "");
    public static final Ruling LOST = broken("noDataLoss", Reason.DATA_LOST);

    public static Ruling broken(String promise, Reason reason) {
        return new Ruling(Verdict.BROKEN, promise + ": " + reason.code());
    }

    /** The promise {@code recoveryTime} is BROKEN. */
    public static Ruling late(Reason reason) {
        return broken("recoveryTime", reason);
    }

    public static Ruling unproven(Reason reason) {
        return new Ruling(Verdict.VOID, reason.code());
    }

    /** That of a series, by its decisive attempt. */
    public static Ruling of(List<History> attempts) {
        var history = new Series(attempts).representative();
        var judged = history.judged();
        return switch (judged.verdict()) {
            case HELD -> HELD;
            case VOID -> unproven(judged.reason());
            case BROKEN ->
                new Ruling(
                        Verdict.BROKEN,
                        history.all(Finding.class)
                                .filter(finding -> finding.verdict() == Verdict.BROKEN)
                                .map(finding ->
                                        broken(finding.id(), finding.reason()).cause())
                                .collect(Collectors.joining(", ")));
        };
    }

    /** The same with only the first of its BROKEN promises. */
    public Ruling mainCause() {
        return new Ruling(verdict, cause.split(", ", 2)[0]);
    }

    /** The same with only one of its BROKEN promises: the expected one if it is among them, and otherwise the first. */
    public Ruling mainCause(Ruling expected) {
        return List.of(cause.split(", ", -1)).contains(expected.cause())
                ? new Ruling(verdict, expected.cause())
                : mainCause();
    }

    /** The same with one more BROKEN promise. */
    public Ruling and(String promise, Reason reason) {
        return new Ruling(verdict, cause + ", " + broken(promise, reason).cause());
    }

    @Override
    public String toString() {
        return cause.isEmpty() ? verdict.toString() : verdict + " (" + cause + ")";
    }
}
