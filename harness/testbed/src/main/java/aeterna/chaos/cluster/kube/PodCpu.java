package aeterna.chaos.cluster.kube;

import aeterna.chaos.model.AutoscalerReading.CpuUse;
import aeterna.chaos.model.TimerText;
import io.fabric8.kubernetes.api.model.Quantity;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * Counts the CPU use of pods by the rules of the HorizontalPodAutoscaler's controller ({@code replica_calculator.go}).
 *
 * @param pods a PodList
 * @param metrics a PodMetricsList
 */
record PodCpu(JsonNode pods, JsonNode metrics, Instant now) {
    /** The default of the controller manager's {@code --horizontal-pod-autoscaler-cpu-initialization-period}. */
    private static final Duration INITIALIZATION = Duration.ofMinutes(5);

    /** The default of its {@code --horizontal-pod-autoscaler-initial-readiness-delay}. */
    private static final Duration READINESS_DELAY = Duration.ofSeconds(30);

    /** Empty if no pod has metrics that the autoscaler accepts. */
    Optional<CpuUse> use(int target, double tolerance) {
        var counted = pods.path("items")
                .valueStream()
                .filter(pod -> !pod.path("metadata").hasNonNull("deletionTimestamp")
                        && !phase(pod).equals("Failed"))
                .toList();
        var measured = counted.stream()
                .flatMap(pod -> metricOf(pod).filter(metric -> accepts(pod, metric)).stream())
                .toList();
        var requests = counted.stream().flatMap(PodCpu::requests).toList();
        return measured.stream()
                .map(PodCpu::windowStart)
                .min(Comparator.naturalOrder())
                .map(oldest -> new CpuUse(
                        target,
                        tolerance,
                        counted.size(),
                        (int) counted.stream()
                                .filter(pod -> readiness(pod).equals("True"))
                                .count(),
                        measured.size(),
                        millis(measured.stream().flatMap(PodCpu::usage).toList()),
                        requests.stream().anyMatch(JsonNode::isMissingNode) ? 0 : millis(requests),
                        oldest.isAfter(now) ? Duration.ZERO : Duration.between(oldest, now)));
    }

    private Optional<JsonNode> metricOf(JsonNode pod) {
        return metrics.path("items")
                .valueStream()
                .filter(metric -> metric.at("/metadata/name").equals(pod.at("/metadata/name"))
                        && !metric.path("containers").isEmpty()
                        && usage(metric).noneMatch(JsonNode::isMissingNode))
                .findFirst();
    }

    /** The autoscaler distrusts what a pod used while it was starting. */
    private boolean accepts(JsonNode pod, JsonNode metric) {
        var started = instant(pod.at("/status/startTime"));
        var changed = instant(readyCondition(pod).path("lastTransitionTime"));
        if (phase(pod).equals("Pending") || started.isEmpty() || changed.isEmpty()) {
            return false;
        }
        var unready = readiness(pod).equals("False");
        return started.get().plus(INITIALIZATION).isAfter(now)
                ? !unready && !windowStart(metric).isBefore(changed.get())
                : !(unready && started.get().plus(READINESS_DELAY).isAfter(changed.get()));
    }

    private static Instant windowStart(JsonNode metric) {
        var window = metric.path("window").asString("");
        return instant(metric.path("timestamp"))
                .orElseThrow()
                .minus(TimerText.read(window, Duration.ZERO).orElse(Duration.ZERO));
    }

    private static Stream<JsonNode> usage(JsonNode metric) {
        return metric.path("containers").valueStream().map(container -> container.at("/usage/cpu"));
    }

    /** The pod's own request, or else that of each container and sidecar. */
    private static Stream<JsonNode> requests(JsonNode pod) {
        var spec = pod.path("spec");
        var sidecars = spec.path("initContainers")
                .valueStream()
                .filter(container ->
                        container.path("restartPolicy").asString("").equals("Always"));
        var requesters = request(spec).isMissingNode()
                ? Stream.concat(spec.path("containers").valueStream(), sidecars)
                : Stream.of(spec);
        return requesters.map(PodCpu::request);
    }

    private static JsonNode request(JsonNode requester) {
        return requester.at("/resources/requests/cpu");
    }

    private static String phase(JsonNode pod) {
        return pod.at("/status/phase").asString("");
    }

    private static String readiness(JsonNode pod) {
        return readyCondition(pod).path("status").asString("");
    }

    private static JsonNode readyCondition(JsonNode pod) {
        return pod.at("/status/conditions")
                .valueStream()
                .filter(condition -> condition.path("type").asString("").equals("Ready"))
                .findFirst()
                .orElse(MissingNode.getInstance());
    }

    private static Optional<Instant> instant(JsonNode time) {
        return time.isString() ? Optional.of(Instant.parse(time.asString())) : Optional.empty();
    }

    /** Kubernetes rounds each quantity up. */
    private static long millis(List<JsonNode> quantities) {
        return quantities.stream()
                .mapToLong(quantity -> amount(quantity)
                        .movePointRight(3)
                        .setScale(0, RoundingMode.CEILING)
                        .longValue())
                .sum();
    }

    static BigDecimal amount(JsonNode quantity) {
        return new Quantity(quantity.asString()).getNumericalAmount();
    }
}
