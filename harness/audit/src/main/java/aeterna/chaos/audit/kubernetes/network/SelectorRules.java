package aeterna.chaos.audit.kubernetes.network;

import aeterna.chaos.audit.Findings;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.Rule;
import aeterna.chaos.audit.Severity;
import aeterna.chaos.audit.kubernetes.pods.ReleaseVersions;
import aeterna.chaos.manifest.Backends;
import aeterna.chaos.manifest.ContainerProbe;
import aeterna.chaos.manifest.HelmHooks;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.PodController;
import aeterna.chaos.manifest.Selector;
import aeterna.chaos.model.WorkloadKinds;
import aeterna.chaos.yaml.Yaml;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The rules for selectors that match no pods or the wrong ones. */
public final class SelectorRules {
    private SelectorRules() {}

    /** A Service, PodDisruptionBudget, NetworkPolicy or pod affinity whose selector matches no pod. */
    public static final Rule SELECTS_NOTHING = new Rule(
            "selects-nothing",
            Severity.ERROR,
            "A Service without pods refuses every connection. A PDB, policy or affinity without pods has no effect.",
            "Use the labels of the pod template.",
            "https://kubernetes.io/docs/concepts/overview/working-with-objects/labels/#label-selectors",
            SelectorRules::selectsNothing);

    private static void selectsNothing(Manifests manifests, Findings findings) {
        // An operator usually labels its pods with the name of its resource.
        var resources = manifests.objects().stream()
                .filter(object -> !KubeObjects.isKubernetes(object))
                .map(KubeObjects::displayName)
                .filter(name ->
                        manifests.podControllersNamed(name, "").findAny().isEmpty())
                .collect(Collectors.toSet());
        for (var pods : manifests.podControllers()) {
            reportUnmatched(
                    manifests,
                    findings.of(pods).atMost(Severity.WARNING, true),
                    pods.object(),
                    pods.affinitySelectors().stream(),
                    resources);
        }
        // The peers of a NetworkPolicy are not checked: clients are usually deployed from other files.
        Stream.of("PodDisruptionBudget", "NetworkPolicy", "Service")
                .flatMap(kind -> manifests.ofKind(kind).stream())
                .filter(object -> !object.is("ExternalName", "spec", "type"))
                .forEach(object -> reportUnmatched(
                        manifests,
                        findings.atMost(Severity.WARNING, !isNeededByClients(object)),
                        object,
                        Selector.in(object).stream(),
                        resources));
    }

    private static boolean isNeededByClients(Yaml object) {
        return KubeObjects.kind(object).equals("Service")
                && Backends.servesClients(object)
                && !Backends.isHeadless(object);
    }

    private static void reportUnmatched(
            Manifests manifests, Findings findings, Yaml object, Stream<Selector> selectors, Set<String> resources) {
        selectors
                .filter(selector -> !mayMatch(selector, object, manifests)
                        // Without any workload in the namespace, the workloads are in other files.
                        && manifests
                                .podControllersInNamespaceOf(object)
                                .findAny()
                                .isPresent()
                        && selector.values().values().stream()
                                .flatMap(List::stream)
                                .noneMatch(resources::contains))
                .findFirst()
                .ifPresent(selector -> findings.unless(doubt(object, manifests))
                        .at(object, KubeObjects.id(object), "no pod matches " + selector));
    }

    private static boolean mayMatch(Selector selector, Yaml object, Manifests manifests) {
        return manifests.selectedAnywhere(selector).findAny().isPresent()
                || !manifests.selectedWithRoles(object, selector).isEmpty();
    }

    private static Optional<String> doubt(Yaml object, Manifests manifests) {
        return KubeObjects.namespace(object).equals("kube-system") && !Manifests.isLive(object)
                ? Optional.of("the cluster runs its own pods in kube-system")
                : manifests.unknownController(object);
    }

    /** A Service that also selects the pods of a Job. */
    public static final Rule SERVICE_SELECTS_JOBS = new Rule(
            "service-takes-jobs",
            Severity.ERROR,
            "While the Job runs, for example a migration during a release, a share of all requests is refused.",
            "Give the Job's pods their own labels, or add a label to the Service's selector that they do not have.",
            "https://kubernetes.io/docs/concepts/services-networking/service/#defining-a-service",
            "RollingUpdateScenario",
            Rule.forKind("Service", SelectorRules::serviceSelectsJobs));

    private static void serviceSelectsJobs(Yaml service, Manifests manifests, Findings findings) {
        // A pod without the named target port gets no traffic.
        var numbers = service.listAt("spec", "ports").stream()
                .map(Backends::target)
                .filter(target -> target.matches("\\d+"))
                .collect(Collectors.toSet());
        if (!Backends.hasPods(service) || numbers.isEmpty()) {
            return;
        }
        var selected = manifests.selected(service);
        selected.stream()
                .filter(pods -> pods.isJob()
                        && !HelmHooks.isOutsideService(pods.object())
                        && ContainerProbe.all(pods, "readinessProbe").findAny().isEmpty()
                        && Backends.ports(pods).stream().noneMatch(port -> Backends.isOneOf(port, numbers))
                        && selected.stream().anyMatch(PodController::isLongRunning))
                .findFirst()
                .ifPresent(job -> findings.atMost(
                                Severity.WARNING, Backends.isHeadless(service) || !Backends.servesClients(service))
                        .at(
                                service.atOrSelf("spec", "selector"),
                                KubeObjects.id(service),
                                "the selector also matches the pods of " + job.id()));
    }

    /** A workload or a Service that selects its pods by a label that changes with each release. */
    public static final Rule VERSION_IN_SELECTOR = new Rule(
            "version-in-selector",
            Severity.WARNING,
            "The API server rejects a release that changes a workload's selector. A Service with the new version selects no running pod.",
            "Keep the version in the pods' labels, and remove it from the selectors. That needs a new workload, once.",
            "https://helm.sh/docs/chart_best_practices/pods/#podtemplates-should-declare-selectors",
            SelectorRules::versionInSelector);

    private static void versionInSelector(Manifests manifests, Findings findings) {
        for (var pods : manifests.podControllers()) {
            if (WorkloadKinds.ALL.contains(pods.kind()) && manifests.isDeclared(pods.object())) {
                pods.object().at("spec", "selector").ifPresent(selector -> {
                    var labels = new LinkedHashMap<>(selector.textsAt("matchLabels"));
                    selector.listAt("matchExpressions")
                            .forEach(term -> labels.put(
                                    term.textAt("key").orElse(""), String.join(" ", term.textListAt("values"))));
                    var keys = versionKeys(labels, pods);
                    if (!keys.isEmpty()) {
                        findings.of(pods)
                                .at(
                                        selector.atOrSelf("matchLabels", keys.get(0)),
                                        pods.id(),
                                        "the selector has " + String.join(" and ", keys)
                                                + ", which the next release cannot change");
                    }
                });
            }
        }
        manifests.ofKind("Service").forEach(service -> serviceSelectsVersion(service, manifests, findings));
    }

    private static void serviceSelectsVersion(Yaml service, Manifests manifests, Findings findings) {
        var selector = service.atOrSelf("spec", "selector");
        var behind = manifests.behind(service);
        var keys = behind.isEmpty() ? List.<String>of() : versionKeys(selector.textsAt(), behind.get(0));
        var others = new HashMap<>(selector.textsAt());
        others.keySet().removeAll(keys);
        // With the pods of another version beside them, the label is the switch of a blue-green release.
        if (!keys.isEmpty()
                && manifests.selected(service, Selector.ofLabels(others)).stream()
                        .map(pods -> pods.labels().get(keys.get(0)))
                        .allMatch(version -> version == null || selector.is(version, keys.get(0)))) {
            findings.of(behind.get(0))
                    .at(
                            selector.get(keys.get(0)),
                            KubeObjects.id(service),
                            "the selector has " + String.join(" and ", keys)
                                    + ", so the next release drops all running pods at once");
        }
    }

    /** A workload that is named after its version is replaced by the next release, and never changed. */
    private static List<String> versionKeys(Map<String, String> labels, PodController pods) {
        return labels.entrySet().stream()
                .filter(label -> ReleaseVersions.ofLabel(label.getKey(), label.getValue())
                        .anyMatch(version -> !pods.name().replace('-', '.').contains(version)))
                .map(Map.Entry::getKey)
                .toList();
    }
}
