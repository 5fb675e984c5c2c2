package aeterna.chaos.audit.stores.monitoring;

import aeterna.chaos.audit.Findings;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.Rule;
import aeterna.chaos.audit.Severity;
import aeterna.chaos.audit.stores.settings.ConfigTexts;
import aeterna.chaos.audit.stores.settings.PostgresCluster;
import aeterna.chaos.audit.stores.settings.QdrantPeers;
import aeterna.chaos.model.TimerText;
import aeterna.chaos.yaml.Yaml;
import java.util.HashMap;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The rules for the expressions of Prometheus alerts. */
public final class AlertExpressionRules {
    private AlertExpressionRules() {}

    /** An alert on a metric that its exporter does not have. */
    public static final Rule ALERT_NEVER_FIRES = new Rule(
            "alert-never-fires",
            Severity.WARNING,
            "The failure that the alert is meant for goes unnoticed.",
            "Use a metric from the exporter's documentation.",
            "https://prometheus.io/docs/prometheus/latest/querying/basics/",
            "AlertsFireScenario",
            AlertExpressionRules::alertNeverFires);

    private static void alertNeverFires(Manifests manifests, Findings findings) {
        var clusters = PostgresCluster.of(manifests);
        var prefixes = QdrantPeers.of(manifests).stream()
                .map(peers -> peers.setting("service", "metrics_prefix")
                        .flatMap(Yaml::textAt)
                        .orElse(""))
                .collect(Collectors.toSet());
        var isMissing = new HashMap<String, Boolean>();
        for (var rule : AlertingRule.of(manifests)) {
            var missing = rule.metrics().stream()
                    .filter(name -> isMissing.computeIfAbsent(
                            name,
                            metric -> (ExportedMetrics.isMissing(metric)
                                            && clusters.stream()
                                                    .noneMatch(cluster -> cluster.mayQuery(manifests, metric)))
                                    || isMissingInQdrant(prefixes, metric)))
                    .toList();
            if (!missing.isEmpty()) {
                // An alert can name the same metric as several exporter versions spell it.
                findings.unless(Optional.of("another alternative of the expression may fire")
                                .filter(doubt -> rule.line().contains(" or ")
                                        && missing.size() < rule.metrics().size()))
                        .at(rule.place(), rule.name(), "no known exporter has " + String.join(" or ", missing));
            }
        }
    }

    /** Qdrant's metrics have no prefix unless one is configured. */
    private static boolean isMissingInQdrant(Set<String> prefixes, String metric) {
        return metric.startsWith("qdrant_")
                && !prefixes.isEmpty()
                && prefixes.stream().noneMatch(prefix -> !prefix.isEmpty() && metric.startsWith(prefix));
    }

    /** An alert that waits for Qdrant's cluster_peers_total to fall. */
    public static final Rule ALERT_ON_QDRANT_PEER_COUNT = new Rule(
            "alert-counts-lost-peers",
            Severity.WARNING,
            "Peers can fail one after another without an alert.",
            "Count the peers that respond, with sum(up{job=\"qdrant\"}) < 3, or alert on collection_dead_replicas > 0.",
            "https://qdrant.tech/documentation/guides/monitoring/",
            "QdrantPeerLossScenario",
            Rule.forEach(AlertingRule::of, AlertExpressionRules::alertOnQdrantPeerCount));

    private static final Pattern LOW_PEER_COUNT = Pattern.compile("\\w*cluster_peers_total\\b(\\{[^}]*})?[\\s)]*<");

    private static void alertOnQdrantPeerCount(AlertingRule rule, Manifests manifests, Findings findings) {
        if (LOW_PEER_COUNT.matcher(rule.line()).find()) {
            findings.at(
                    rule.place(), rule.name(), "cluster_peers_total counts all members, including those that are down");
        }
    }

    /** An alert on a low rate() of a gauge. */
    public static final Rule ALERT_ON_GAUGE_RATE = new Rule(
            "alert-fires",
            Severity.WARNING,
            "The alert fires although nothing is wrong, which teaches people to ignore alerts.",
            "Compare the gauge itself, or use deriv() or predict_linear(). Use rate() only for counters.",
            "https://prometheus.io/docs/prometheus/latest/querying/functions/#rate",
            "AlertsFireScenario",
            Rule.forEach(AlertingRule::of, AlertExpressionRules::alertOnGaugeRate));

    /** Only a less-than comparison matches the zero rate of an idle gauge. */
    private static final Pattern RATE =
            Pattern.compile("\\b(rate|irate|increase)\\s*\\(\\s*(\\w+)\\s*(?:\\{[^}]*})?\\s*\\[[^]]*]\\s*\\)\\s*<");

    private static void alertOnGaugeRate(AlertingRule rule, Manifests manifests, Findings findings) {
        var rate = RATE.matcher(rule.line());
        if (rate.find() && ExportedMetrics.isGauge(rate.group(2))) {
            findings.at(
                    rule.place(),
                    rule.name(),
                    rate.group(2) + " is a gauge, so its " + rate.group(1) + "() is 0 while it does not change");
        }
    }

    /** An alert on a replica count that does not fire when the series is absent. */
    public static final Rule ALERT_IGNORES_ABSENT_SERIES = new Rule(
            "alert-silent-when-gone",
            Severity.INFO,
            "No alert fires when the workload is deleted, renamed or never created.",
            "Give the missing series a value: (... or on() vector(0)) < 3.",
            "https://prometheus.io/docs/prometheus/latest/querying/operators/#vector-matching",
            "AlertsFireScenario",
            AlertExpressionRules::alertIgnoresAbsentSeries);

    private static final Pattern ABSENT = Pattern.compile("absent\\(\\s*(\\w+)");
    private static final Pattern LOW_REPLICA_COUNT =
            Pattern.compile("(kube_\\w+_replicas_(?:available|ready))\\s*(?:\\{[^}]*})?\\s*<=?\\s*(\\d+)");

    private static void alertIgnoresAbsentSeries(Manifests manifests, Findings findings) {
        var rules = AlertingRule.of(manifests);
        var guarded = rules.stream()
                .flatMap(rule -> ABSENT.matcher(rule.line()).results())
                .map(absent -> absent.group(1))
                .collect(Collectors.toSet());
        for (var rule : rules) {
            var falls = LOW_REPLICA_COUNT.matcher(rule.line());
            if (falls.matches() && !guarded.contains(falls.group(1))) {
                findings.at(
                        rule.place(),
                        rule.name(),
                        "if the series " + falls.group(1) + " is absent, the comparison with " + falls.group(2)
                                + " returns nothing");
            }
        }
    }

    /** An alert with a rate() range shorter than two scrape intervals. */
    public static final Rule SHORT_RATE_WINDOW = new Rule(
            "window-too-short",
            Severity.WARNING,
            "The alert may never fire, because a rate needs two samples.",
            "Use a range of at least four scrape intervals.",
            "https://prometheus.io/docs/prometheus/latest/querying/functions/#rate",
            "AlertsFireScenario",
            AlertExpressionRules::shortRateWindow);

    private static final Pattern RANGE =
            Pattern.compile("\\b(?:rate|irate|increase|delta|deriv)\\s*\\([^\\[\\]()]*\\[([^]:]+)]");

    private static void shortRateWindow(Manifests manifests, Findings findings) {
        var intervals = ConfigTexts.of(manifests).stream()
                .flatMap(text -> ConfigTexts.documents(text, "scrape_configs:").stream())
                .mapToDouble(file -> TimerText.seconds(
                                file.textAt("global", "scrape_interval").orElse("1m"))
                        .orElse(0.0))
                .filter(seconds -> seconds > 0)
                .min();
        if (intervals.isPresent()) {
            for (var rule : AlertingRule.of(manifests)) {
                RANGE.matcher(rule.line())
                        .results()
                        .map(range -> range.group(1))
                        .filter(range ->
                                TimerText.seconds(range).orElse(Double.MAX_VALUE) < 2 * intervals.getAsDouble())
                        .findFirst()
                        .ifPresent(range -> findings.at(
                                rule.place(),
                                rule.name(),
                                "the range [" + range + "] can contain fewer than two samples at a scrape interval of "
                                        + Math.round(intervals.getAsDouble()) + " s"));
            }
        }
    }
}
