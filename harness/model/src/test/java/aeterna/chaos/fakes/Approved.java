package aeterna.chaos.fakes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** A file with approved output. With {@code -Dchaos.updateDocs=true}, a comparison first rewrites it. */
public record Approved(Path file) {
    private static final String SEPARATOR = ": ";
    private static final String ADVICE = "%s differs: if that is intended, run this test with -Dchaos.updateDocs=true";

    /** Compares the whole file. */
    public void assertContent(String content) {
        if (isUpdating() && !read().equals(content)) {
            write(content);
        }
        assertThat(file).as(ADVICE, file).usingCharset(StandardCharsets.UTF_8).hasContent(content);
    }

    /** Compares one line of the form {@code NAME: TEXT}. */
    public void assertLine(String name, String text) {
        var lines = lines();
        if (isUpdating() && !text.equals(lines.put(name, text))) {
            write(lines.entrySet().stream()
                    .map(line -> line.getKey() + SEPARATOR + line.getValue() + "\n")
                    .collect(Collectors.joining()));
        }
        assertThat(text).as(ADVICE, file).isEqualTo(lines.get(name));
    }

    /** The texts of the lines by their names. */
    public SortedMap<String, String> lines() {
        var lines = new TreeMap<String, String>();
        read().lines().map(line -> line.split(SEPARATOR, 2)).forEach(parts -> lines.put(parts[0], parts[1]));
        return lines;
    }

    private static boolean isUpdating() {
        return Boolean.getBoolean("chaos.updateDocs");
    }

    private String read() {
        try {
            return Files.readString(file);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    private void write(String content) {
        try {
            Files.writeString(file, content);
        } catch (IOException unwritable) {
            throw new UncheckedIOException(unwritable);
        }
    }
}
