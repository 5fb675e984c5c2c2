package aeterna.chaos.audit.stores.monitoring;

import aeterna.chaos.audit.Findings;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.Rule;
import aeterna.chaos.audit.Severity;
import aeterna.chaos.audit.stores.settings.ConfigTexts;
import aeterna.chaos.audit.stores.settings.OpalServers;
import aeterna.chaos.audit.stores.settings.PostgresCluster;
import aeterna.chaos.manifest.DataStore;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.OperatorKind;
import aeterna.chaos.model.TimerText;
import aeterna.chaos.yaml.Yaml;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The rules for failures that monitoring detects late or not at all. */
public final class AlertCoverageRules {
    private AlertCoverageRules() {}

    /** An urgent availability alert whose for duration is longer than 30 seconds. */
    public static final Rule LONG_ALERT_DELAY = new Rule(
            "alert-after-promise",
            Severity.INFO,
            "The alert fires only after the outage has exceeded a recovery time of 30 s.",
            "Set for to 30s or less, or lower the alert's severity to warning.",
            "https://prometheus.io/docs/prometheus/latest/configuration/alerting_rules/",
            "AlertsFireScenario",
            Rule.forEach(AlertingRule::of, AlertCoverageRules::longAlertDelay));

    private static final Set<String> URGENT = Set.of("", "critical", "page", "error");
    private static final Pattern AVAILABILITY = Pattern.compile("_replicas_(available|ready)$|^up$|_up$|_in_recovery$");

    private static void longAlertDelay(AlertingRule rule, Manifests manifests, Findings findings) {
        var waits = rule.written().textAt("for").orElse("0s");
        var urgent = URGENT.contains(rule.written().textAt("labels", "severity").orElse(""));
        if (urgent
                && rule.metrics().stream().anyMatch(AVAILABILITY.asPredicate())
                && TimerText.seconds(waits).orElse(0.0) > PostgresCluster.PROMISED) {
            findings.at(
                    rule.written().get("for"),
                    rule.name(),
                    "the alert fires " + waits + " after the failure begins, and the recovery target is "
                            + PostgresCluster.PROMISED + " s");
        }
    }

    /** A Prometheus scrape interval above 30 seconds. */
    public static final Rule LONG_SCRAPE_INTERVAL = new Rule(
            "scraped-too-rarely",
            Severity.INFO,
            "A failover can start and end between two scrapes, so neither alerts nor graphs show it.",
            "Set global.scrape_interval to 15s or less.",
            "https://prometheus.io/docs/prometheus/latest/configuration/configuration/",
            "AlertsFireScenario",
            Rule.forEach(ConfigTexts::of, AlertCoverageRules::longScrapeInterval));

    private static void longScrapeInterval(Yaml text, Manifests manifests, Findings findings) {
        for (var file : ConfigTexts.documents(text, "scrape_configs:")) {
            var interval = file.textAt("global", "scrape_interval").orElse("1m");
            if (TimerText.seconds(interval).orElse(0.0) > PostgresCluster.PROMISED) {
                findings.at(
                        text,
                        "Prometheus",
                        "the scrape interval is " + interval + ", and a failover can be over in "
                                + PostgresCluster.PROMISED + " s");
            }
        }
    }

    /** A database, cache or OPAL server that no alerting rule mentions, in manifests that have alerting rules. */
    public static final Rule STORE_WITHOUT_ALERT = new Rule(
            "store-without-alert",
            Severity.INFO,
            "An outage can go unnoticed until users report it.",
            "Add an alert on what clients need: a primary, enough peers or a ready endpoint.",
            "https://prometheus.io/docs/practices/alerting/",
            "AlertsFireScenario",
            AlertCoverageRules::storeWithoutAlert);

    private static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9-]*");
    private static final Pattern DATABASE = Pattern.compile("\\b(cnpg|pg)_");
    private static final Pattern CACHE = Pattern.compile("\\b(dragonfly|redis)_");
    private static final Pattern OPAL = Pattern.compile("(?i)opal");

    private static void storeWithoutAlert(Manifests manifests, Findings findings) {
        var rules = AlertingRule.of(manifests);
        if (!rules.isEmpty()) {
            var watched = Stream.of(DATABASE, CACHE, OPAL)
                    .filter(metrics -> rules.stream()
                            .anyMatch(rule -> metrics.matcher(rule.line()).find()))
                    .toList();
            var names = rules.stream()
                    .flatMap(rule -> NAME.matcher(rule.line()).results())
                    .map(MatchResult::group)
                    .collect(Collectors.toCollection(TreeSet::new));
            stores(manifests).forEach((store, metrics) -> {
                // The names of pods and Services start with the name of their store.
                var next = names.ceiling(KubeObjects.displayName(store));
                if (!watched.contains(metrics) && (next == null || !next.startsWith(KubeObjects.displayName(store)))) {
                    findings.at(store, KubeObjects.id(store), "none of the " + rules.size() + " alerts refers to it");
                }
            });
        }
    }

    /** The stores, each with the pattern of its metrics. */
    private static Map<Yaml, Pattern> stores(Manifests manifests) {
        var stores = new LinkedHashMap<Yaml, Pattern>();
        PostgresCluster.of(manifests).forEach(cluster -> stores.put(cluster.object(), DATABASE));
        manifests.ofKind(OperatorKind.DRAGONFLY).forEach(cache -> stores.put(cache, CACHE));
        manifests.podControllers().stream()
                .filter(pods ->
                        pods.isLongRunning() && pods.containers().stream().anyMatch(DataStore.REDIS::runsIn))
                .forEach(pods -> stores.put(pods.object(), CACHE));
        OpalServers.of(manifests).forEach(servers -> stores.put(servers.pods().object(), OPAL));
        return stores;
    }
}
