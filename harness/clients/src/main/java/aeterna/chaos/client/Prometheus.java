package aeterna.chaos.client;

import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.STABLE;

import aeterna.chaos.client.prometheus.MonitoringApi;
import aeterna.chaos.model.Problem;
import aeterna.chaos.process.ProxyVariables;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apiguardian.api.API;
import tools.jackson.databind.JsonNode;

/** A client for the Prometheus HTTP API. Results are not cached, and a failed request throws a {@link Problem}. Thread-safe. */
@API(status = STABLE)
public final class Prometheus {
    private final MonitoringApi api;

    /** @param address such as {@code http://127.0.0.1:30909} */
    public Prometheus(String address) {
        api = MonitoringApi.ofTestbed("Prometheus", address);
    }

    /** A client for a server outside the testbed. */
    @API(status = INTERNAL)
    public Prometheus(String address, ProxyVariables proxies) {
        api = MonitoringApi.ofOthers("Prometheus", address, proxies);
    }

    /** The current scrape targets. */
    @API(status = INTERNAL)
    public List<ScrapeTarget> targets() {
        return get("targets", Map.of("state", "active"))
                .path("activeTargets")
                .valueStream()
                .map(target -> new ScrapeTarget(
                        target.path("labels").path("job").asString(""),
                        texts(target.path("labels")),
                        target.path("health").asString("").equals("up"),
                        target.path("lastError").asString("")))
                .toList();
    }

    /** Every alerting rule. */
    @API(status = INTERNAL)
    public List<AlertRule> rules() {
        return get("rules", Map.of("type", "alert"))
                .path("groups")
                .valueStream()
                .flatMap(group -> group.path("rules").valueStream())
                .map(rule -> new AlertRule(
                        rule.path("name").asString(""),
                        rule.path("query").asString(""),
                        rule.path("health").asString(""),
                        rule.path("lastError").asString("")))
                .toList();
    }

    /** The pending and firing alerts. */
    public List<Alert> alerts() {
        return get("alerts", Map.of())
                .path("alerts")
                .valueStream()
                .map(Prometheus::alert)
                .toList();
    }

    private static Alert alert(JsonNode alert) {
        var labels = texts(alert.path("labels"));
        var name = labels.remove("alertname");
        return new Alert(
                name == null ? "" : name,
                labels,
                alert.path("state").asString("").equals("firing"),
                Instant.parse(alert.path("activeAt").asString("")));
    }

    /** The firing alerts. */
    public List<Alert> firing() {
        return alerts().stream().filter(Alert::firing).toList();
    }

    /** The addresses of the active Alertmanagers. */
    public List<String> alertmanagers() {
        return get("alertmanagers", Map.of())
                .path("activeAlertmanagers")
                .valueStream()
                .map(one -> one.path("url").asString(""))
                .toList();
    }

    /** The given metrics that no target currently exports. */
    public List<String> missing(Collection<String> metrics) {
        if (metrics.isEmpty()) {
            return List.of();
        }
        // Metric names contain no regular expression metacharacters.
        var selector = "{__name__=~\"" + String.join("|", metrics) + "\"}";
        var there = get("query", Map.of("query", "count by (__name__) (" + selector + ")"))
                .path("result")
                .valueStream()
                .map(series -> series.path("metric").path("__name__").asString(""))
                .collect(Collectors.toSet());
        return metrics.stream().filter(name -> !there.contains(name)).sorted().toList();
    }

    /**
     * The series that a PromQL expression currently returns, with their values.
     *
     * @throws Problem if the result is not an instant vector
     */
    public List<String> matching(String expression) {
        var data = get("query", Map.of("query", expression));
        var type = api.require(data.has("resultType"), data).path("resultType").asString("");
        if (!type.equals("vector")) {
            throw new Problem(
                    "'" + expression + "' is a " + type + ", which always returns a value",
                    "Use a comparison such as up == 0, which returns series only while the condition is true.");
        }
        return data.path("result")
                .valueStream()
                .map(series -> texts(series.path("metric")) + " "
                        + series.path("value").path(1).asString(""))
                .toList();
    }

    /** One line for each alert series in the given period, with the first and last time it was pending or firing. */
    public List<String> history(Duration back) {
        var series = get("query", Map.of("query", "ALERTS[" + back.toSeconds() + "s]"))
                .path("result");
        var lines = new TreeSet<String>();
        for (var one : series) {
            var labels = texts(one.path("metric"));
            labels.remove("__name__");
            var name = labels.remove("alertname");
            var state = labels.remove("alertstate");
            var values = one.path("values");
            lines.add(time(values.path(0)) + " … " + time(values.path(values.size() - 1)) + " " + name + " " + state
                    + " " + labels);
        }
        return List.copyOf(lines);
    }

    private static Instant time(JsonNode sample) {
        return Instant.ofEpochMilli(Math.round(sample.path(0).asDouble(0) * 1000));
    }

    /** A failed query has a status other than 200. */
    private JsonNode get(String what, Map<String, String> parameters) {
        return api.get("api/v1/" + what, parameters).path("data");
    }

    /** The labels of a series or an alert, sorted by name and modifiable. */
    static Map<String, String> texts(JsonNode object) {
        var texts = new TreeMap<String, String>();
        object.forEachEntry((name, value) -> texts.put(name, value.asString("")));
        return texts;
    }

    @Override
    public String toString() {
        return api.toString();
    }
}
