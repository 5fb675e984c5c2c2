package aeterna.chaos.format;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * How a {@link RunOption} is written.
 *
 * @param name such as {@code --heal-after}
 * @param label what the help calls its value
 * @param earlierName its name in an earlier release; empty if it had no other
 * @param property such as {@code chaos.healAfter}; empty if it has none
 * @param usual its default; empty if it has none
 * @param isAdvanced whether only the full help describes it
 */
public record OptionForm(
        String name,
        Kind kind,
        String label,
        String earlierName,
        String property,
        String usual,
        boolean isAdvanced,
        Suggested repeated) {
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
        return new OptionForm(name, kind, label, "", propertyOf(name), "", false, Suggested.NEVER);
    }

    private static String propertyOf(String name) {
        return PREFIX
                + WORD.matcher(name.substring(2))
                        .replaceAll(word -> word.group(1).toUpperCase(Locale.ROOT));
    }

    OptionForm formerly(String earlier) {
        return new OptionForm(name, kind, label, earlier, property, usual, isAdvanced, repeated);
    }

    OptionForm asProperty(String other) {
        return new OptionForm(name, kind, label, earlierName, PREFIX + other, usual, isAdvanced, repeated);
    }

    OptionForm withoutProperty() {
        return new OptionForm(name, kind, label, earlierName, "", usual, isAdvanced, repeated);
    }

    OptionForm byDefault(String value) {
        return new OptionForm(name, kind, label, earlierName, property, value, isAdvanced, repeated);
    }

    OptionForm advanced() {
        return new OptionForm(name, kind, label, earlierName, property, usual, true, repeated);
    }

    OptionForm repeatedIn(Suggested commands) {
        return new OptionForm(name, kind, label, earlierName, property, usual, isAdvanced, commands);
    }

    /** The current name, and then any earlier one. */
    public List<String> names() {
        return earlierName.isEmpty() ? List.of(name) : List.of(name, earlierName);
    }

    /** The current property, and then that of any earlier name. */
    List<String> properties() {
        return Stream.concat(Stream.of(property), names().stream().skip(1).map(OptionForm::propertyOf))
                .filter(any -> !property.isEmpty())
                .distinct()
                .toList();
    }
}
