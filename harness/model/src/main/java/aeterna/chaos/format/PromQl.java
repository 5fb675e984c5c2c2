package aeterna.chaos.format;

import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the series selectors and the metrics in a valid PromQL expression. */
public final class PromQl {
    private static final String STRING = "\"(?:\\\\.|[^\"\\\\])*+\"|'(?:\\\\.|[^'\\\\])*+'|`[^`]*+`";
    private static final String NAME = "[a-zA-Z_:][\\w:]*+";
    private static final String MATCHERS = "\\{(?:" + STRING + "|[^}])*+}";
    private static final String LABEL_LIST = "(?:by|without|on|ignoring|group_left|group_right)\\s*\\([^)]*\\)";
    private static final String KEYWORD =
            "(?:and|or|unless|atan2|bool|offset|group_left|group_right|inf|nan)(?![\\w:])";
    private static final String FUNCTION = NAME + "(?=\\s*(?:\\(|(?:by|without)\\b))";
    private static final String COMMENT_RANGE_OR_NUMBER = "#.*|\\[[^]]*]|[\\d.][\\w.]*";

    /** Everything else that has letters comes first, so that only selectors reach the groups. */
    private static final Pattern TOKEN = Pattern.compile(
            String.join(
                    "|",
                    STRING,
                    COMMENT_RANGE_OR_NUMBER,
                    LABEL_LIST,
                    KEYWORD,
                    FUNCTION,
                    "((" + NAME + ")(?:\\s*" + MATCHERS + ")?|" + MATCHERS + ")"),
            Pattern.CASE_INSENSITIVE);

    private static final int SELECTOR = 1;
    private static final int METRIC = 2;

    private PromQl() {}

    /** Each selector once, without its range or offset. */
    public static List<String> selectors(String expression) {
        return groups(expression, SELECTOR).distinct().toList();
    }

    /** The metrics that an expression names. Those selected through {@code __name__} are not found. */
    public static SortedSet<String> metrics(String expression) {
        return groups(expression, METRIC).collect(Collectors.toCollection(TreeSet::new));
    }

    private static Stream<String> groups(String expression, int group) {
        return TOKEN.matcher(expression).results().flatMap(token -> Stream.ofNullable(token.group(group)));
    }
}
