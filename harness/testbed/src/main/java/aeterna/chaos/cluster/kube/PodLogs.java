package aeterna.chaos.cluster.kube;

import aeterna.chaos.cluster.state.Subscription;
import aeterna.chaos.cluster.state.TimedLine;
import aeterna.chaos.format.TextLayout;
import aeterna.chaos.model.Words;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.LogWatch;
import io.fabric8.kubernetes.client.dsl.Loggable;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads and follows container logs. */
record PodLogs(KubernetesClient client) {
    /** The limit for each running container's log in {@link #since}. */
    private static final int BYTES = 1024 * 1024;

    String read(String namespace, String pod, boolean previous, int lines) {
        var found = client.pods().inNamespace(namespace).withName(pod).get();
        if (found == null) {
            return "";
        }
        // Sidecars, and an init container that is running or keeps failing.
        var sidecars = found.getStatus().getInitContainerStatuses().stream()
                .filter(container -> Boolean.TRUE.equals(container.getStarted())
                        || (container.getRestartCount() > 0 && !Boolean.TRUE.equals(container.getReady())));
        return Stream.concat(sidecars, found.getStatus().getContainerStatuses().stream())
                .filter(container -> !previous || container.getRestartCount() > 0)
                .map(container -> log(namespace, pod, container.getName(), previous, lines))
                .collect(Collectors.joining("\n"));
    }

    private String log(String namespace, String pod, String container, boolean previous, int lines) {
        try {
            return fetch(namespace, pod, container, previous, lines);
        } catch (KubernetesClientException refused) {
            return container + " has no log: " + refused.getMessage();
        }
    }

    String ofContainer(String namespace, String pod, String container, boolean previous, int lines) {
        try {
            var log = fetch(namespace, pod, container, previous, lines);
            // The kubelet's answer for a container that it has just removed.
            return log.startsWith("unable to retrieve container logs") ? "" : log;
        } catch (KubernetesClientException refused) {
            return "";
        }
    }

    private String fetch(String namespace, String pod, String container, boolean previous, int lines) {
        var source = client.pods().inNamespace(namespace).withName(pod).inContainer(container);
        return text(previous ? source.terminated().tailingLines(lines) : source.tailingLines(lines));
    }

    private static String text(Loggable log) {
        // By default the client first waits for the pod to be Ready, which a failing pod never is.
        return TextLayout.withoutColours(
                Objects.requireNonNullElse(log.withReadyWaitTimeout(0).getLog(), ""));
    }

    List<TimedLine> since(String namespace, String pod, Instant since) {
        return PodReader.find(client, namespace, pod).stream()
                .flatMap(found -> Stream.concat(
                        found.getStatus().getInitContainerStatuses().stream(),
                        found.getStatus().getContainerStatuses().stream()))
                .flatMap(container -> (container.getRestartCount() > 0 ? Stream.of(true, false) : Stream.of(false))
                        .map(previous -> timed(namespace, pod, container.getName(), previous, since)))
                .flatMap(TimedLine::in)
                // A container that waits for its restart returns its previous log twice.
                .distinct()
                .sorted(Comparator.comparing(TimedLine::at))
                .toList();
    }

    private String timed(String namespace, String pod, String container, boolean previous, Instant since) {
        var source = client.pods()
                .inNamespace(namespace)
                .withName(pod)
                .inContainer(container)
                .usingTimestamps();
        try {
            return text((previous ? source.terminated() : source.limitBytes(BYTES))
                    .sinceTime(since.truncatedTo(ChronoUnit.SECONDS).toString()));
        } catch (KubernetesClientException notStarted) {
            return "";
        }
    }

    Subscription follow(String namespace, String pod, int lines, Consumer<byte[]> sink) {
        var found = client.pods().inNamespace(namespace).withName(pod).get();
        if (found == null) {
            return () -> {};
        }
        var stream = new OutputStream() {
            @Override
            public void write(int one) {
                sink.accept(new byte[] {(byte) one});
            }

            @Override
            public void write(byte[] piece, int from, int length) {
                sink.accept(Arrays.copyOfRange(piece, from, from + length));
            }
        };
        var followed = found.getStatus().getContainerStatuses().stream()
                .map(container -> client.pods()
                        .inNamespace(namespace)
                        .withName(pod)
                        .inContainer(container.getName())
                        .usingTimestamps()
                        .tailingLines(lines)
                        .watchLog(stream))
                .toList();
        followed.forEach(watch -> watch.onClose().thenAccept(broken -> {
            if (broken != null) {
                sink.accept(("\n(the log stream failed here: " + Words.of(broken) + ")\n")
                        .getBytes(StandardCharsets.UTF_8));
            }
        }));
        return () -> followed.forEach(LogWatch::close);
    }
}
