package aeterna.chaos.audit;

import aeterna.chaos.yaml.Yaml;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** A label selector in a manifest. */
public final class Selector {
    private static final Pattern ROLE = Pattern.compile("(?i)role|active|leader|master|primary");

    private final List<Predicate<Map<String, String>>> requirements = new ArrayList<>();
    private final List<String> words = new ArrayList<>();
    private final List<String> keys = new ArrayList<>();
    private final Map<String, String> labels;

    private Selector(Map<String, String> labels) {
        this.labels = labels;
    }

    /** By which an object selects pods; empty when it has no selector. */
    public static Optional<Selector> in(Yaml object) {
        return switch (Manifests.kind(object)) {
            case "Service" ->
                Optional.of(object.textsAt("spec", "selector"))
                        .filter(plain -> !plain.isEmpty())
                        .map(Selector::ofLabels);
            case "NetworkPolicy" -> object.at("spec", "podSelector").map(Selector::of);
            default -> object.at("spec", "selector").map(Selector::of);
        };
    }

    /** Reads {@code matchLabels} and {@code matchExpressions}; without them it selects everything. */
    public static Selector of(Yaml selector) {
        var read = ofLabels(selector.textsAt("matchLabels"));
        selector.listAt("matchExpressions")
                .forEach(expression -> read.expression(
                        expression.textAt("key").orElse(""),
                        expression.textAt("operator").orElse(""),
                        expression.listAt("values").stream().map(Yaml::text).toList()));
        return read;
    }

    /** Reads the plain labels of a Service's selector. */
    public static Selector ofLabels(Map<String, String> labels) {
        var read = new Selector(labels);
        labels.forEach((key, value) -> {
            read.requirements.add(pod -> value.equals(pod.get(key)) || PodController.ANY.equals(pod.get(key)));
            read.words.add(key + "=" + value);
            read.keys.add(key);
        });
        return read;
    }

    private void expression(String key, String operator, List<String> values) {
        requirements.add(
                switch (operator) {
                    case "In" -> pod -> values.contains(pod.get(key)) || PodController.ANY.equals(pod.get(key));
                    case "NotIn" -> pod -> !values.contains(pod.get(key));
                    case "Exists" -> pod -> pod.containsKey(key);
                    default -> pod -> !pod.containsKey(key);
                });
        words.add(key + " " + operator + (values.isEmpty() ? "" : " " + values));
        keys.add(key);
    }

    /** The labels that it asks for by their values. */
    Map<String, String> labels() {
        return labels;
    }

    /** Whether pods of these workloads' templates can carry what is asked for. */
    public boolean selects(PodController podController) {
        return !namesPodOfAnother(podController)
                && requirements.stream().allMatch(requirement -> requirement.test(podController.labels()));
    }

    private boolean namesPodOfAnother(PodController podController) {
        var pod = labels().get(PodController.POD_NAME);
        return pod != null && !pod.matches(Pattern.quote(podController.name()) + "-\\d+");
    }

    /** Whether it would select them once they are labelled by their role, as programs mark the one that leads. */
    public boolean selectsByRole(PodController podController) {
        if (namesPodOfAnother(podController) || keys.stream().noneMatch(podController.labels()::containsKey)) {
            return false;
        }
        var labelled = new HashMap<>(podController.labels());
        keys.stream()
                .filter(key -> ROLE.matcher(key).find())
                .forEach(key -> labelled.putIfAbsent(key, PodController.ANY));
        return requirements.stream().allMatch(requirement -> requirement.test(labelled));
    }

    @Override
    public String toString() {
        return String.join(",", words);
    }
}
