package aeterna.chaos.workload.process;

import aeterna.chaos.model.KeyOp;
import aeterna.chaos.model.Op;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.UnaryOperator;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * One line of a container client's output.
 *
 * @param took the difference between its end and its start; the client's clock is used for nothing else
 * @param copies how often the key is stored; only in the result of a successful {@code find}
 * @param value the value of the key; only in the result of a successful {@code get}
 * @param swapped whether the key was changed; only in the result of a successful {@code cas} or {@code delete}
 * @param reads the list that each read returned; only in the result of a successful {@code txn}
 * @param saved what {@code find} needs besides the key; only in the result of a successful {@code write}
 */
public record OperationLine(
        String key,
        Duration took,
        Op.Outcome outcome,
        String error,
        OptionalInt copies,
        OptionalLong value,
        Optional<Boolean> swapped,
        Optional<List<List<Long>>> reads,
        Optional<String> saved) {
    private static final Set<String> FIELDS =
            Set.of("key", "start", "end", "outcome", "error", "copies", "value", "swapped", "reads", "saved");
    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();

    /**
     * @param quoted makes the client's text fit for a message
     * @throws IllegalArgumentException with what is wrong with the line
     */
    static OperationLine parse(String line, UnaryOperator<String> quoted) {
        JsonNode json;
        try {
            json = JSON.readTree(line);
        } catch (JacksonException malformed) {
            throw new IllegalArgumentException(
                    "it is not valid JSON, and logs belong on the standard error", malformed);
        }
        require(json.isObject(), "it is not a JSON object");
        for (var field : json.propertyNames()) {
            if (!FIELDS.contains(field)) {
                throw new IllegalArgumentException("the field '" + quoted.apply(field) + "' is unknown");
            }
        }
        require(json.path("key").isString(), "'key' must be a string");
        require(json.path("start").isNumber() && json.path("end").isNumber(), "'start' and 'end' must be numbers");
        var seconds = json.get("end").asDouble(Double.NaN) - json.get("start").asDouble(Double.NaN);
        require(seconds >= 0, "'end' is before 'start'");
        var outcome = outcome(json.path("outcome").asString(""));
        var error = json.path("error");
        require(!json.hasNonNull("error") || error.isString(), "'error' must be a string");
        var text = error.isString() && !error.asString().isBlank() ? quoted.apply(error.asString()) : "";
        require(outcome != Op.Outcome.OK || text.isEmpty(), "it has an 'error' although its outcome is ok");
        var copies = json.path("copies");
        require(!json.hasNonNull("copies") || (copies.isInt() && copies.asInt() >= 0), "'copies' must be 0 or more");
        var value = json.path("value");
        require(
                !json.hasNonNull("value")
                        || (value.isIntegralNumber() && value.canConvertToLong() && value.asLong() >= KeyOp.GARBLED),
                "'value' must be an integer of -1 or more");
        var swapped = json.path("swapped");
        require(!json.hasNonNull("swapped") || swapped.isBoolean(), "'swapped' must be true or false");
        var saved = Optional.of(json.path("saved"))
                .filter(any -> json.hasNonNull("saved"))
                .map(word -> word.asString(""));
        require(
                saved.stream().allMatch(word -> word.matches("[!-~]{1,1024}")),
                "'saved' must be a number, or 1 to 1024 ASCII characters without spaces");
        return new OperationLine(
                json.get("key").asString(),
                Duration.ofNanos((long) (seconds * 1e9)),
                outcome,
                outcome != Op.Outcome.OK && text.isEmpty() ? "no error message" : text,
                copies.isInt() ? OptionalInt.of(copies.asInt()) : OptionalInt.empty(),
                value.isNumber() ? OptionalLong.of(value.asLong()) : OptionalLong.empty(),
                swapped.isBoolean() ? Optional.of(swapped.asBoolean()) : Optional.empty(),
                json.hasNonNull("reads") ? Optional.of(lists(json.get("reads"))) : Optional.empty(),
                saved);
    }

    private static List<List<Long>> lists(JsonNode reads) {
        require(
                reads.isArray()
                        && reads.valueStream().allMatch(JsonNode::isArray)
                        && reads.valueStream()
                                .flatMap(JsonNode::valueStream)
                                .allMatch(value -> value.isIntegralNumber() && value.canConvertToLong()),
                "'reads' must be a list of lists of integers");
        return reads.valueStream()
                .map(list -> list.valueStream().map(JsonNode::asLong).toList())
                .toList();
    }

    public boolean ok() {
        return outcome == Op.Outcome.OK;
    }

    private static Op.Outcome outcome(String text) {
        return switch (text) {
            case "ok" -> Op.Outcome.OK;
            case "fail" -> Op.Outcome.FAIL;
            case "unknown" -> Op.Outcome.UNKNOWN;
            default -> throw new IllegalArgumentException("'outcome' must be ok, fail or unknown");
        };
    }

    private static void require(boolean condition, String otherwise) {
        if (!condition) {
            throw new IllegalArgumentException(otherwise);
        }
    }
}
