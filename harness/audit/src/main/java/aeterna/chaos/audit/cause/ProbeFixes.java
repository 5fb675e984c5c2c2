package aeterna.chaos.audit.cause;

import aeterna.chaos.model.Explanation;
import aeterna.chaos.yaml.Yaml;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Writes probes for fixes. */
final class ProbeFixes {
    private static final List<String> HANDLERS = List.of("httpGet", "tcpSocket", "grpc", "exec");

    static final String BEYOND_TCP =
            "A TCP probe cannot see a hung process, because the kernel still accepts its connections."
                    + " Use an httpGet, grpc or exec probe that the process itself must answer, and that checks no dependency.";

    private ProbeFixes() {}

    /** A check of the probe's own port that only connects. */
    static Optional<String> connecting(Yaml container, String probe) {
        return container
                .at(probe, "httpGet", "port")
                .or(() -> container.at(probe, "grpc", "port"))
                .or(() -> container.listAt("ports").stream()
                        .flatMap(port -> port.at("containerPort").stream())
                        .findFirst())
                .filter(port -> !container.has(probe, "tcpSocket"))
                .map(port -> "tcpSocket: {port: " + Fixes.flow(port) + "}");
    }

    /** A fix that gives a probe these fields. They start with a handler, which replaces the present one. */
    static Explanation.Fix set(Facts facts, PodSet workload, Yaml container, String probe, String fields) {
        var removed = HANDLERS.stream()
                .filter(key -> !fields.startsWith(key + ":"))
                .map(key -> ", " + key + ": null")
                .collect(Collectors.joining());
        return new Fixes(facts)
                .ofContainer(workload, container, probe + ": {" + fields + "}", probe + ": {" + fields + removed + "}");
    }

    /** What a probe checks, for a sentence, such as {@code GET /status}. */
    static String words(Yaml container, String probe) {
        return container
                .at(probe, "httpGet")
                .map(get -> "GET " + get.textAt("path").orElse("/"))
                .orElse(
                        container.has(probe, "tcpSocket")
                                ? "a TCP connection"
                                : container.has(probe, "grpc") ? "gRPC" : "a command");
    }

    static Optional<Yaml> place(Optional<Yaml> container, String probe) {
        return container.map(found -> found.key(probe));
    }
}
