package aeterna.chaos.model;

/**
 * One fact about a finding besides its symptom.
 *
 * @param text a sentence without its capital letter and its full stop
 */
public record Remark(Kind kind, String text) {
    /** Decides where a remark is shown. The report and {@code summary.json} have all of them. */
    public enum Kind {
        /** Needed to understand the verdict, and always shown. */
        ESSENTIAL,
        /** Points towards a cause. The console shows it while the cause is unknown. */
        CLUE,
        /** The console shows it with {@code --verbose}. */
        BACKGROUND
    }

    public static Remark essential(String text) {
        return new Remark(Kind.ESSENTIAL, text);
    }

    public static Remark clue(String text) {
        return new Remark(Kind.CLUE, text);
    }

    public static Remark background(String text) {
        return new Remark(Kind.BACKGROUND, text);
    }
}
