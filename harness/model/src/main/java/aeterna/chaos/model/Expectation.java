package aeterna.chaos.model;

import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The expected outcome of an experiment: HELD, unless the expectations file specifies another.
 *
 * @param word the expected outcome
 * @param reason why it is not HELD; empty for HELD
 * @param mayBreak the ids of the promises that may be BROKEN, or words from their texts; every other promise must be HELD
 * @param ceilings for some of those, the measured time that they must stay under
 * @param voidReasons the reasons that NOT APPLICABLE accepts
 * @param endings for some of the promises that may break, the worst ending that is accepted; the others must recover by themselves
 */
public record Expectation(
        Word word,
        String reason,
        List<String> mayBreak,
        Map<String, Duration> ceilings,
        List<Reason> voidReasons,
        Map<String, WorstEnding> endings) {

    /** What NOT APPLICABLE accepts if it names no reason: these end an experiment before its fault. */
    private static final List<Reason> NEVER_INJECTED =
            List.of(Reason.NOT_APPLICABLE, Reason.UNSTEADY, Reason.OVERLOADED, Reason.REFUSED);

    public Expectation {

        mayBreak = List.copyOf(mayBreak);
        ceilings = Map.copyOf(ceilings);
        voidReasons = List.copyOf(voidReasons);
        endings = Collections.unmodifiableMap(new TreeMap<>(endings));
    }

    public Expectation(Word word, String reason) {
        this(word, reason, List.of(), Map.of(), List.of(), Map.of());
    }

    /** An expected outcome. */
    public enum Word {
        HELD("HELD"),
        BROKEN("BROKEN"),
        /** The verdict depends on chance, such as which pods run on the failed node. */
        EITHER("HELD or BROKEN"),
        /** The experiment cannot run on this testbed or profile. */
        NOT_APPLICABLE("NOT APPLICABLE");

        private final String text;

        Word(String text) {
            this.text = text;
        }

        @Override
        public String toString() {
            return text;
        }
    }

    /** How a time that exceeded its limit ended, from best to worst. */
    public enum WorstEnding {
        LATE,
        UNTIL_HEALED,
        NEVER;

        private static WorstEnding of(Finding finding, History history) {
            // The reason names the worst outage, which need not be the last one.
            var stillDown = (!finding.outages().isEmpty() || finding.id().equals("totalDowntime"))
                    && history.all(RunEvent.ServiceMeasured.class)
                            .anyMatch(service -> !service.levels().recovered());
            if (stillDown || endless(finding)) {
                return NEVER;
            }
            return finding.reason() == Reason.ENDED_BY_HEALING ? UNTIL_HEALED : LATE;
        }
    }

    /** Every promise is kept. */
    public static Expectation held() {
        return new Expectation(Word.HELD, "");
    }

    /** How an experiment compares with its expectation, from best to worst. */
    public enum Match {
        MET,
        /** Required evidence is missing. */
        UNPROVEN,
        /** The result contradicts the expectation. */
        DEVIATED
    }

    /** True when the experiment ended as expected. */
    public boolean metBy(History history) {
        return match(history) == Match.MET;
    }

    /** Compares an experiment with this. */
    public Match match(History history) {
        var judged = history.judged();
        var coded = FormatRule.REASON_CODES.appliesTo(history);
        if (judged.verdict() == Verdict.VOID) {
            var accepted = voidReasons.isEmpty() ? NEVER_INJECTED : voidReasons;
            return word == Word.NOT_APPLICABLE && (!coded || accepted.contains(judged.reason()))
                    ? Match.MET
                    : Match.UNPROVEN;
        }
        if (!metBy(judged.verdict()) || !brokenBesides(history).isEmpty()) {
            return Match.DEVIATED;
        }
        // A stuck fault was expected here, and it leaves the other promises unjudged.
        var unproven = history.all(Finding.class)
                .filter(finding -> finding.verdict() == Verdict.VOID && finding.reason() != Reason.STUCK)
                .anyMatch(finding ->
                        !allows(history, finding) || ceiling(finding).isPresent() || mayEndWorse(history, finding));
        return coded && unproven ? Match.UNPROVEN : Match.MET;
    }

    /** Whether a timed promise ended worse than accepted. A promise without a measurement is assumed to have. */
    private boolean mayEndWorse(History history, Finding finding) {
        return FormatRule.ENDINGS.appliesTo(history)
                && finding.limit().isPresent()
                && WorstEnding.of(finding, history).compareTo(accepted(finding)) > 0;
    }

    private WorstEnding accepted(Finding finding) {
        return mayBreak.stream()
                .filter(name -> names(name, finding.id(), finding.promise()))
                .map(name -> endings.getOrDefault(name, WorstEnding.LATE))
                .max(Comparator.naturalOrder())
                .orElse(WorstEnding.LATE);
    }

    /** For each promise that may break but ended worse than accepted, a hint with the expectation that would accept it. */
    public List<String> unacceptedEndings(History history) {
        return history.all(Finding.class)
                .filter(finding -> finding.verdict() == Verdict.BROKEN
                        && metBy(Verdict.BROKEN)
                        && allows(history, finding)
                        && mayEndWorse(history, finding))
                .map(finding -> WorstEnding.of(finding, history) == WorstEnding.NEVER
                        ? "to accept no recovery, expect '" + finding.id() + " or never'"
                        : "to accept an outage until the fault is removed, expect '" + finding.id() + " until healed'")
                .toList();
    }

    /** The BROKEN promises that this expectation does not name, those beyond their ceiling, and those that ended worse than it accepts. */
    public List<String> brokenBesides(History history) {
        return history.all(Finding.class)
                .filter(finding -> finding.verdict() == Verdict.BROKEN)
                .filter(finding ->
                        !allows(history, finding) || mayEndWorse(history, finding) || beyondCeiling(history, finding))
                .map(Finding::promise)
                .toList();
    }

    /** An expectation without promise names lets declared promises break, but not implicit checks. */
    private boolean allows(History history, Finding finding) {
        return mayBreak.isEmpty()
                ? !FormatRule.REASON_CODES.appliesTo(history)
                        || history.began().promises().contains(finding.promise())
                : mayBreak.stream().anyMatch(name -> names(name, finding.id(), finding.promise()));
    }

    /** Whether a name in an expectation means the promise with that id and text. */
    public static boolean names(String name, String id, String text) {
        return PromiseIds.covers(name, id) || text.contains(name);
    }

    /** The time that the promise must stay under, whether it is named by its id or by its text. */
    public Optional<Duration> ceiling(Promise promise) {
        return ceiling(promise.id(), promise.toString());
    }

    private Optional<Duration> ceiling(Finding finding) {
        return ceiling(finding.id(), finding.promise());
    }

    private Optional<Duration> ceiling(String id, String text) {
        return ceilings.entrySet().stream()
                .filter(ceiling -> names(ceiling.getKey(), id, text))
                .map(Map.Entry::getValue)
                .min(Comparator.naturalOrder());
    }

    /** An outage that never ended exceeds any ceiling, however short the observation, unless that ending is accepted. */
    private boolean beyondCeiling(History history, Finding finding) {
        if (accepted(finding) == WorstEnding.NEVER && WorstEnding.of(finding, history) == WorstEnding.NEVER) {
            return false;
        }
        return ceiling(finding)
                .filter(most ->
                        endless(finding) || finding.measured().orElseThrow().compareTo(most) > 0)
                .isPresent();
    }

    private static boolean endless(Finding finding) {
        return finding.measured().isEmpty()
                || Set.of(Reason.NEVER_RECOVERED, Reason.NEVER_HAPPENED).contains(finding.reason());
    }

    /** Whether the verdict is the expected one. NOT APPLICABLE expects VOID. */
    public boolean metBy(Verdict verdict) {
        return switch (word) {
            case HELD -> verdict == Verdict.HELD;
            case BROKEN -> verdict == Verdict.BROKEN;
            case EITHER -> verdict != Verdict.VOID;
            case NOT_APPLICABLE -> verdict == Verdict.VOID;
        };
    }

    @Override
    public String toString() {
        var listed = Stream.concat(
                        mayBreak.stream()
                                .map(name -> name
                                        + (endings.get(name) == WorstEnding.UNTIL_HEALED ? " until healed" : "")
                                        + (ceilings.containsKey(name) ? " under " + Words.of(ceilings.get(name)) : "")
                                        + (endings.get(name) == WorstEnding.NEVER ? " or never" : "")),
                        voidReasons.stream().map(Reason::code))
                .collect(Collectors.joining(", "));
        return word + (listed.isEmpty() ? "" : " (" + listed + ")") + (reason.isEmpty() ? "" : ": " + reason);
    }
}
