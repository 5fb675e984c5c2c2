package aeterna.chaos.manifest;

import aeterna.chaos.yaml.Yaml;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** One condition of a label selector or a node selector. The operator {@code =} stands for a plain label. */
public record LabelRequirement(String key, String operator, List<String> values) {
    /** Reads an entry of {@code matchExpressions} or {@code matchFields}. */
    public static LabelRequirement of(Yaml expression) {
        return new LabelRequirement(
                expression.textAt("key").orElse(""),
                expression.textAt("operator").orElse(""),
                expression.textListAt("values"));
    }

    /** An unknown operator matches nothing. */
    public boolean matches(Map<String, String> labels) {
        var value = labels.get(key);
        return switch (operator) {
            case "=", "In" -> value != null && values.contains(value);
            case "NotIn" -> value == null || !values.contains(value);
            case "Exists" -> value != null;
            case "DoesNotExist" -> value == null;
            case "Gt" -> comparedWithBound(value) > 0;
            case "Lt" -> comparedWithBound(value) < 0;
            default -> false;
        };
    }

    /** The number that {@code Gt} and {@code Lt} compare with. */
    public Optional<Long> bound() {
        return values.stream().findFirst().flatMap(LabelRequirement::number);
    }

    /** Zero unless both are numbers. */
    private int comparedWithBound(String value) {
        return number(value).flatMap(number -> bound().map(number::compareTo)).orElse(0);
    }

    private static Optional<Long> number(String text) {
        return text != null && text.matches("\\d{1,18}") ? Optional.of(Long.valueOf(text)) : Optional.empty();
    }
}
