package aeterna.chaos.client;

import aeterna.chaos.model.Problem;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What a request template can contain. Each is computed from the ledger's key, so a read-back needs no record of what was sent. */
public enum Placeholder {
    /** The content of a record. No read sends it, so a response can have it only from storage. */
    VALUE,
    /** The key itself. */
    ID,
    /** The key as a version 4 UUID, because some APIs accept no other version. */
    UUID,
    /** The key as 16 digits. It is below 2^53, so a parser that reads JSON numbers as doubles keeps it exact. */
    INT,
    /** The key as 16 lowercase letters, for fields such as a name. */
    LETTERS;

    /** The {@link #VALUE} of any key. */
    public static final Pattern ANY_VALUE = Pattern.compile("value-[0-9a-f]{26}");

    /** The {@link #ID} of any key. */
    static final Pattern ANY_ID = Pattern.compile("chaos-[0-9a-f]{8}-[0-9a-z]{8}-[0-9]{8}");

    private static final Pattern ANY_UUID = Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");
    private static final Pattern ANY_LETTERS = Pattern.compile("(?<![a-z])[a-p]{16}(?![a-z])");
    private static final Pattern ANY_INT = Pattern.compile("(?<![0-9])[0-9]{16}(?![0-9])");

    /** A second dollar sign makes it literal text, except before {@link #ID}, which released stack files may have after one. */
    private static final Pattern FORM = Pattern.compile("(\\$(?!\\$\\{id}))?(\\$\\{[^${}\"]*}?)");

    private static final long SMALLEST_INT = 1_000_000_000_000_000L;

    private final String written = "${" + name().toLowerCase(Locale.ROOT) + "}";

    /** Its text for a key; empty for a request that has no key. */
    public String of(String key) {
        if (key.isEmpty()) {
            return "";
        }
        return switch (this) {
            case ID -> key;
            case LETTERS -> letters(hash(key).getLeastSignificantBits());
            case VALUE -> "value-" + hash(key).toString().replace("-", "").substring(0, 26);
            case UUID ->
                new StringBuilder(hash(key).toString()).replace(14, 15, "4").toString();
            case INT ->
                Long.toString(SMALLEST_INT + Math.floorMod(hash(key).getLeastSignificantBits(), 8 * SMALLEST_INT));
        };
    }

    /** What its text looks like for any key. */
    public Pattern shape() {
        return switch (this) {
            case ID -> ANY_ID;
            case VALUE -> ANY_VALUE;
            case UUID -> ANY_UUID;
            case INT -> ANY_INT;
            case LETTERS -> ANY_LETTERS;
        };
    }

    private static String letters(long bits) {
        var letters = new StringBuilder();
        for (var shift = 0; shift < Long.SIZE; shift += 4) {
            letters.append((char) ('a' + ((bits >>> shift) & 15)));
        }
        return letters.toString();
    }

    private java.util.UUID hash(String key) {
        return java.util.UUID.nameUUIDFromBytes((written + key).getBytes(StandardCharsets.UTF_8));
    }

    /** The template with the texts for a key. */
    public static String fill(String template, String key) {
        return fill(template, key, Map.of(), (before, value) -> value);
    }

    /**
     * The same with named values. A value is never searched for further placeholders.
     *
     * @param escape takes the template up to a named value, and that value
     */
    public static String fill(String template, String key, Map<String, String> values, BinaryOperator<String> escape) {
        return FORM.matcher(template)
                .replaceAll(found -> Matcher.quoteReplacement(named(found.group())
                        .map(one -> one.of(key))
                        .or(() -> nameIn(found.group())
                                .map(values::get)
                                .map(value -> escape.apply(template.substring(0, found.start()), value)))
                        .orElse(found.group(2))));
    }

    /** The names in a template that are no constants of this type, such as {@code token}. */
    public static List<String> names(String template) {
        return FORM.matcher(template)
                .results()
                .map(MatchResult::group)
                .filter(text -> named(text).isEmpty())
                .flatMap(text -> nameIn(text).stream())
                .distinct()
                .toList();
    }

    private static Optional<String> nameIn(String form) {
        return form.startsWith("${") && form.endsWith("}")
                ? Optional.of(form.substring(2, form.length() - 1))
                : Optional.empty();
    }

    /** Those in a template, in the order of their declaration. */
    public static List<Placeholder> in(String template) {
        return FORM.matcher(template)
                .results()
                .flatMap(found -> named(found.group()).stream())
                .distinct()
                .sorted()
                .toList();
    }

    /** Returns the template; throws a {@link Problem} if it has any other placeholder, which would be sent as it is. */
    public static String allowOnly(String template, Placeholder... allowed) {
        return allowOnly(template, List.of(allowed), List.of());
    }

    /** The same for a template that may also have these named values. */
    public static String allowOnly(String template, List<Placeholder> allowed, Collection<String> names) {
        var valid = Stream.concat(
                        allowed.stream().map(Placeholder::toString),
                        names.stream().map(name -> "${" + name + "}"))
                .sorted()
                .toList();
        for (var found : FORM.matcher(template).results().toList()) {
            var text = found.group();
            if (found.group(1) == null && !valid.contains(text)) {
                var known = named(text).isPresent();
                throw new Problem(
                        known ? text + " cannot be used here" : "unknown placeholder " + text,
                        (valid.isEmpty() ? "Remove it." : "Valid placeholders: " + String.join(", ", valid) + ".")
                                + (known ? "" : " For literal text, write $" + text + "."));
            }
        }
        return template;
    }

    private static Optional<Placeholder> named(String text) {
        return Stream.of(values()).filter(one -> one.written.equals(text)).findFirst();
    }

    @Override
    public String toString() {
        return written;
    }
}
