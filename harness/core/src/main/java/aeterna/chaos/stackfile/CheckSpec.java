package aeterna.chaos.stackfile;

import aeterna.chaos.check.Promises;
import aeterna.chaos.client.prometheus.PromqlApi;
import aeterna.chaos.extension.ValueType;
import aeterna.chaos.model.Promise;
import aeterna.chaos.process.ProxyVariables;
import aeterna.chaos.yaml.Yaml;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * An entry of {@code checks} in a stack file. It has either a container or a query.
 *
 * @param every the pause between evaluations during the experiment; empty if it is evaluated only before and after
 */
public record CheckSpec(
        String name,
        Optional<ContainerSpec> container,
        Optional<PromqlSpec> query,
        Optional<Duration> every,
        Duration timeout) {
    static final Set<String> KEYS = ContainerSpec.keysAnd("promql", "url", "atLeast", "atMost", "every", "timeout");

    private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(30);

    /** A query, with either the Service or the URL of its server. A bound that is not stated is infinite. */
    public record PromqlSpec(
            String text, Optional<ServiceRef> service, Optional<String> url, double atLeast, double atMost) {}

    static CheckSpec read(String name, Yaml value, Path directory) {
        var check = Section.of(value, KEYS);
        var queries = check.has("promql");
        if (queries == check.has("image")) {
            throw value.problem(
                    "the check '" + name + "' needs either 'promql' or 'image'",
                    "Specify a query and its limit, or an image and a command.");
        }
        for (var key : queries ? List.of("command", "env", "files", "timeout") : List.of("url", "atLeast", "atMost")) {
            if (check.has(key)) {
                throw value.key(key)
                        .problem(
                                "'" + key + "' does not apply to a check with '" + (queries ? "promql" : "image") + "'",
                                "Remove it.");
            }
        }
        return new CheckSpec(
                name,
                queries ? Optional.empty() : Optional.of(ContainerSpec.read(check, directory)),
                queries ? Optional.of(query(name, value, check)) : Optional.empty(),
                check.find("every").map(CheckSpec::every),
                check.find("timeout").map(StackFile::duration).orElse(DEFAULT_TIMEOUT));
    }

    private static PromqlSpec query(String name, Yaml value, Section check) {
        var text = check.get("promql");
        if (text.text().isBlank()) {
            throw text.problem("the query is empty", "Specify a PromQL expression.");
        }
        if (check.has("service") == check.has("url")) {
            throw value.problem(
                    "the check '" + name + "' needs either 'service' or 'url'",
                    "Specify where Prometheus is, such as service: prometheus:9090.");
        }
        if (!check.has("atLeast") && !check.has("atMost")) {
            throw value.problem("the check '" + name + "' has no limit", "Add 'atMost', 'atLeast' or both.");
        }
        var atLeast = check.find("atLeast").map(CheckSpec::bound).orElse(Double.NEGATIVE_INFINITY);
        var atMost = check.find("atMost").map(CheckSpec::bound).orElse(Double.POSITIVE_INFINITY);
        if (atLeast > atMost) {
            throw check.get("atLeast").problem("'atLeast' is above 'atMost'", "Swap them.");
        }
        return new PromqlSpec(
                text.text(),
                check.find("service").map(ServiceRef::read),
                check.find("url").map(CheckSpec::url),
                atLeast,
                atMost);
    }

    private static String url(Yaml value) {
        ValueType.checkAt(value, () -> PromqlApi.at(value.text(), new ProxyVariables(Map.of())));
        return value.text();
    }

    private static double bound(Yaml value) {
        var text = value.text().strip();
        if (!text.matches("[+-]?(\\d{1,30}(\\.\\d{0,30})?|\\.\\d{1,30})([eE][+-]?\\d{1,2})? ?%?")) {
            throw value.problem(
                    "'" + text + "' is not a number",
                    "Use a number such as 0.25, or a percentage such as 1% for 0.01.");
        }
        return new BigDecimal(text.replace("%", "").strip())
                .movePointLeft(text.endsWith("%") ? 2 : 0)
                .doubleValue();
    }

    private static Duration every(Yaml value) {
        var every = StackFile.duration(value);
        if (every.compareTo(Duration.ofSeconds(1)) < 0) {
            throw value.problem("the interval of " + value.text() + " is too short for a check", "Use 1s or more.");
        }
        return every;
    }

    Promise promise() {
        return every.map(pause -> Promises.checkPassesThroughout(name, pause))
                .orElseGet(() -> Promises.checkPassesAtEnd(name));
    }
}
