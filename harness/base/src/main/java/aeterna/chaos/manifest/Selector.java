package aeterna.chaos.manifest;

import aeterna.chaos.yaml.Yaml;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A label selector in a manifest. */
public final class Selector {
    /** The value of a label that is only known at run time. */
    public static final String ANY = "*";

    private static final Pattern ROLE = Pattern.compile("(?i)role|active|leader|master|primary");

    /** Kubernetes rejects any other operator in an expression. */
    private static final Set<String> OPERATORS = Set.of("In", "NotIn", "Exists", "DoesNotExist");

    private final List<LabelRequirement> requirements;

    private Selector(List<LabelRequirement> requirements) {
        this.requirements = requirements;
    }

    private static boolean listsValues(LabelRequirement label) {
        return label.operator().equals("=") || label.operator().equals("In");
    }

    private static String text(LabelRequirement label) {
        return label.operator().equals("=")
                ? label.key() + "=" + label.values().get(0)
                : label.key() + " " + label.operator() + (label.values().isEmpty() ? "" : " " + label.values());
    }

    /** The pod selector of an object; empty if it has none. */
    public static Optional<Selector> in(Yaml object) {
        return switch (KubeObjects.kind(object)) {
            case "Service" ->
                Optional.of(object.textsAt("spec", "selector"))
                        .filter(plain -> !plain.isEmpty())
                        .map(Selector::ofLabels);
            case "NetworkPolicy" -> object.at("spec", "podSelector").map(Selector::of);
            default -> object.at("spec", "selector").map(Selector::of);
        };
    }

    /** Reads {@code matchLabels} and {@code matchExpressions}. A selector without either matches everything. */
    public static Selector of(Yaml selector) {
        var expressions = selector.listAt("matchExpressions").stream()
                .map(LabelRequirement::of)
                .map(label -> OPERATORS.contains(label.operator())
                        ? label
                        : new LabelRequirement(label.key(), "", label.values()));
        return new Selector(Stream.concat(ofLabels(selector.textsAt("matchLabels")).requirements.stream(), expressions)
                .toList());
    }

    /** Reads the plain labels of a Service's selector. */
    public static Selector ofLabels(Map<String, String> labels) {
        return new Selector(labels.entrySet().stream()
                .map(label -> new LabelRequirement(label.getKey(), "=", List.of(label.getValue())))
                .toList());
    }

    /** The labels that must have one of a list of values. */
    public Map<String, List<String>> values() {
        var values = new LinkedHashMap<String, List<String>>();
        requirements.stream()
                .filter(Selector::listsValues)
                .forEach(label -> values.putIfAbsent(label.key(), label.values()));
        return values;
    }

    /** All labels that the selector tests. */
    public List<String> keys() {
        return requirements.stream().map(LabelRequirement::key).toList();
    }

    /** Whether an object with these labels matches. */
    public boolean matches(Map<String, String> labels) {
        return requirements.stream()
                .allMatch(
                        label -> label.matches(labels) || (listsValues(label) && ANY.equals(labels.get(label.key()))));
    }

    /** Whether the result depends on a label that is set at run time, so that only some pods of the workload match. */
    public boolean selectsSome(Map<String, String> labels) {
        return values().keySet().stream().anyMatch(key -> ANY.equals(labels.get(key)));
    }

    /** Whether no pod can match both selectors, because they require different values of one label. */
    public boolean excludes(Selector other) {
        var theirs = other.values();
        return values().entrySet().stream()
                .anyMatch(label -> theirs.containsKey(label.getKey())
                        && Collections.disjoint(label.getValue(), theirs.get(label.getKey())));
    }

    /** This selector without the labels that applications put on their leader; empty if it has none of them, or nothing else. */
    public Optional<Selector> withoutRoles() {
        var others = requirements.stream()
                .filter(label -> !ROLE.matcher(label.key()).find())
                .toList();
        return others.isEmpty() || others.size() == requirements.size()
                ? Optional.empty()
                : Optional.of(new Selector(others));
    }

    /** Whether the pods would match once their application labels them with their role. */
    public boolean selectsByRole(Map<String, String> labels) {
        var labelled = new HashMap<>(labels);
        keys().stream().filter(key -> ROLE.matcher(key).find()).forEach(key -> labelled.putIfAbsent(key, ANY));
        return matches(labelled);
    }

    @Override
    public String toString() {
        return requirements.stream().map(Selector::text).collect(Collectors.joining(","));
    }
}
