package aeterna.chaos.manifest;

import aeterna.chaos.yaml.Yaml;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The path from Services to the containers that serve their requests. */
public final class Backends {
    /** Ports for monitoring, which retries by itself, and for profiling. */
    private static final Pattern METRICS_PORT =
            Pattern.compile("(?i)metrics|prometheus|exporter|telemetry|profiling|pprof");

    private static final Pattern METRICS_SERVICE = Pattern.compile("(-metrics|-exporter)$");

    private Backends() {}

    /** The Services that balance clients over these pods. */
    public static List<Yaml> services(ManifestModel manifests, PodController pods) {

        return manifests.selecting("Service", pods).stream()
                .filter(service -> servesClients(service)
                        && clientPorts(service).anyMatch(port -> isEndpoint(manifests, pods, port)))
                .toList();
    }

    /** Whether selected pods get the requests for a port of a Service. They do not if they lack its named target port. */
    public static boolean isEndpoint(ManifestModel manifests, PodController pods, Yaml servicePort) {
        var target = target(servicePort);
        return target.matches("\\d*")
                // An operator adds ports that the manifests do not show.
                || !manifests.isDeclared(pods.object())
                || ports(pods).stream().anyMatch(port -> port.is(target, "name"));
    }

    /** False for a Service that is only for monitoring, for peer discovery, or for one pod, where no other pod could take over. */
    public static boolean servesClients(Yaml service) {
        return hasPods(service)
                && clientPorts(service).findAny().isPresent()
                && !isForOnePod(service)
                && !(isHeadless(service) && service.isTrue("spec", "publishNotReadyAddresses"));
    }

    public static boolean isForOnePod(Yaml service) {
        return PodTemplates.IDENTITY_LABELS.stream().anyMatch(label -> service.has("spec", "selector", label));
    }

    /** The ports of a Service, without those for monitoring. */
    public static Stream<Yaml> clientPorts(Yaml service) {
        return METRICS_SERVICE.matcher(KubeObjects.displayName(service)).find()
                ? Stream.empty()
                : service.listAt("spec", "ports").stream()
                        .filter(port -> !METRICS_PORT
                                .matcher(port.textAt("name").orElse("") + " " + target(port))
                                .find());
    }

    /** Whether a Service gets its endpoints from a pod selector. */
    public static boolean hasPods(Yaml service) {
        return !service.textsAt("spec", "selector").isEmpty() && !service.is("ExternalName", "spec", "type");
    }

    /** Whether clients get the pods' own addresses. */
    public static boolean isHeadless(Yaml service) {
        return service.is("None", "spec", "clusterIP");
    }

    /** The number or name of the container port that a Service port targets. */
    public static String target(Yaml port) {
        return port.textAt("targetPort").or(() -> port.textAt("port")).orElse("");
    }

    /** The containers whose ports the Services target; the first container if none declares such a port. */
    public static List<Yaml> containers(List<Yaml> services, PodController pods) {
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
    public static boolean isOneOf(Yaml containerPort, Set<String> ports) {
        return aliases(containerPort).anyMatch(ports::contains);
    }

    /** The number and the name of a container port. */
    public static Stream<String> aliases(Yaml containerPort) {
        return Stream.of("containerPort", "name").flatMap(key -> containerPort.textAt(key).stream());
    }

    /** A container's name. */
    public static String name(Yaml container) {
        return container.textAt("name").orElse("(without a name)");
    }

    /** All ports that the pods declare, including those of sidecars. */
    public static List<Yaml> ports(PodController pods) {
        return PodTemplates.allContainers(pods.pod())
                .flatMap(container -> container.listAt("ports").stream())
                .toList();
    }

    /** Whether the pods take a port of their node, so that no two fit on one node. */
    public static boolean takeHostPort(PodController pods) {
        return pods.pod().isTrue("hostNetwork")
                || ports(pods).stream()
                        .anyMatch(port -> port.numberAt("hostPort").orElse(0) > 0);
    }

    /** Whether a port number occurs in the pod spec or its configuration. A process can listen on a port that it does not declare. */
    public static boolean mention(PodController pods, String port) {
        var number = Pattern.compile("(?<![\\w.])" + Pattern.quote(port) + "(?!\\w)");
        return port.matches("\\d+")
                && (number.matcher(pods.pod().scalarText()).find()
                        || pods.config().contains(number));
    }

    /** The number and the name of a container port, given either. */
    public static Set<String> portAliases(String port, List<Yaml> containers) {
        var target = Set.of(port);
        var declared = containers.stream()
                .flatMap(container -> container.listAt("ports").stream())
                .filter(one -> isOneOf(one, target));
        return Stream.concat(target.stream(), declared.flatMap(Backends::aliases))
                .collect(Collectors.toSet());
    }
}
