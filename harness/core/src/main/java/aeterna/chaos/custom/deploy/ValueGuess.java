package aeterna.chaos.custom.deploy;

import aeterna.chaos.yaml.Yaml;
import aeterna.chaos.yaml.YamlText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/** A value of a chart that may produce a change of one object. Only a rendering can confirm it. */
record ValueGuess(List<String> path, JsonNode value) {
    /**
     * The guesses, likeliest first.
     *
     * @param known the chart's values by their paths
     */
    static List<ValueGuess> of(JsonNode before, JsonNode after, Map<List<String>, Yaml> known) {
        var guesses = new ArrayList<ValueGuess>();
        collect("", before, after, known, guesses);
        var name = before.at("/metadata/name").asString("");
        return guesses.stream()
                .distinct()
                .sorted(Comparator.comparing(guess -> guess.path.size() > 1
                        && !name.contains(guess.path.get(0).toLowerCase(Locale.ROOT))))
                .toList();
    }

    /** The switches that are off, and whose path speaks of storage, such as {@code persistence.enabled}. */
    static List<ValueGuess> ofPersistence(Map<List<String>, Yaml> known) {
        return known.entrySet().stream()
                .filter(value -> value.getValue().isFalse()
                        && String.join(".", value.getKey()).matches("(?i).*(persist|storage|volume|pvc).*"))
                .map(value -> new ValueGuess(value.getKey(), JsonNodeFactory.instance.booleanNode(true)))
                .toList();
    }

    /** Descends while the whole change lies in one field. A chart may expose any of these fields as a value. */
    private static void collect(
            String field, JsonNode before, JsonNode after, Map<List<String>, Yaml> known, List<ValueGuess> guesses) {
        if (after.isArray() && before.size() == after.size()) {
            IntStream.range(0, after.size())
                    .filter(i -> !before.path(i).equals(after.path(i)))
                    .forEach(i -> collect("", before.path(i), after.path(i), known, guesses));
            return;
        }
        var change = difference(before, after);
        if (change.isObject() && change.size() == 1) {
            var inner = change.propertyNames().iterator().next();
            collect(inner, before.path(inner), after.path(inner), known, guesses);
        }
        var stem = field.toLowerCase(Locale.ROOT).replaceFirst("^spec$|^template$|s$", "");
        known.forEach((path, present) -> {
            if (!stem.isEmpty()
                    && !path.isEmpty()
                    && path.getLast().toLowerCase(Locale.ROOT).contains(stem)) {
                guesses.add(new ValueGuess(path, change));
                guesses.add(new ValueGuess(path, after.isMissingNode() ? change : after));
            }
        });
        known.forEach((path, present) -> {
            if (change.isObject()
                    ? change.size() > 1 && change.propertyNames().stream().anyMatch(present::has)
                    : before.isValueNode() && present.is(before.asString())) {
                guesses.add(new ValueGuess(path, change));
            }
        });
    }

    /** As Helm merges values: null removes a key. */
    private static JsonNode difference(JsonNode before, JsonNode after) {
        if (!before.isObject() || !after.isObject()) {
            return after.isMissingNode() ? JsonNodeFactory.instance.nullNode() : after;
        }
        var change = JsonNodeFactory.instance.objectNode();
        Stream.concat(before.propertyNames().stream(), after.propertyNames().stream())
                .filter(key -> !before.path(key).equals(after.path(key)))
                .forEach(key -> change.set(key, difference(before.path(key), after.path(key))));
        return change;
    }

    /** The text for a values file. */
    String yaml() {
        var whole = value;
        for (var i = path.size() - 1; i >= 0; i--) {
            whole = JsonNodeFactory.instance.objectNode().set(path.get(i), whole);
        }
        return block(whole, "").strip();
    }

    private static String block(JsonNode value, String indent) {
        if (!value.isObject() || value.isEmpty()) {
            return " " + value;
        }
        return value.properties().stream()
                .map(field -> "\n" + indent
                        + (field.getKey().matches("[a-zA-Z][\\w-]*") ? field.getKey() : YamlText.of(field.getKey()))
                        + ":" + block(field.getValue(), indent + "  "))
                .collect(Collectors.joining());
    }
}
