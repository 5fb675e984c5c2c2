package aeterna.chaos.audit.kubernetes;

import aeterna.chaos.audit.About;
import aeterna.chaos.audit.Findings;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.PodController;
import aeterna.chaos.audit.Severity;
import aeterna.chaos.yaml.Yaml;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Pods that stop answering before their Service has forgotten them. */
record LeavesAtOnce() implements PodRule {
    private static final About ABOUT = new About(
            "leaves-at-once",
            Severity.WARNING,
            "At every update, drain or scaling down some requests are refused: endpoints forget a leaving pod a moment"
                    + " too late.",
            "Let the container wait before it ends: lifecycle.preStop.sleep.seconds: 5.",
            "https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#pod-termination",
            "RollingUpdateScenario");

    /** How programs call a wait of their own, in variables, arguments and settings. */
    private static final Pattern WAITS = Pattern.compile("(?i)drain|lame.?duck|pre.?stop|shutdown.?(delay|wait|sleep)");

    @Override
    public About about() {
        return ABOUT;
    }

    @Override
    public void look(PodController pods, Manifests manifests, Findings findings) {
        if (pods.replicas() < 2) {
            return;
        }
        var services = Backends.services(manifests, pods).stream()
                .filter(service -> !Backends.isHeadless(service))
                // An old primary that waits after the promotion acknowledges writes which are then lost.
                .filter(service -> !pods.isRoutedByOperator(service))
                .toList();
        Backends.containers(services, pods).stream()
                // Clients of a store keep their connections, which its end cuts in any case.
                .filter(container -> container.at("lifecycle", "preStop").isEmpty()
                        && !StoreImages.areIn(container)
                        && !WAITS.matcher(settings(container, pods, manifests)).find())
                .forEach(container -> findings.at(
                        container,
                        pods.id(),
                        "container " + Backends.name(container) + " ends while " + Manifests.name(services.get(0))
                                + " still sends requests to it",
                        "spec: {template: {spec: {containers: [{name: " + Backends.name(container)
                                + ", lifecycle: {preStop: {sleep: {seconds: 5}}}}]}}}"));
    }

    /** All that the container is told: its arguments and variables, and the ConfigMaps of its pod. */
    private static String settings(Yaml container, PodController pods, Manifests manifests) {
        var maps = pods.pod().listAt("volumes").stream()
                .flatMap(volume -> volume.textAt("configMap", "name").stream())
                .toList();
        return Stream.of(
                        Stream.of("command", "args").flatMap(key -> Written.words(container, key).stream()),
                        container.listAt("env").stream().flatMap(variable -> variable.textAt("name").stream()),
                        manifests.ofKind("ConfigMap").stream()
                                .filter(map -> maps.contains(Manifests.name(map))
                                        && Manifests.shareNamespace(map, pods.object()))
                                .flatMap(map -> map.textsAt("data").values().stream()))
                .flatMap(Function.identity())
                .collect(Collectors.joining("\n"));
    }
}
