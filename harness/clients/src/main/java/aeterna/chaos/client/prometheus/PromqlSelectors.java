package aeterna.chaos.client.prometheus;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the series selectors in a valid PromQL query. */
final class PromqlSelectors {
    private static final String STRING = "\"(?:\\\\.|[^\"\\\\])*+\"|'(?:\\\\.|[^'\\\\])*+'|`[^`]*+`";
    private static final String NAME = "[a-zA-Z_:][\\w:]*+";
    private static final String MATCHERS = "\\{(?:" + STRING + "|[^}])*+}";
    private static final String LABEL_LIST = "(?:by|without|on|ignoring|group_left|group_right)\\s*\\([^)]*\\)";
    private static final String KEYWORD =
            "(?:and|or|unless|atan2|bool|offset|group_left|group_right|inf|nan)(?![\\w:])";
    private static final String FUNCTION = NAME + "(?=\\s*(?:\\(|(?:by|without)\\b))";
    private static final String COMMENT_RANGE_OR_NUMBER = "#.*|\\[[^]]*]|[\\d.][\\w.]*";

    /** Everything else that has letters comes first, so that only selectors reach the group. */
    private static final Pattern TOKEN = Pattern.compile(
            String.join(
                    "|",
                    STRING,
                    COMMENT_RANGE_OR_NUMBER,
                    LABEL_LIST,
                    KEYWORD,
                    FUNCTION,
                    "(" + NAME + "(?:\\s*" + MATCHERS + ")?|" + MATCHERS + ")"),
            Pattern.CASE_INSENSITIVE);

    private PromqlSelectors() {}

    /** Each selector once, without its range or offset. */
    static List<String> of(String query) {
        return TOKEN.matcher(query)
                .results()
                .flatMap(token -> Stream.ofNullable(token.group(1)))
                .distinct()
                .toList();
    }
}
