package aeterna.chaos.format;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Lays text out for a terminal or a log. It drops no text and splits no word.
 *
 * @param width the longest line, unless one word is longer
 */
public record TextLayout(int width, boolean colours) {
    /** For logs and files. Their viewers wrap lines themselves, and a search finds only what is on one line. */
    public static final TextLayout UNWRAPPED = new TextLayout(Integer.MAX_VALUE, false);

    /** Colour codes and control characters from other programs would break the layout. */
    private static final Pattern CONTROL = Pattern.compile("\u001b\\[[0-9;]*[A-Za-z]|\\p{Cc}");

    private static final Pattern ESCAPE = Pattern.compile("\\e(?:\\[[0-?]*[ -/]*[@-~]|\\(B)");

    /** The text without a terminal's colour and cursor codes. */
    public static String withoutColours(String text) {
        return text.indexOf('\u001b') < 0 ? text : ESCAPE.matcher(text).replaceAll("");
    }

    /** The text on one line, without control characters. */
    public static String printable(String text) {
        return CONTROL.matcher(text).replaceAll(" ");
    }

    public String styled(TextStyle style, String text) {
        return style.apply(text, colours);
    }

    public List<String> paragraph(String text) {
        return hanging("", TextStyle.PLAIN, text);
    }

    /** The text after a prefix. Its further lines are indented by the width of the prefix. */
    public List<String> hanging(String prefix, TextStyle style, String text) {
        var room = Math.max(1, width - prefix.length());
        var lines = new ArrayList<String>();
        text.lines().map(TextLayout::printable).forEach(line -> wrap(line.stripTrailing(), room, lines));
        for (var i = 0; i < lines.size(); i++) {
            lines.set(
                    i, ((i == 0 ? styled(style, prefix) : " ".repeat(prefix.length())) + lines.get(i)).stripTrailing());
        }
        return lines;
    }

    private static void wrap(String line, int room, List<String> lines) {
        var rest = line;
        while (rest.length() > room) {
            var start = rest.length() - rest.stripLeading().length();
            var end = rest.lastIndexOf(' ', room);
            while (end > start && precedesUnit(rest, end)) {
                end = rest.lastIndexOf(' ', end - 1);
            }
            end = end > start ? end : rest.indexOf(' ', Math.max(room, start) + 1);
            if (end < 0) {
                break;
            }
            lines.add(rest.substring(0, end));
            rest = rest.substring(end).stripLeading();
        }
        lines.add(rest);
    }

    /** A number stays on the line of its unit. */
    private static boolean precedesUnit(String text, int space) {
        return Character.isDigit(text.charAt(space - 1))
                && text.substring(space + 1, Math.min(text.length(), space + 5)).matches("(s|ms|min|h|%)(\\W.*)?");
    }
}
