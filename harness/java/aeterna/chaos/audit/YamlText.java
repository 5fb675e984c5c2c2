package aeterna.chaos.audit;

import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Puts users' names into generated YAML so that they stay text. */
public final class YamlText {
    private static final Pattern PLAIN =
            Pattern.compile("(?!(?i:y|n|yes|no|on|off|true|false|null)$)[A-Za-z][\\w./-]*");

    private YamlText() {}

    /** The text as a YAML scalar. It is quoted unless every YAML parser reads it as this string. */
    public static String of(String text) {
        if (PLAIN.matcher(text).matches()) {
            return text;
        }
        var quoted = new StringBuilder("\"");
        text.codePoints().forEach(point -> {
            if (point == '"' || point == '\\') {
                quoted.append('\\').appendCodePoint(point);
            } else if (point < ' ' || point > '~') {
                quoted.append(point > 0xffff ? "\\U%08x".formatted(point) : "\\u%04x".formatted(point));
            } else {
                quoted.appendCodePoint(point);
            }
        });
        return quoted.append('"').toString();
    }

    /** A flow mapping of texts, such as labels. */
    public static String of(Map<String, String> texts) {
        return texts.entrySet().stream()
                .map(entry -> of(entry.getKey()) + ": " + of(entry.getValue()))
                .collect(Collectors.joining(", ", "{", "}"));
    }
}
