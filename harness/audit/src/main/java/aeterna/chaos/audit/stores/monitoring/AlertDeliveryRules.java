package aeterna.chaos.audit.stores.monitoring;

import aeterna.chaos.audit.Findings;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.Rule;
import aeterna.chaos.audit.Severity;
import aeterna.chaos.audit.stores.settings.ConfigTexts;
import aeterna.chaos.yaml.Yaml;
import java.util.stream.Stream;

/** The rules for the delivery of alerts. */
public final class AlertDeliveryRules {
    private AlertDeliveryRules() {}

    /** Alerting rules in the configuration of Alertmanager. */
    public static final Rule RULES_IN_ALERTMANAGER = new Rule(
            "rules-in-alertmanager",
            Severity.WARNING,
            "These alerts never fire, because Alertmanager does not evaluate rules.",
            "Move the rules to a PrometheusRule, or to a file that Prometheus' rule_files lists.",
            "https://prometheus.io/docs/prometheus/latest/configuration/alerting_rules/",
            "AlertsFireScenario",
            AlertDeliveryRules::rulesInAlertmanager);

    private static void rulesInAlertmanager(Manifests manifests, Findings findings) {
        for (var text : ConfigTexts.of(manifests)) {
            ConfigTexts.ofAlertmanager(text).stream()
                    .filter(file -> file.has("groups") || file.has("rules"))
                    .forEach(file -> findings.at(
                            text, "Alertmanager", "the Alertmanager configuration contains alerting rules"));
        }
        AlertingRule.inAlertmanager(manifests)
                .forEach(rules -> findings.at(rules, "alertmanager.rules", "Alertmanager does not evaluate rules"));
    }

    /** An Alertmanager route to a receiver that does not exist. */
    public static final Rule RECEIVER_MISSING = new Rule(
            "receiver-missing",
            Severity.ERROR,
            "Alertmanager rejects its configuration, so no alert is delivered.",
            "Add the receiver, or correct its name.",
            "https://prometheus.io/docs/alerting/latest/configuration/",
            "AlertsFireScenario",
            Rule.forEach(ConfigTexts::of, AlertDeliveryRules::receiverMissing));

    private static void receiverMissing(Yaml text, Manifests manifests, Findings findings) {
        for (var file : ConfigTexts.ofAlertmanager(text)) {
            var there = file.listAt("receivers").stream()
                    .flatMap(receiver -> receiver.textAt("name").stream())
                    .toList();
            file.at("route").stream()
                    .flatMap(AlertDeliveryRules::receivers)
                    .filter(name -> !there.contains(name))
                    .distinct()
                    .forEach(name -> findings.at(text, "Alertmanager", "a route uses the undefined receiver " + name));
        }
    }

    private static Stream<String> receivers(Yaml route) {
        return Stream.concat(
                route.textAt("receiver").stream(),
                route.listAt("routes").stream().flatMap(AlertDeliveryRules::receivers));
    }

    /** An Alertmanager configuration in which no receiver sends notifications. */
    public static final Rule ALERTMANAGER_WITHOUT_NOTIFICATIONS = new Rule(
            "alertmanager-silent",
            Severity.INFO,
            "Alerts fire, but no person is notified.",
            "Add an integration to a receiver, such as email_configs, webhook_configs or pagerduty_configs.",
            "https://prometheus.io/docs/alerting/latest/configuration/#receiver",
            Rule.forEach(ConfigTexts::of, AlertDeliveryRules::alertmanagerWithoutNotifications));

    private static void alertmanagerWithoutNotifications(Yaml text, Manifests manifests, Findings findings) {
        ConfigTexts.ofAlertmanager(text).stream()
                .map(file -> file.listAt("receivers"))
                .filter(receivers -> receivers.stream()
                        .noneMatch(receiver -> receiver.isMapping()
                                && receiver.map().keySet().stream().anyMatch(key -> key.endsWith("_configs"))))
                .forEach(receivers -> findings.at(
                        text, "Alertmanager", "none of the " + receivers.size() + " receivers has an integration"));
    }

    /** A Prometheus configuration with rule files but without an Alertmanager. */
    public static final Rule PROMETHEUS_WITHOUT_ALERTMANAGER = new Rule(
            "alerts-not-sent",
            Severity.WARNING,
            "Alerts are visible only in the Prometheus UI.",
            "Add the Alertmanager under alerting.alertmanagers.",
            "https://prometheus.io/docs/prometheus/latest/configuration/configuration/#alertmanager_config",
            "AlertsFireScenario",
            Rule.forEach(ConfigTexts::of, AlertDeliveryRules::prometheusWithoutAlertmanager));

    private static void prometheusWithoutAlertmanager(Yaml text, Manifests manifests, Findings findings) {
        ConfigTexts.documents(text, "scrape_configs:").stream()
                .filter(file -> !file.listAt("rule_files").isEmpty())
                .filter(file -> file.listAt("alerting", "alertmanagers").isEmpty())
                .forEach(file ->
                        findings.at(text, "Prometheus", "rule_files is set, and no Alertmanager is configured"));
    }
}
