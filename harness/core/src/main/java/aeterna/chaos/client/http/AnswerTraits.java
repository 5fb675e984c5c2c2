package aeterna.chaos.client.http;

import aeterna.chaos.client.Placeholder;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** Lists what a response has that a later one must not lack. Each trait reads as in "expected …". */
public final class AnswerTraits {
    /** A key that looks like an id, a date or a host is data, and may disappear by itself. */
    private static final Pattern FIELD_NAME = Pattern.compile("[A-Za-z_@$][A-Za-z_-]{0,30}\\d?");

    private AnswerTraits() {}

    /** The content type and the top-level JSON keys. */
    public static Set<String> of(HttpAnswer answer) {
        var traits = new LinkedHashSet<String>();
        if (!answer.contentType().isEmpty()) {
            traits.add("the content type " + answer.contentType());
        }
        var json = answer.json();
        if (json.isContainer()) {
            traits.add(json.isArray() ? "a JSON list" : "a JSON object");
            json.propertyNames().stream()
                    .filter(FIELD_NAME.asMatchPredicate())
                    .filter(Placeholder.LETTERS.shape().asMatchPredicate().negate())
                    .forEach(name -> traits.add("the key '" + name + "'"));
            // GraphQL keeps its key "data" in a failure.
            if (json.path("errors").isEmpty()) {
                traits.add("no 'errors'");
            }
        }
        return traits;
    }

    /**
     * The written fields that the response returns unchanged.
     *
     * @param proof text that only this key's record contains
     */
    static Set<String> fields(List<HttpStep> write, String key, String proof, HttpAnswer answer) {
        var written = new LinkedHashSet<Map.Entry<String, String>>();
        for (var step : write) {
            step.form().forEach((name, value) -> written.add(Map.entry(name, Placeholder.fill(value, key))));
            step.body().ifPresent(body -> {
                // Saved values differ from write to write, and are not kept.
                var blanks = Placeholder.names(body).stream().collect(Collectors.toMap(name -> name, name -> "null"));
                collect(
                        "",
                        HttpAnswer.parse(Placeholder.fill(body, key, blanks, (before, value) -> value)),
                        "",
                        written);
            });
        }
        var returned = new HashSet<Map.Entry<String, String>>();
        if (!written.isEmpty()) {
            collect("", answer.json(), proof, returned);
        }
        return written.stream()
                .filter(returned::contains)
                .map(field -> "the field '" + field.getKey() + "' as it was written")
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** In a list that has the record, the other elements are skipped, because they have the same constant fields. */
    private static void collect(String name, JsonNode node, String proof, Set<Map.Entry<String, String>> fields) {
        if (node.isArray()) {
            var own = node.valueStream()
                    .filter(element -> contains(element, proof))
                    .toList();
            (own.isEmpty() ? node.values() : own).forEach(element -> collect(name, element, proof, fields));
        } else if (node.isObject()) {
            node.properties().forEach(field -> collect(field.getKey(), field.getValue(), proof, fields));
        } else if (!name.isEmpty() && !node.isNull()) {
            fields.add(Map.entry(
                    name,
                    node.isNumber() && Double.isFinite(node.asDouble(Double.NaN))
                            ? node.decimalValue().stripTrailingZeros().toPlainString()
                            : node.asString()));
        }
    }

    private static boolean contains(JsonNode node, String text) {
        return node.isContainer()
                ? node.valueStream().anyMatch(child -> contains(child, text))
                : node.asString("").contains(text);
    }
}
