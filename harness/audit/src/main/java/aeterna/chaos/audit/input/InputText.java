package aeterna.chaos.audit.input;

import aeterna.chaos.model.Problem;
import aeterna.chaos.yaml.FileText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * One text of the input.
 *
 * @param name what messages call it
 */
record InputText(String name, String text) {

    static InputText read(String name, Path file) {
        try (var stream = Files.newInputStream(file)) {
            return read(name, stream);
        } catch (IOException unreadable) {
            throw new Problem(
                    "cannot read " + name + ": " + unreadable.getMessage(), "Check its permissions.", unreadable);
        }
    }

    static InputText read(String name, InputStream stream) {
        String text;
        try {
            text = FileText.of(name, stream);
        } catch (IOException unreadable) {
            throw new Problem(
                    "cannot read " + name + ": " + unreadable.getMessage(),
                    "Check the source and try again.",
                    unreadable);
        }

        // JSON may be indented with tabs, which are nowhere else in it; YAML may not.
        return new InputText(name, text.stripLeading().startsWith("{") ? text.replace('\t', ' ') : text);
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
