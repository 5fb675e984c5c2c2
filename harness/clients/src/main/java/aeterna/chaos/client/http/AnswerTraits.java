package aeterna.chaos.client.http;

import aeterna.chaos.client.Placeholder;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Lists what a response has that a later one must not lack. Each trait reads as in "expected …". */
public final class AnswerTraits {
    /** A key that looks like an id, a date or a host is data, and may disappear by itself. */
    private static final Pattern FIELD_NAME = Pattern.compile("[A-Za-z_@$][A-Za-z_-]{0,30}\\d?");

    private static final Pattern URL_PART = Pattern.compile("[^/?&=#;]+");
    private static final Pattern WORDS = Pattern.compile("([A-Z]?[a-z]++|[_.+-]|%20){1,20}");
    private static final Pattern FAILURE = Pattern.compile("(?i)false|error|fail(ed|ure)?");
    private static final Set<String> NO_ERROR = Set.of("", "null", "false", "0", "\"\"", "{}", "[]");

    private static final Set<String> REMARKS = Set.of("errors", "warnings", "messages");

    private AnswerTraits() {}

    /** The traits of the answer to a poll or a write. Those that the request's {@code expect} replaces are left out. */
    static Set<String> of(HttpStep request, HttpAnswer answer, JsonNode json) {
        var traits = new LinkedHashSet<String>();
        var usual = request.expect().filter(HttpStep.ResponseCheck::usualStatus).isPresent();
        if (usual) {
            traits.add("status " + answer.status());
        }
        // A form reports success and failure with the same status.
        if (request.expect().filter(check -> !check.headers().isEmpty()).isEmpty()) {
            answer.redirect().ifPresent(target -> traits.add("a redirect to " + withoutIds(target)));
        }
        if (request.expect().isEmpty() || usual) {
            traits.addAll(withKeys(answer, json));
            Stream.of("data", "result")
                    .filter(json::hasNonNull)
                    .forEach(name -> traits.add("a value in '" + name + "'"));
            Stream.of("success", "ok", "status")
                    .filter(name -> json.path(name).isValueNode()
                            && !FAILURE.matcher(json.path(name).asString()).matches())
                    .forEach(name -> traits.add("no failure in '" + name + "'"));
            if (json.isObject() && NO_ERROR.contains(json.path("error").toString())) {
                traits.add("no 'error'");
            }
        }
        return traits;
    }

    /** Whether a text is a JSON object with an error, or of the type error. A failed status can be data, such as that of a job. */
    public static boolean reportsError(String text) {
        var json = text.stripLeading().startsWith("{") ? HttpAnswer.parse(text) : HttpOnce.JSON.missingNode();
        return !NO_ERROR.contains(json.path("error").toString())
                || !json.path("errors").isEmpty()
                || Stream.of("type", "event")
                        .anyMatch(name -> json.path(name).toString().equalsIgnoreCase("\"error\""));
    }

    /** The number of entries in the lists at the top of an answer, or directly inside its envelope. */
    static int entries(JsonNode json) {
        return Stream.of(json, json.path("data"), json.path("result"))
                        .flatMap(JsonNode::propertyStream)
                        .filter(field -> field.getValue().isArray() && !REMARKS.contains(field.getKey()))
                        .mapToInt(field -> field.getValue().size())
                        .sum()
                + (json.isArray() ? json.size() : 0);
    }

    /** The content type, and the kind of JSON. */
    static Set<String> format(HttpAnswer answer, JsonNode json) {
        var traits = new LinkedHashSet<String>();
        if (!answer.contentType().isEmpty()) {
            traits.add("the content type " + answer.contentType());
        }
        if (json.isContainer()) {
            traits.add(json.isArray() ? "a JSON list" : "a JSON object");
            // GraphQL keeps its key "data" in a failure.
            if (json.path("errors").isEmpty()) {
                traits.add("no 'errors'");
            }
        }
        return traits;
    }

    /** The same, and the top-level JSON keys. */
    static Set<String> withKeys(HttpAnswer answer, JsonNode json) {
        var traits = format(answer, json);
        json.propertyNames().stream()
                .filter(name -> FIELD_NAME.matcher(name).matches() && !hasKey(name))
                .forEach(name -> traits.add("the key '" + name + "'"));
        return traits;
    }

    private static String withoutIds(String url) {
        return URL_PART.matcher(url)
                .replaceAll(part -> WORDS.matcher(part.group()).matches() && !hasKey(part.group()) ? "$0" : "*");
    }

    private static boolean hasKey(String text) {
        return Placeholder.LETTERS.shape().matcher(text).find();
    }
}
