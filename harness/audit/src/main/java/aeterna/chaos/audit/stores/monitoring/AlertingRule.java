package aeterna.chaos.audit.stores.monitoring;

import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.stores.settings.ConfigTexts;
import aeterna.chaos.format.PromQl;
import aeterna.chaos.yaml.Yaml;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * An alerting rule of Prometheus, as it is written.
 *
 * @param written its mapping
 * @param name of its alerts
 * @param expression in PromQL
 */
public record AlertingRule(Yaml written, String name, String expression) {
    /** Helm values sometimes put rules here, although Alertmanager does not evaluate rules. */
    static Stream<Yaml> inAlertmanager(Manifests manifests) {
        return manifests.settings().stream().flatMap(document -> document.at("alertmanager", "rules").stream());
    }

    /** Those of PrometheusRule objects, of rule files in ConfigMaps, and of values for a chart. */
    public static List<AlertingRule> of(Manifests manifests) {
        return manifests
                .once(AlertingRules.class, any -> new AlertingRules(read(manifests)))
                .rules();
    }

    private record AlertingRules(List<AlertingRule> rules) {}

    private static List<AlertingRule> read(Manifests manifests) {
        var objects = manifests.ofKind("monitoring.coreos.com", "PrometheusRule").stream()
                .flatMap(object -> object.at("spec").stream());
        var files = ConfigTexts.of(manifests).stream().flatMap(text -> ConfigTexts.documents(text, "alert:").stream());
        var groups = Stream.concat(objects, files)
                .flatMap(file -> file.listAt("groups").stream())
                .flatMap(group -> group.listAt("rules").stream());
        var values = inAlertmanager(manifests).filter(Yaml::isList).flatMap(rules -> rules.list().stream());
        return Stream.concat(groups, values).flatMap(AlertingRule::of).toList();
    }

    private static Stream<AlertingRule> of(Yaml rule) {
        return rule.textAt("alert").stream()
                .flatMap(name ->
                        rule.textAt("expr").stream().map(expression -> new AlertingRule(rule, name, expression)));
    }

    /** The position of its expression. */
    Yaml place() {
        return written.atOrSelf("expr");
    }

    /** The metrics in its expression. */
    Set<String> metrics() {
        return PromQl.metrics(expression);
    }

    /** The expression on one line, as messages show it. */
    String line() {
        return expression.strip().replaceAll("\\s+", " ");
    }
}
