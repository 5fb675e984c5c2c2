package aeterna.chaos.stack.adapt;

import aeterna.chaos.manifest.LabelRequirement;
import aeterna.chaos.yaml.Yaml;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** One condition on a node's labels, from a {@code nodeSelector} or a required node affinity. */
record NodeRequirement(String key, String operator, List<String> values) {
    /** Labels that say where or what a node is. Inventing one would let a pod run that the topology has no place for. */
    private static final Pattern FACT = Pattern.compile("(?i)(.*[/._-])?(zone|zone-id|region|hostname|os|arch)"
            + "|node-role\\.kubernetes\\.io/(control-plane|master)");

    /** Reads an entry of {@code matchExpressions} or {@code matchFields}. A testbed's node has its name as its hostname. */
    static NodeRequirement of(Yaml expression) {
        var read = LabelRequirement.of(expression);
        return new NodeRequirement(
                read.key().equals("metadata.name") ? "kubernetes.io/hostname" : read.key(),
                read.operator(),
                read.values());
    }

    boolean matches(Map<String, String> labels) {
        return !operator.equals("=") && condition().matches(labels);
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
                condition().bound().map(bound -> String.valueOf(bound + 1)).stream()
                        .toList();
            case "Lt" ->
                condition().bound().filter(bound -> bound > 0).map(bound -> String.valueOf(bound - 1)).stream()
                        .toList();
            default -> List.of();
        };
    }

    private LabelRequirement condition() {
        return new LabelRequirement(key, operator, values);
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
