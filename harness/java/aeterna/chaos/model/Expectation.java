package aeterna.chaos.model;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a run is expected to end with: HELD, unless the expectations' file says otherwise.
 *
 * @param word the expected outcome
 * @param reason why it is not HELD; empty for HELD
 * @param mayBreak the ids of the promises that may be BROKEN, or in format 2 words from their texts; every other promise must be HELD
 * @param ceilings for some of those, the measured time that they must stay under
 * @param voidReasons the reasons that NOT APPLICABLE accepts
 */
public record Expectation(
        Word word, String reason, List<String> mayBreak, Map<String, Duration> ceilings, List<Reason> voidReasons) {
    /** What NOT APPLICABLE accepts if it names no reason, as in formats 1 and 2: these end an experiment before its fault. */
    private static final List<Reason> NEVER_INJECTED = List.of(Reason.NOT_APPLICABLE, Reason.UNSTEADY, Reason.REFUSED);

    public Expectation {
        // Stored histories may lack them.
        mayBreak = mayBreak == null ? List.of() : List.copyOf(mayBreak);
        ceilings = ceilings == null ? Map.of() : Map.copyOf(ceilings);
        voidReasons = voidReasons == null ? List.of() : List.copyOf(voidReasons);
    }

    /** One without ceilings and reason codes. */
    public Expectation(Word word, String reason, List<String> mayBreak) {
        this(word, reason, mayBreak, Map.of(), List.of());
    }

    /** One that does not say which promises break. */
    public Expectation(Word word, String reason) {
        this(word, reason, List.of());
    }

    /** An expected outcome. */
    public enum Word {
        HELD("HELD"),
        BROKEN("BROKEN"),
        /** Chance decides, such as who runs on a node that is lost. */
        EITHER("HELD or BROKEN"),
        /** The testbed or profile cannot show it. */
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

    /** Every promise is kept. */
    public static Expectation held() {
        return new Expectation(Word.HELD, "");
    }

    /** How an experiment compares with its expectation, from best to worst. */
    public enum Match {
        MET,
        /** Something that should have been proven was not. */
        UNPROVEN,
        /** Something else was proven. */
        DEVIATED
    }

    /** True when the experiment ended as expected. */
    public boolean metBy(History history) {
        return match(history) == Match.MET;
    }

    /** Compares an experiment with this. Histories of formats 1 and 2 keep the result that they had: they have no reason codes. */
    public Match match(History history) {
        var judged = history.judged();
        var coded = history.began().format() >= 3;
        if (judged.verdict() == Verdict.VOID) {
            var accepted = voidReasons.isEmpty() ? NEVER_INJECTED : voidReasons;
            return word == Word.NOT_APPLICABLE && (!coded || accepted.contains(judged.reason()))
                    ? Match.MET
                    : Match.UNPROVEN;
        }
        if (!metBy(judged.verdict()) || !brokenBesides(history).isEmpty()) {
            return Match.DEVIATED;
        }
        // Nothing else can be judged of a fault that is stuck, and that it is stuck was expected.
        var unproven = history.all(Finding.class)
                .filter(finding -> finding.verdict() == Verdict.VOID && finding.reason() != Reason.STUCK)
                .anyMatch(
                        finding -> !allows(history, finding) || ceiling(finding).isPresent());
        return coded && unproven ? Match.UNPROVEN : Match.MET;
    }

    /** The BROKEN promises that this one does not name, and those beyond their ceiling. */
    public List<String> brokenBesides(History history) {
        return history.all(Finding.class)
                .filter(finding -> finding.verdict() == Verdict.BROKEN)
                .filter(finding -> !allows(history, finding)
                        || ceiling(finding)
                                .filter(most -> beyond(most, finding))
                                .isPresent())
                .map(Finding::promise)
                .toList();
    }

    /** One that names no promise, as in format 1, allows the declared ones to break, and none of the implicit checks. */
    private boolean allows(History history, Finding finding) {
        return mayBreak.isEmpty()
                ? history.began().format() < 3 || history.began().promises().contains(finding.promise())
                : mayBreak.stream().anyMatch(name -> names(name, finding.id(), finding.promise()));
    }

    /** Whether a name in an expectation means the promise with that id and text. */
    public static boolean names(String name, String id, String text) {
        return PromiseIds.covers(name, id) || text.contains(name);
    }

    private Optional<Duration> ceiling(Finding finding) {
        return ceilings.entrySet().stream()
                .filter(ceiling -> names(ceiling.getKey(), finding.id(), finding.promise()))
                .map(Map.Entry::getValue)
                .min(Comparator.naturalOrder());
    }

    /** What never ended is beyond any ceiling, however short the observation was. */
    private static boolean beyond(Duration ceiling, Finding finding) {
        return finding.measured().map(time -> time.compareTo(ceiling) > 0).orElse(true)
                || Set.of(Reason.NEVER_RECOVERED, Reason.NEVER_HAPPENED).contains(finding.reason());
    }

    /** True when that verdict is what was expected; NOT APPLICABLE expects VOID, for nothing can be proven. */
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
                                        + (ceilings.containsKey(name) ? " under " + Words.of(ceilings.get(name)) : "")),
                        voidReasons.stream().map(Reason::code))
                .collect(Collectors.joining(", "));
        return word + (listed.isEmpty() ? "" : " (" + listed + ")") + (reason.isEmpty() ? "" : ": " + reason);
    }
}
