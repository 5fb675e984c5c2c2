package aeterna.chaos.audit.stores;

import aeterna.chaos.audit.About;
import aeterna.chaos.audit.Findings;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.Rule;
import aeterna.chaos.audit.Severity;

/** Alerting rules in the configuration of Alertmanager. */
record RulesInAlertmanager() implements Rule {
    private static final About ABOUT = new About(
            "rules-in-alertmanager",
            Severity.WARNING,
            "These alerts never fire, because Alertmanager does not evaluate rules.",
            "Move the rules to a PrometheusRule, or to a file that Prometheus' rule_files lists.",
            "https://prometheus.io/docs/prometheus/latest/configuration/alerting_rules/",
            "AlertsFireScenario");

    @Override
    public About about() {
        return ABOUT;
    }

    @Override
    public void look(Manifests manifests, Findings findings) {
        for (var text : ConfigTexts.of(manifests)) {
            ConfigTexts.ofAlertmanager(text).stream()
                    .filter(file ->
                            file.at("groups").isPresent() || file.at("rules").isPresent())
                    .forEach(file -> findings.at(
                            text, "Alertmanager", "the Alertmanager configuration contains alerting rules"));
        }
        AlertingRule.inAlertmanager(manifests)
                .forEach(rules -> findings.at(rules, "alertmanager.rules", "Alertmanager does not evaluate rules"));
    }
}
