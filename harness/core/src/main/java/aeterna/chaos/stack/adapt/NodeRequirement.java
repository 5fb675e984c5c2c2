package aeterna.chaos.stack.adapt;

import aeterna.chaos.yaml.Yaml;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongPredicate;
import java.util.regex.Pattern;

/** One condition on a node's labels, from a {@code nodeSelector} or a required node affinity. */
record NodeRequirement(String key, String operator, List<String> values) {
    /** Labels that say where or what a node is. Inventing one would let a pod run that the topology has no place for. */
    private static final Pattern FACT = Pattern.compile("(?i)(.*[/._-])?(zone|zone-id|region|hostname|os|arch)"
            + "|node-role\\.kubernetes\\.io/(control-plane|master)");

    private static final Pattern NUMBER = Pattern.compile("\\d{1,18}");

    /** Reads an entry of {@code matchExpressions} or {@code matchFields}. A testbed's node has its name as its hostname. */
    static NodeRequirement of(Yaml expression) {
        var key = expression.textAt("key").orElse("");
        return new NodeRequirement(
                key.equals("metadata.name") ? "kubernetes.io/hostname" : key,
                expression.textAt("operator").orElse(""),
                expression.textListAt("values"));
    }

    boolean matches(Map<String, String> labels) {
        var value = labels.get(key);
        return switch (operator) {
            case "In" -> value != null && values.contains(value);
            case "NotIn" -> value == null || !values.contains(value);
            case "Exists" -> value != null;
            case "DoesNotExist" -> value == null;
            case "Gt" ->
                isNumber(
                        value, number -> bound().filter(bound -> number > bound).isPresent());
            case "Lt" ->
                isNumber(
                        value, number -> bound().filter(bound -> number < bound).isPresent());
            default -> false;
        };
    }

    /** The values with which the testbed may meet this condition. */
    List<String> candidates() {
        if (FACT.matcher(key).matches()) {
            return List.of();
        }
        return switch (operator) {
            case "In" -> values;
            case "Exists" -> List.of("true");
            case "Gt" ->
                bound().map(bound -> String.valueOf(bound + 1)).stream().toList();
            case "Lt" ->
                bound().filter(bound -> bound > 0).map(bound -> String.valueOf(bound - 1)).stream()
                        .toList();
            default -> List.of();
        };
    }

    private Optional<Long> bound() {
        return values.stream().findFirst().filter(NUMBER.asMatchPredicate()).map(Long::valueOf);
    }

    private static boolean isNumber(String value, LongPredicate test) {
        return value != null && NUMBER.matcher(value).matches() && test.test(Long.parseLong(value));
    }

    /** In the syntax of {@code kubectl --selector}. */
    @Override
    public String toString() {
        var listed = String.join(",", values);
        return switch (operator) {
            case "In" -> values.size() == 1 ? key + "=" + listed : key + " in (" + listed + ")";
            case "Exists" -> key;
            case "DoesNotExist" -> "!" + key;
            case "Gt" -> key + ">" + listed;
            case "Lt" -> key + "<" + listed;
            default -> key + " notin (" + listed + ")";
        };
    }
}
