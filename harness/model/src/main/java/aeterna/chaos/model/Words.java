package aeterna.chaos.model;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Formats durations, lists, percentages and exceptions for messages. */
public final class Words {
    public static final String ELLIPSIS = "…";

    private static final int LONGEST_CREDENTIAL = 1024;

    private static final Pattern NOT_CONNECTED = Pattern.compile(
            "(not sent: )?(\\w+Exception: |08001 )?(Connect timed out|Failed to connect to |Connection to \\S+ refused)");

    private Words() {}

    /** Such as {@code 47.3 s}, {@code 0.02 s}, {@code 30 s} or {@code 5 min}: three significant digits, no trailing zeros. */
    public static String of(Duration duration) {
        var seconds = BigDecimal.valueOf(duration.toNanos(), 9);
        if (seconds.signum() == 0) {
            return "0 s";
        }
        if (duration.compareTo(Duration.ofMinutes(2)) >= 0 && duration.toMillis() % 60_000 == 0) {
            return duration.toMinutes() + " min";
        }
        var digits = Math.max(0, Math.min(3, 3 - (seconds.precision() - seconds.scale())));
        var rounded = seconds.setScale(digits, RoundingMode.HALF_UP).stripTrailingZeros();
        return (rounded.scale() < 0 ? rounded.setScale(0, RoundingMode.UNNECESSARY) : rounded).toPlainString() + " s";
    }

    /** The text with one full stop. A first word with digits or dashes is a name, and gets no capital letter. */
    public static String sentence(String text) {
        return sentence(text, Set.of());
    }

    /** The same, where a first word among these names stays as it is too. */
    public static String sentence(String text, Set<String> names) {
        var words = text.strip();
        var capital = words.matches("(?s)[a-z]+[ :,].*") && !names.contains(words.split("[ :,]", 2)[0]);
        return (capital ? Character.toUpperCase(words.charAt(0)) + words.substring(1) : words)
                + (words.isEmpty() || words.matches("(?s).*[.!?]") ? "" : ".");
    }

    /**
     * The first {@code max} characters, followed by an ellipsis if the text has more. It masks first, because a cut URL no longer shows
     * where its password ends.
     */
    public static String shortened(String text, int max) {
        if (text.codePointCount(0, text.length()) <= max) {
            return text;
        }
        var read = (int) Math.min(text.length(), 2L * max + LONGEST_CREDENTIAL);
        var masked = CredentialForms.mask(text.substring(0, read));
        if (masked.codePointCount(0, masked.length()) > max) {
            return masked.substring(0, masked.offsetByCodePoints(0, max)) + ELLIPSIS;
        }
        return read == text.length() ? masked : masked + ELLIPSIS;
    }

    /** The first line of an exception's message, or its type if it has none. */
    public static String of(Throwable thrown) {
        return Optional.ofNullable(thrown.getMessage())
                .flatMap(message -> message.lines().findFirst())
                .orElse(thrown.getClass().getSimpleName());
    }

    /** An exception's message followed by its root cause's, which is often the informative one. */
    public static String withCause(Throwable thrown) {
        var message = of(thrown).replaceFirst("\\.$", "");
        var rootCause = thrown;
        while (rootCause.getCause() != null) {
            rootCause = rootCause.getCause();
        }
        return message.contains(of(rootCause).replaceFirst("\\.$", "")) ? message : message + ": " + of(rootCause);
    }

    /** Whether this is a library's message for a failed connection attempt. Its address is a node port that the user has never seen. */
    public static boolean meansNotConnected(String error) {
        return NOT_CONNECTED.matcher(error).lookingAt();
    }

    /** Such as {@code a, b and 3 more}; empty if there are no names. */
    public static String first(int max, Collection<String> names) {
        var listed = String.join(", ", names.stream().limit(max).toList());
        return names.size() > max ? listed + " and " + (names.size() - max) + " more" : listed;
    }

    /** A share from 0 to 1, such as {@code 0.5 %} or {@code 65.2 %}: three significant digits. */
    public static String percent(double share) {
        return BigDecimal.valueOf(100 * share)
                        .round(new MathContext(3))
                        .stripTrailingZeros()
                        .toPlainString() + " %";
    }
}
