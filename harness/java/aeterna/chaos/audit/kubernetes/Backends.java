package aeterna.chaos.audit.kubernetes;

import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.PodController;
import aeterna.chaos.yaml.Yaml;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The path from Services to the containers that serve their requests. */
final class Backends {
    /** Ports for monitoring, which retries by itself, and for profiling. */
    private static final Pattern METRICS_PORT =
            Pattern.compile("(?i)metrics|prometheus|exporter|telemetry|profiling|pprof");

    private static final Pattern METRICS_SERVICE = Pattern.compile("(-metrics|-exporter)$");

    private Backends() {}

    /** The Services that balance clients over these pods. */
    static List<Yaml> services(Manifests manifests, PodController pods) {
        var forClients = manifests.once(
                ForClients.class,
                any -> new ForClients(manifests.ofKind("Service").stream()
                        .filter(Backends::servesClients)
                        .collect(Collectors.toSet())));
        return manifests.selecting("Service", pods).stream()
                .filter(forClients.services()::contains)
                .toList();
    }

    private record ForClients(Set<Yaml> services) {}

    /** False for a Service that is only for monitoring, for peer discovery, or for one pod, where no other pod could take over. */
    static boolean servesClients(Yaml service) {
        return hasPods(service)
                && clientPorts(service).findAny().isPresent()
                && !isForOnePod(service)
                && !(isHeadless(service) && Written.says(service, "true", "spec", "publishNotReadyAddresses"));
    }

    static boolean isForOnePod(Yaml service) {
        return Stream.of("statefulset.kubernetes.io/pod-name", "apps.kubernetes.io/pod-index")
                .anyMatch(label -> service.at("spec", "selector", label).isPresent());
    }

    /** The ports of a Service, without those for monitoring. */
    static Stream<Yaml> clientPorts(Yaml service) {
        return METRICS_SERVICE.matcher(Manifests.name(service)).find()
                ? Stream.empty()
                : service.listAt("spec", "ports").stream()
                        .filter(port -> !METRICS_PORT
                                .matcher(port.textAt("name").orElse("") + " " + target(port))
                                .find());
    }

    /** Whether a Service gets its endpoints from a pod selector. */
    static boolean hasPods(Yaml service) {
        return !service.textsAt("spec", "selector").isEmpty() && !Written.says(service, "ExternalName", "spec", "type");
    }

    /** Whether clients get the pods' own addresses. */
    static boolean isHeadless(Yaml service) {
        return Written.says(service, "None", "spec", "clusterIP");
    }

    /** The number or name of the container port that a Service port targets. */
    static String target(Yaml port) {
        return port.textAt("targetPort").or(() -> port.textAt("port")).orElse("");
    }

    /** The containers whose ports the Services target; the first container if none declares such a port. */
    static List<Yaml> containers(List<Yaml> services, PodController pods) {
        if (services.isEmpty()) {
            return List.of();
        }
        var targets = services.stream()
                .flatMap(Backends::clientPorts)
                .map(Backends::target)
                .collect(Collectors.toSet());
        var listening = pods.containers().stream()
                .filter(container -> container.listAt("ports").stream().anyMatch(port -> isOneOf(port, targets)))
                .toList();
        return listening.isEmpty() ? pods.containers().stream().limit(1).toList() : listening;
    }

    /** Whether the number or the name of a container port is in the set. */
    static boolean isOneOf(Yaml containerPort, Set<String> ports) {
        return Stream.of("containerPort", "name")
                .flatMap(key -> containerPort.textAt(key).stream())
                .anyMatch(ports::contains);
    }

    /** A container's name. */
    static String name(Yaml container) {
        return container.textAt("name").orElse("(without a name)");
    }

    /** All ports that the pods declare, including those of sidecars. */
    static List<Yaml> ports(PodController pods) {
        return Stream.concat(pods.containers().stream(), pods.pod().listAt("initContainers").stream())
                .flatMap(container -> container.listAt("ports").stream())
                .toList();
    }

    /** Whether the pods take a port of their node, so that no two fit on one node. */
    static boolean takeHostPort(PodController pods) {
        return Written.says(pods.pod(), "true", "hostNetwork")
                || ports(pods).stream()
                        .anyMatch(port -> port.numberAt("hostPort").orElse(0) > 0);
    }

    /** Whether a port number occurs in the pod spec or its configuration. A process can listen on a port that it does not declare. */
    static boolean mention(PodController pods, String port) {
        var number = Pattern.compile("(?<![\\w.])" + Pattern.quote(port) + "(?!\\w)");
        return port.matches("\\d+")
                && (number.matcher(pods.pod().words()).find() || pods.config().contains(number));
    }
}
