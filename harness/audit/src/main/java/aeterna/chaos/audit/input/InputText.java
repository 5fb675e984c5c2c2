package aeterna.chaos.audit.input;

import aeterna.chaos.model.Problem;
import aeterna.chaos.yaml.FileText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * One text of the input.
 *
 * @param name what messages call it
 */
record InputText(String name, String text) {

    private static final char BYTE_ORDER_MARK = '\uFEFF';

    static InputText read(String name, Path file) {
        try (var stream = Files.newInputStream(file)) {
            return read(name, stream);
        } catch (IOException unreadable) {
            throw new Problem(
                    "cannot read " + name + ": " + unreadable.getMessage(), "Check its permissions.", unreadable);
        }
    }

    static InputText read(String name, InputStream stream) {
        byte[] bytes;
        try {
            bytes = FileText.limited(name, stream);
        } catch (IOException unreadable) {
            throw new Problem(
                    "cannot read " + name + ": " + unreadable.getMessage(),
                    "Check the source and try again.",
                    unreadable);
        }
        var text = decoded(name, bytes);
        // JSON may be indented with tabs, which are nowhere else in it; YAML may not.
        return new InputText(name, text.stripLeading().startsWith("{") ? text.replace('\t', ' ') : text);
    }

    /** UTF-8, or UTF-16 as Windows' shell writes what a command prints. */
    private static String decoded(String name, byte[] bytes) {
        var charset = charset(bytes);
        try {
            var text = charset.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
            return text.startsWith(String.valueOf(BYTE_ORDER_MARK)) ? text.substring(1) : text;
        } catch (CharacterCodingException malformed) {
            throw new Problem(
                    name + ":" + firstInvalidLine(bytes) + ": invalid " + charset + " text",
                    "Save the file as UTF-8.",
                    malformed);
        }
    }

    private static Charset charset(byte[] bytes) {
        if (bytes.length < 2) {
            return StandardCharsets.UTF_8;
        }
        // Manifests begin with ASCII, so UTF-16 starts with a byte order mark or has a zero byte.
        var first = bytes[0] & 0xFF;
        var second = bytes[1] & 0xFF;
        if ((first == 0xFF && second == 0xFE) || (first != 0 && second == 0)) {
            return StandardCharsets.UTF_16LE;
        }
        return (first == 0xFE && second == 0xFF) || (first == 0 && second != 0)
                ? StandardCharsets.UTF_16BE
                : StandardCharsets.UTF_8;
    }

    /** The first line that is not valid UTF-8. */
    private static long firstInvalidLine(byte[] bytes) {
        var text = new String(bytes, StandardCharsets.UTF_8);
        return 1
                + text.substring(0, Math.max(0, text.indexOf('\uFFFD')))
                        .chars()
                        .filter(character -> character == '\n')
                        .count();
    }

    /** Its lines, whatever they end with. */
    List<String> lines() {
        return List.of(text.replace("\r\n", "\n").replace('\r', '\n').split("\n", -1));
    }

    /** A code fence identifies Markdown under any file name: no YAML has a line that begins with a fence. */
    boolean isMarkdown() {
        return name.matches("(?i).*\\.(md|mdx|markdown)") || text.startsWith("```") || text.contains("\n```");
    }
}
