package aeterna.chaos.driver.openapi;

import aeterna.chaos.client.FreshValue;
import aeterna.chaos.client.Placeholder;
import io.swagger.v3.oas.models.media.Schema;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;

/**
 * Templates of strings and numbers that fit a schema. A value is either new in each request, or always the same. A value from a small
 * range would meet a unique constraint only by chance, and so perhaps only after the fault.
 */
final class ScalarValues {
    private static final String LETTERS = Placeholder.LETTERS.toString();
    private static final String SAMPLE_KEY = "sample";
    static final int LONGEST = 4096;
    private static final BigDecimal LARGEST_NUMBER = BigDecimal.valueOf(2_000_000_000);

    /** A record that expires soon would look lost. */
    static final Pattern LIFETIME =
            Pattern.compile("(?i).*(ttl|expir|lifetime|retention|max.?(age|views|uses|reads)).*");

    private static final Pattern UNIQUE_NUMBER =
            Pattern.compile("(?i:(.*_)?(number|code|no)|id)|.*[a-z](Number|Code|No)");

    /** A place at which an application keeps files is no web address. */
    private static final Pattern PLACE = Pattern.compile(".*(url|uri|location|root)");

    private static final Pattern STORAGE = Pattern.compile("(?i)storage|\\bpath url");

    private static final Pattern PAST = Pattern.compile("last.*|(created|updated|modified|occurred).*");

    private ScalarValues() {}

    /** Empty if nothing fits. */
    static Optional<String> text(String name, SchemaShape shape) {
        int shortest = shape.find(Schema::getMinLength).orElse(0);
        int longest = shape.find(Schema::getMaxLength).orElse(Integer.MAX_VALUE);
        if (shortest > LONGEST || shape.format().equals("binary")) {
            return Optional.empty();
        }
        var matches = shape.find(Schema::getPattern).map(ScalarValues::matcher).orElse(any -> true);
        var length = Math.max(0, Math.min(longest, Math.max(shortest, 2)));
        return Stream.concat(
                        formatted(name.toLowerCase(Locale.ROOT), shape).stream(),
                        Stream.of(
                                padded(LETTERS, shortest),
                                FreshValue.WORD.template(),
                                FreshValue.CODE.template(),
                                FreshValue.NUMBER.template(),
                                FreshValue.GUID.template(),
                                LETTERS + "@example.com",
                                "a".repeat(length),
                                "A".repeat(length),
                                "1".repeat(length)))
                .filter(template -> {
                    var sample = sample(template);
                    return sample.length() >= shortest && sample.length() <= longest && matches.test(sample);
                })
                .findFirst();
    }

    /** The usual text of a field if that is short enough, at exactly that length. */
    static String textOfLength(String name, SchemaShape shape, int length) {
        return padded(
                text(name, shape)
                        .filter(usual -> sample(usual).length() <= length)
                        .orElse(""),
                length);
    }

    /** The letters are added to the part that is new in each request, so that an address stays one. */
    private static String padded(String template, int length) {
        var at = template.indexOf('}') + 1;
        return template.substring(0, at)
                + "a".repeat(Math.max(0, length - sample(template).length()))
                + template.substring(at);
    }

    private static String sample(String template) {
        return Placeholder.fill(template, SAMPLE_KEY, FreshValue.all(SAMPLE_KEY), (before, value) -> value);
    }

    /** The application decides about a pattern that Java cannot read. */
    private static Predicate<String> matcher(String pattern) {
        try {
            return Pattern.compile(pattern).asPredicate();
        } catch (PatternSyntaxException otherDialect) {
            return any -> true;
        }
    }

    private static Optional<String> formatted(String name, SchemaShape shape) {
        var format = shape.format();
        var described = name + " " + shape.find(Schema::getDescription).orElse("");
        if (format.isEmpty()
                && PLACE.matcher(name).matches()
                && STORAGE.matcher(described).find()) {
            return Optional.of("file:///tmp/" + LETTERS);
        }
        var date = name.matches(".*(birth|dob).*")
                ? "1990-01-15"
                : PAST.matcher(name).matches()
                        ? "2020-01-15"
                        : name.matches(".*(end|until).*|to") ? "2040-01-16" : "2040-01-15";
        var byName = name.contains("password")
                ? "password"
                : name.endsWith("email") ? "email" : name.endsWith("url") ? "uri" : "";
        return Optional.ofNullable(
                switch (format.isEmpty() ? byName : format) {
                    case "email", "idn-email" -> LETTERS + "@example.com";
                    case "password" -> "Aa1!" + FreshValue.WORD.template() + "Zz9";
                    case "uuid", "uuid4" -> FreshValue.GUID.template();
                    case "uri", "url", "uri-reference" -> "https://example.com/" + LETTERS;
                    case "hostname" -> LETTERS + ".example.com";
                    case "date" -> date;
                    case "date-time" -> date + "T10:00:00Z";
                    case "time" -> "10:00:00";
                    case "duration" -> "P1D";
                    case "ipv4" -> "192.0.2.1";
                    case "ipv6" -> "2001:db8::1";
                    case "decimal", "int32", "int64" -> "1";
                    default -> null;
                });
    }

    /** The smallest difference between two generated numbers. */
    static BigDecimal unit(SchemaShape shape) {
        return shape.type().equals("integer") ? BigDecimal.ONE : new BigDecimal("0.01");
    }

    static Optional<BigDecimal> least(SchemaShape shape) {
        return shape.find(Schema::getExclusiveMinimumValue)
                .or(() -> shape.find(Schema::getMinimum).filter(any -> shape.is(Schema::getExclusiveMinimum)))
                .map(unit(shape)::add)
                .or(() -> shape.find(Schema::getMinimum));
    }

    static Optional<BigDecimal> most(SchemaShape shape) {
        return shape.find(Schema::getExclusiveMaximumValue)
                .or(() -> shape.find(Schema::getMaximum).filter(any -> shape.is(Schema::getExclusiveMaximum)))
                .map(limit -> limit.subtract(unit(shape)))
                .or(() -> shape.find(Schema::getMaximum));
    }

    /** The text of a JSON number, or its placeholder. */
    static String number(String name, SchemaShape shape) {
        var step = shape.find(Schema::getMultipleOf).filter(one -> one.signum() > 0);
        var low = least(shape);
        var high = most(shape);
        if (UNIQUE_NUMBER.matcher(name).matches()
                && step.isEmpty()
                && high.filter(limit -> limit.compareTo(LARGEST_NUMBER) < 0).isEmpty()) {
            return FreshValue.NUMBER.template();
        }
        var usual = BigDecimal.valueOf(LIFETIME.matcher(name).matches() ? 86_400 : 1);
        var above = low.map(usual::max).orElse(usual);
        var value = high.map(above::min).orElse(above);
        return step.map(one -> value.divide(one, 0, RoundingMode.CEILING).multiply(one))
                .orElse(value)
                .stripTrailingZeros()
                .toPlainString();
    }
}
