package aeterna.chaos.observe;

import java.util.List;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Moves the message of a JSON log line to its start. Otherwise timestamps and ids fill the part of the line that is kept. */
final class StructuredLogLine {
    private static final List<String> MESSAGE = List.of("msg", "message");
    private static final List<String> LEVEL = List.of("level", "severity", "error_severity");
    private static final List<String> TIME = List.of("ts", "time", "timestamp", "@timestamp", "log_time");

    private StructuredLogLine() {}

    /** The level, the message and the other fields, without the time. A line that is not JSON with a message stays as it is. */
    static String messageFirst(String line) {
        try {
            return line.startsWith("{") ? of(JsonMapper.shared().readTree(line)).orElse(line) : line;
        } catch (JacksonException notJson) {
            return line;
        }
    }

    private static Optional<String> of(JsonNode node) {
        if (!(node instanceof ObjectNode fields)) {
            return Optional.empty();
        }
        // CloudNativePG wraps each line of PostgreSQL and PgBouncer in a line of its own.
        return of(fields.path("record"))
                .or(() -> take(fields, MESSAGE).map(message -> {
                    var level = take(fields, LEVEL).map(text -> text + " ").orElse("");
                    return level + message + (fields.remove(TIME).isEmpty() ? "" : " " + fields);
                }));
    }

    /** Removes and returns the first of those fields that is a string. */
    private static Optional<String> take(ObjectNode fields, List<String> names) {
        return names.stream()
                .filter(name -> fields.path(name).isString())
                .findFirst()
                .map(name -> fields.remove(name).asString());
    }
}
