package aeterna.chaos.audit.cause;

import aeterna.chaos.model.PodOwners;
import aeterna.chaos.yaml.YamlText;
import java.math.BigDecimal;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The causes of pods that the API server refused to create. */
record Admission(Facts facts, PodSet workload) {
    private static final Pattern QUOTA = Pattern.compile("exceeded quota: ([\\w.-]+), requested: (\\S+), used");

    Optional<FoundCause> cause() {
        return facts.events(workload.namespace(), "FailedCreate")
                .filter(event -> PodOwners.controller(event.subject()).equals(workload.name()))
                .reduce((earlier, later) -> later)
                .map(event -> {
                    var refused = "The API server refuses new pods of " + workload.title();
                    var quota = QUOTA.matcher(event.message());

                    if (quota.find()) {
                        return overQuota(refused, quota.group(1), quota.group(2));
                    }
                    return FoundCause.of(
                            event.message().contains("failed calling webhook") ? "webhook-unavailable" : "not-created",
                            workload,
                            refused + ": " + FoundCause.quoted(event.message()));
                });
    }

    /** @param requested such as {@code pods=1,requests.cpu=50m} */
    private FoundCause overQuota(String refused, String name, String requested) {
        var quota = facts.manifests.named("ResourceQuota", name, workload.namespace());
        var resources = Stream.of(requested.split(",", -1))
                .map(one -> one.replaceFirst("=.*", ""))
                .toList();
        var raised = resources.stream()
                .flatMap(resource -> quota.flatMap(found -> found.textAt("spec", "hard", resource)).stream()
                        .map(Pattern.compile("(\\d+(?:\\.\\d+)?)([a-zA-Z]*)")::matcher)
                        .filter(Matcher::matches)
                        .map(amount -> YamlText.of(resource) + ": \""
                                + new BigDecimal(amount.group(1)).multiply(BigDecimal.valueOf(2)) + amount.group(2)
                                + "\""))
                .collect(Collectors.joining(", ", "hard: {", "}"));
        return FoundCause.of(
                        "quota-exceeded",
                        workload,
                        quota.map(found -> found.atOrSelf("spec", "hard", resources.get(0))),
                        refused + ", because ResourceQuota " + name + " has no room for them ("
                                + String.join(", ", resources) + ").")
                .fixedBy(quota.map(found -> new Fixes(facts).ofObject(found, raised, "spec: {" + raised + "}")));
    }
}
