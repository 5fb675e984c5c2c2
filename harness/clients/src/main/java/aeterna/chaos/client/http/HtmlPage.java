package aeterna.chaos.client.http;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.lang3.StringUtils;

/** Shortens an error page, whose first bytes are usually markup. */
final class HtmlPage {
    /** A title follows inline styles at most this far. */
    private static final int SEARCHED = 16_384;

    private static final Pattern START = Pattern.compile("(?i)[\\s\\uFEFF]*+<(!doctype html|html|head|body)\\b");
    private static final Pattern TITLE = Pattern.compile("(?i)<title\\b[^<>]*+>([^<]++)<");
    private static final Pattern HEADING = Pattern.compile("(?i)<h1\\b[^<>]*+>([^<]++)<");
    private static final Pattern TEXT = Pattern.compile("(?i)<(?!style|script)[^<>]*+>\\s*+([^<]++)");

    private HtmlPage() {}

    /** The page's title, or else its first heading or text; empty if the body is not HTML. */
    static Optional<String> summary(String body) {
        if (!START.matcher(body).lookingAt()) {
            return Optional.empty();
        }
        var start = StringUtils.left(body, SEARCHED);
        return Stream.of(TITLE, HEADING, TEXT)
                .map(element -> element.matcher(start))
                .filter(Matcher::find)
                .map(found -> StringUtils.normalizeSpace(found.group(1)))
                .filter(text -> !text.isEmpty())
                .findFirst()
                .or(() -> Optional.of("(an HTML page without text)"));
    }
}
