package aeterna.chaos.yaml;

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
        return PLAIN.matcher(text).matches()
                ? text
                : text.codePoints().mapToObj(YamlText::escaped).collect(Collectors.joining("", "\"", "\""));
    }

    private static String escaped(int point) {
        return switch (point) {
            case '"', '\\' -> "\\" + (char) point;
            case '\r' -> "\\r";
            case '\n' -> "\\n";
            case 0 -> "\\0";
            default -> {
                if (point > 0xff) {
                    yield Character.isLetter(point) ? Character.toString(point) : "\\U%08x".formatted(point);
                }
                yield point < ' ' || point > '~' ? "\\x%02x".formatted(point) : Character.toString(point);
            }
        };
    }

    /** A flow mapping of texts, such as labels. */
    public static String of(Map<String, String> texts) {
        return texts.entrySet().stream()
                .map(entry -> of(entry.getKey()) + ": " + of(entry.getValue()))
                .collect(Collectors.joining(", ", "{", "}"));
    }
}
