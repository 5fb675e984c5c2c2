package aeterna.chaos.format;

import java.util.Locale;
import java.util.regex.Pattern;

/**
 * How a {@link RunOption} is written.
 *
 * @param name such as {@code --heal-after}
 * @param label what the help calls its value
 * @param property such as {@code chaos.healAfter}; empty if it has none
 * @param usual its default; empty if it has none
 * @param isAdvanced whether only the full help describes it
 */
public record OptionForm(
        String name, Kind kind, String label, String property, String usual, boolean isAdvanced, Suggested repeated) {

    private static final String PREFIX = "chaos.";
    private static final Pattern WORD = Pattern.compile("-(\\w)");

    /** What follows the name. */
    public enum Kind {
        /** Nothing. If its default is true, {@code --no-} before its name switches it off. */
        FLAG,
        TEXT,
        /** A value, and the option can be repeated. */
        LIST,
        /** {@code KEY=VALUE}, and the option can be repeated. Its properties end with the key. */
        PAIRS
    }

    /** The suggested commands that take the option over. */
    public enum Suggested {
        NEVER,
        RUN,
        UP_AND_RUN
    }

    static OptionForm flag(String name) {
        return of(name, Kind.FLAG, "");
    }

    static OptionForm text(String name, String label) {
        return of(name, Kind.TEXT, label);
    }

    static OptionForm list(String name, String label) {
        return of(name, Kind.LIST, label);
    }

    static OptionForm pairs(String name, String label) {
        return of(name, Kind.PAIRS, label);
    }

    private static OptionForm of(String name, Kind kind, String label) {
        return new OptionForm(name, kind, label, propertyOf(name), "", false, Suggested.NEVER);
    }

    private static String propertyOf(String name) {
        return PREFIX
                + WORD.matcher(name.substring(2))
                        .replaceAll(word -> word.group(1).toUpperCase(Locale.ROOT));
    }

    OptionForm asProperty(String other) {
        return new OptionForm(name, kind, label, PREFIX + other, usual, isAdvanced, repeated);
    }

    OptionForm withoutProperty() {
        return new OptionForm(name, kind, label, "", usual, isAdvanced, repeated);
    }

    OptionForm byDefault(String value) {
        return new OptionForm(name, kind, label, property, value, isAdvanced, repeated);
    }

    OptionForm advanced() {
        return new OptionForm(name, kind, label, property, usual, true, repeated);
    }

    OptionForm repeatedIn(Suggested commands) {
        return new OptionForm(name, kind, label, property, usual, isAdvanced, commands);
    }
}
