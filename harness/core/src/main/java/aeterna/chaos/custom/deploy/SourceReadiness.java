package aeterna.chaos.custom.deploy;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.ObjectId;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.OperatorKind;
import aeterna.chaos.yaml.Yaml;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Tells whether the objects of a source are ready. Each method returns what is still pending, or empty. */
record SourceReadiness(Cluster cluster, RenderedSource source) {
    private static final String READY = "Ready";

    Optional<String> definitions() {
        return first(
                source.definitions(),
                object -> KubeObjects.kind(object).equals("Namespace")
                        ? Optional.empty()
                        : live(object, found -> condition(found, "Established", true)));
    }

    /** Workloads, webhooks, API services and custom resources. */
    Optional<String> resources() {
        return first(source.resources(), this::pending);
    }

    /** What the next source waits for. */
    Optional<String> beforeNext() {
        return source.blocksNext() ? resources() : Optional.empty();
    }

    private static Optional<String> first(List<Yaml> objects, Function<Yaml, Optional<String>> pending) {
        return objects.stream()
                .map(object -> pending.apply(object).map(why -> KubeObjects.id(object) + ": " + why))
                .flatMap(Optional::stream)
                .findFirst();
    }

    private Optional<String> pending(Yaml object) {
        var named = source.step().waitFor().get(KubeObjects.id(object));
        var id = source.id(object);
        if (named != null && named.is("Running") && id.kind().matches("Deployment|StatefulSet")) {
            return rollout(id, leastReady(object));
        }
        if (named != null) {
            return named.text().equals("none")
                    ? Optional.empty()
                    : live(object, found -> condition(found, named.text(), true));
        }
        if (id.isCustom()) {
            var required = OperatorKind.of(object).has(OperatorKind.KindTrait.REPORTS_READY);
            return live(object, found -> condition(found, READY, required));
        }
        return switch (id.kind()) {
            case "Deployment", "StatefulSet" -> rollout(id, leastReady(object));
            case "DaemonSet" -> live(object, SourceReadiness::daemonSet);
            case "Pod" ->
                live(
                        object,
                        pod -> pod.is("Succeeded", "status", "phase") ? Optional.empty() : condition(pod, READY, true));
            case "APIService" -> live(object, found -> condition(found, "Available", true));
            default -> RenderedSource.WEBHOOKS.contains(id.kind()) ? live(object, this::webhooks) : Optional.empty();
        };
    }

    /** How many pods of a workload must be Ready while the others run; empty if all must be. */
    Optional<Integer> leastReady(Yaml workload) {
        var named = source.step().waitFor().get(KubeObjects.id(workload));
        if (named != null && (named.is("Running") || named.is("none"))) {
            return Optional.of(0);
        }
        var id = source.id(workload);
        return id.namespace().equals(source.namespace())
                ? Optional.ofNullable(source.changes().leastReady().get(id.name()))
                : Optional.empty();
    }

    private Optional<String> live(Yaml object, Function<Yaml, Optional<String>> pending) {
        return source.id(object).read(cluster).map(pending).orElse(Optional.of("not found"));
    }

    private Optional<String> rollout(ObjectId id, Optional<Integer> leastReady) {
        var rollout = cluster.rollouts(id.namespace()).stream()
                .filter(one -> one.kind().equals(id.kind()) && one.name().equals(id.name()))
                .findFirst();
        return rollout.filter(one -> leastReady
                                .map(least -> one.runsWith(least, cluster.pods(id.namespace(), one.labels())))
                                .orElse(one.complete()))
                        .isPresent()
                ? Optional.empty()
                : Optional.of(
                        rollout.map(one -> one.toString().substring(id.name().length() + ": ".length()))
                                .orElse("not found"));
    }

    private static Optional<String> daemonSet(Yaml set) {
        int wanted = set.numberAt("status", "desiredNumberScheduled").orElse(0);
        int ready = Math.min(
                set.numberAt("status", "numberReady").orElse(0),
                set.numberAt("status", "updatedNumberScheduled").orElse(0));
        if (!set.numberAt("status", "observedGeneration").equals(set.numberAt("metadata", "generation"))) {
            return Optional.of("latest spec not yet observed");
        }
        return ready < wanted ? Optional.of(ready + " of " + wanted + " ready") : Optional.empty();
    }

    /** With {@code failurePolicy: Ignore}, the API server would silently skip a webhook that is not ready. */
    private Optional<String> webhooks(Yaml configuration) {
        for (var webhook : configuration.listAt("webhooks")) {
            var service = webhook.at("clientConfig", "service");
            if (service.isPresent()
                    && webhook.textAt("clientConfig", "caBundle").orElse("").isEmpty()) {
                return Optional.of("the webhook " + webhook.textAt("name").orElse("") + " has no caBundle");
            }
        }
        return configuration.listAt("webhooks").stream()
                .flatMap(webhook -> webhook.at("clientConfig", "service").stream())
                .map(service -> new ObjectId(
                        "v1",
                        "Endpoints",
                        service.textAt("namespace").orElse(source.namespace()),
                        service.textAt("name").orElse("")))
                .distinct()
                .filter(endpoints -> endpoints.read(cluster).stream()
                        .flatMap(found -> found.listAt("subsets").stream())
                        .allMatch(subset -> subset.listAt("addresses").isEmpty()))
                .findFirst()
                .map(endpoints -> "its Service " + endpoints.name() + " has no ready endpoint");
    }

    /** @param required whether an object without that condition is pending */
    private static Optional<String> condition(Yaml object, String type, boolean required) {
        var found = object.listAt("status", "conditions").stream()
                .filter(condition -> condition.textAt("type").orElse("").equalsIgnoreCase(type))
                .findFirst();
        if (found.isEmpty()) {
            return Optional.of("no " + type + " condition").filter(absent -> required);
        }
        var condition = found.orElseThrow();
        if (!condition.is("True", "status")) {
            return Optional.of("not " + type
                    + condition
                            .textAt("message")
                            .or(() -> condition.textAt("reason"))
                            .map(why -> " (" + why + ")")
                            .orElse(""));
        }
        int generation = object.numberAt("metadata", "generation").orElse(0);
        return condition
                .numberAt("observedGeneration")
                .filter(observed -> required && observed < generation)
                .map(observed -> "latest spec not yet observed");
    }
}
