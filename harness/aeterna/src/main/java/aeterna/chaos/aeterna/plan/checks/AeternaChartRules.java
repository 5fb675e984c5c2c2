package aeterna.chaos.aeterna.plan.checks;

import aeterna.chaos.audit.Findings;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.Rule;
import aeterna.chaos.audit.Severity;
import aeterna.chaos.manifest.PodController;
import aeterna.chaos.yaml.Yaml;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The rules for the pods and values of Aeterna's chart. */
public final class AeternaChartRules {
    private AeternaChartRules() {}

    /** A readiness probe of Aeterna, Qdrant or OPAL on an endpoint that always succeeds. */
    public static final Rule STATIC_READINESS = new Rule(
            "static-readiness",
            Severity.INFO,
            "A pod that has lost its database or its peers still gets requests, and returns errors.",
            "If other pods could serve instead, probe the endpoint that checks dependencies. Use a short timeout, because it can hang.",
            "https://github.com/kikokikok/aeterna/blob/main/cli/src/server/health.rs",
            "PostgresPrimaryLossScenario",
            Rule.forEach(Manifests::podControllers, AeternaChartRules::staticReadiness));

    /** By a part of the image's name. */
    private static final Map<String, Set<String>> STATIC = Map.of(
            "/aeterna:", Set.of("/health", "/live"),
            "qdrant/qdrant:", Set.of("/", "/healthz", "/livez"),
            "/opal-server:", Set.of("/"));

    private static void staticReadiness(PodController pods, Manifests manifests, Findings findings) {
        for (var container : pods.containers()) {
            container
                    .at("readinessProbe", "httpGet", "path")
                    .filter(path -> isStatic(container, path.textAt().orElse("")))
                    .ifPresent(path -> findings.at(
                            path, pods.id(), path.text() + " succeeds regardless of the pod's dependencies"));
        }
    }

    private static boolean isStatic(Yaml container, String path) {
        var image = container.textAt("image").orElse("");
        return STATIC.entrySet().stream()
                .anyMatch(program ->
                        image.contains(program.getKey()) && program.getValue().contains(path));
    }

    /** Aeterna pods that do not wait for their database at startup. */
    public static final Rule STARTUP_WITHOUT_DATABASE_WAIT = new Rule(
            "ends-without-database",
            Severity.INFO,
            "A pod that starts during a database failover exits. Kubernetes then delays its restart by up to 5 minutes,"
                    + " long after the database is back.",
            "Add an init container that waits until the database responds.",
            "https://github.com/kikokikok/aeterna/blob/main/cli/src/server/bootstrap.rs",
            "PostgresPrimaryLossScenario",
            Rule.forEach(Manifests::podControllers, AeternaChartRules::startupWithoutDatabaseWait));

    private static void startupWithoutDatabaseWait(PodController pods, Manifests manifests, Findings findings) {
        pods.containers().stream()
                .filter(container -> pods.kind().equals("Deployment")
                        && pods.pod().listAt("initContainers").isEmpty()
                        && container.textAt("image").orElse("").contains("/aeterna:"))
                .findFirst()
                .ifPresent(container -> findings.at(
                        container, pods.id(), "the container exits if PostgreSQL does not respond at startup"));
    }

    /** Helm values under a key that Aeterna's chart does not read. */
    public static final Rule UNUSED_HELM_VALUE = new Rule(
            "key-not-read",
            Severity.ERROR,
            "These values have no effect, and neither Helm nor the chart reports it.",
            "Move the values to the key that the chart reads. Databases and caches have their own charts or operators.",
            "https://github.com/kikokikok/aeterna/blob/main/charts/aeterna/values.yaml",
            AeternaChartRules::unusedHelmValue);

    /** Keys from Aeterna's HA requirements that its chart does not read. */
    private static final List<List<String>> UNREAD = List.of(
            List.of("alertmanager"),
            List.of("autoscaling"),
            List.of("dragonfly"),
            List.of("opal", "opalServer"),
            List.of("opal", "pdb"),
            List.of("postgresql", "cloudnativepg"),
            List.of("qdrant"),
            List.of("resources"));

    private static void unusedHelmValue(Manifests manifests, Findings findings) {
        var values = new ArrayList<>(manifests.chartValues("aeterna"));
        if (manifests.settings().stream().anyMatch(document -> document.has("aeterna"))) {
            var given = values.stream().map(Yaml::file).toList();
            manifests.settings().stream()
                    .filter(document -> !given.contains(document.file()))
                    .forEach(values::add);
        }
        for (var document : values) {
            UNREAD.forEach(path -> document.at(path.toArray(String[]::new))
                    .ifPresent(section ->
                            findings.at(section, String.join(".", path), "Aeterna's chart has no such key")));
        }
    }
}
