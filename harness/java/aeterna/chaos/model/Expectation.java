package aeterna.chaos.model;

import java.util.List;

/**
 * What a run is expected to end with: HELD, unless the expectations' file says otherwise.
 *
 * @param word the expected outcome
 * @param reason why it is not HELD; empty for HELD
 * @param mayBreak words from each promise that may be BROKEN, so that a known delay does not cover a lost write; empty when any may
 */
public record Expectation(Word word, String reason, List<String> mayBreak) {
    public Expectation {
        // Stored histories may lack it.
        mayBreak = mayBreak == null ? List.of() : List.copyOf(mayBreak);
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

    /** True when the experiment ended with the expected verdict, and broke no other promises than it may. */
    public boolean metBy(History history) {
        return metBy(history.judged().verdict()) && brokenBesides(history).isEmpty();
    }

    /** The BROKEN promises other than those that this one names; none when it names none. */
    public List<String> brokenBesides(History history) {
        return mayBreak.isEmpty()
                ? List.of()
                : history.all(Finding.class)
                        .filter(finding -> finding.verdict() == Verdict.BROKEN)
                        .map(Finding::promise)
                        .filter(promise -> mayBreak.stream().noneMatch(promise::contains))
                        .toList();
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
        return word
                + (mayBreak.isEmpty() ? "" : " (" + String.join(", ", mayBreak) + ")")
                + (reason.isEmpty() ? "" : ": " + reason);
    }
}
