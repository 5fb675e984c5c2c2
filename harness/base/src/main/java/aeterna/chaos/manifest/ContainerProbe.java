package aeterna.chaos.manifest;

import aeterna.chaos.yaml.Yaml;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** One of a container's probes, with Kubernetes' defaults for what is not written. */
public record ContainerProbe(Yaml container, Yaml written) {
    /** The probes of that name that the containers of some pods have. */
    public static Stream<ContainerProbe> all(PodController pods, String name) {
        return pods.containers().stream().flatMap(container -> of(container, name).stream());
    }

    /** The probes that kill a container if it starts too slowly. */
    public static Stream<ContainerProbe> limitingStart(PodController pods) {
        return pods.containers().stream()
                .flatMap(container -> of(container, "startupProbe").or(() -> of(container, "livenessProbe")).stream());
    }

    /** The probe of that name, such as {@code readinessProbe}. */
    public static Optional<ContainerProbe> of(Yaml container, String name) {
        return container.at(name).map(written -> new ContainerProbe(container, written));
    }

    /** A probe of CloudNativePG's or Dragonfly's operator. Both raise the default timeout. */
    public static ContainerProbe ofOperator(Optional<Yaml> overrides) {
        var defaults = Yaml.parse("probe", "timeoutSeconds: 5");
        var written = overrides.filter(Yaml::isMapping).orElse(defaults);
        var complete = written.numberAt("timeoutSeconds").isPresent() ? written : written.patched(defaults);
        return new ContainerProbe(complete, complete);
    }

    /** How long the probes alone can keep a started container from being Ready. */
    public static int secondsToReady(Yaml container) {
        var probes = Stream.concat(of(container, "startupProbe").stream(), of(container, "readinessProbe").stream())
                .toList();
        // Both initial delays count from the container's start.
        var delay = probes.stream().mapToInt(ContainerProbe::initialDelay).max().orElse(0);
        return delay + probes.stream().mapToInt(ContainerProbe::period).sum();
    }

    public int initialDelay() {
        return written.numberAt("initialDelaySeconds").orElse(0);
    }

    public int period() {
        return written.numberAt("periodSeconds").orElse(10);
    }

    public int timeout() {
        return written.numberAt("timeoutSeconds").orElse(1);
    }

    public int failures() {
        return written.numberAt("failureThreshold").orElse(3);
    }

    /** The seconds until the failure threshold is reached. */
    public int secondsToFail() {
        return period() * failures();
    }

    /** The same if every check times out, and the first starts just as the container hangs. */
    public long secondsToNoticeHang() {
        return Math.max(period(), timeout()) * (failures() - 1L) + timeout();
    }

    /** How many seconds it gives a container to start. */
    public int startTime() {
        return initialDelay() + secondsToFail();
    }

    /** The HTTP path; empty for other probes. */
    public String path() {
        return written.textAt("httpGet", "path").orElse("");
    }

    /** The command that is run, as one line; empty for other probes. */
    public String command() {
        return String.join(" ", written.textListAt("exec", "command"));
    }

    /** Whether both probes make the same check. */
    public boolean asksAs(ContainerProbe other) {
        return question().equals(other.question());
    }

    private List<Optional<String>> question() {
        return List.of(
                Optional.of(command()),
                written.textAt("httpGet", "path"),
                written.textAt("httpGet", "port"),
                written.textAt("tcpSocket", "port"),
                written.textAt("grpc", "port"),
                written.textAt("grpc", "service"));
    }
}
