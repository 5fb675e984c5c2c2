package aeterna.chaos.observe;

import java.util.List;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Reduces a JSON log line to what a person reads. Otherwise timestamps and ids fill the part of the line that is kept. */
final class StructuredLogLine {
    private static final List<String> MESSAGE = List.of("msg", "message");
    private static final List<String> LEVEL = List.of("level", "severity", "error_severity", "log.level");
    private static final List<String> ERROR = List.of("error", "err", "exception", "exc_info", "stack_trace");

    private StructuredLogLine() {}

    /** The level, the message and the error. A line that is not JSON with a message stays as it is. */
    static String readable(String line) {
        try {
            return line.startsWith("{") ? of(JsonMapper.shared().readTree(line)).orElse(line) : line;
        } catch (JacksonException notJson) {
            return line;
        }
    }

    private static Optional<String> of(JsonNode fields) {
        // CloudNativePG wraps each line of PostgreSQL and PgBouncer in a line of its own.
        var wrapped = fields.has("record") ? of(fields.get("record")) : Optional.<String>empty();
        return wrapped.or(() -> first(fields, MESSAGE)
                .map(message -> first(fields, LEVEL).map(level -> level + " ").orElse("")
                        + message
                        + first(fields, ERROR).map(error -> ": " + error).orElse("")));
    }

    /** The first of those fields that is a string, or an object with a message, without its stack trace. */
    private static Optional<String> first(JsonNode fields, List<String> names) {
        return names.stream()
                .map(fields::path)
                .map(value -> value.isObject() ? value.path("message") : value)
                .filter(JsonNode::isString)
                .map(value -> String.join(
                        " ", StackTraces.without(value.asString().lines().toList(), text -> text)))
                .findFirst();
    }
}
