package aeterna.chaos.format;

import aeterna.chaos.model.Problem;
import java.util.function.Consumer;
import java.util.function.Supplier;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/** Single records as JSON, in the form that they have in a file of {@link JsonLines}. */
public final class JsonText {
    private JsonText() {}

    /** A record as one line, without its line feed. */
    public static String write(Record value) {
        return JsonLines.MAPPER.writeValueAsString(value);
    }

    /** Reads a record whose JSON tree is converted first. */
    public static <T extends Record> T read(String text, Class<T> type, Consumer<JsonNode> migration) {
        return read(type, () -> {
            var tree = JsonLines.MAPPER.readTree(text);
            migration.accept(tree);
            return JsonLines.MAPPER.readerFor(type).readValue(tree);
        });
    }

    /**
     * Reads a record.
     *
     * @throws Problem when the text is none of that type
     */
    public static <T extends Record> T read(String text, Class<T> type) {
        return read(type, () -> JsonLines.MAPPER.readValue(text, type));
    }

    private static <T> T read(Class<T> type, Supplier<T> reader) {
        try {
            return reader.get();
        } catch (JacksonException malformed) {
            throw new Problem(
                    "invalid " + type.getSimpleName() + ": " + malformed.getOriginalMessage(),
                    "It was written by another version. Use the same version everywhere.",
                    malformed);
        }
    }
}
