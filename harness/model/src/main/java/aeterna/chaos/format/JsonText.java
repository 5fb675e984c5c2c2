package aeterna.chaos.format;

import aeterna.chaos.model.Problem;
import tools.jackson.core.JacksonException;

/** Single records as JSON, in the form that they have in a file of {@link JsonLines}. */
public final class JsonText {
    private JsonText() {}

    /** A record as one line, without its line feed. */
    public static String write(Record value) {
        return JsonLines.MAPPER.writeValueAsString(value);
    }

    /**
     * Reads a record.
     *
     * @throws Problem when the text is none of that type
     */
    public static <T extends Record> T read(String text, Class<T> type) {
        try {
            return JsonLines.MAPPER.readValue(text, type);
        } catch (JacksonException malformed) {
            throw new Problem(
                    "invalid " + type.getSimpleName() + ": " + malformed.getOriginalMessage(),
                    "It was written by another version. Use the same version everywhere.",
                    malformed);
        }
    }
}
