package aeterna.chaos.session.testbed;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.ManifestTemplates;
import aeterna.chaos.cluster.ObjectId;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Progress;
import aeterna.chaos.model.testbed.Image;
import aeterna.chaos.plan.AddOn;
import aeterna.chaos.time.Timekeeper;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * metrics-server. Its image can take minutes to build, so a testbed gets it only when a stack needs it. It then stays.
 *
 * @param addOns the manifests of all add-ons
 * @param source builds or pulls the image
 */
public record MetricsAddOn(ManifestTemplates addOns, Function<Progress, Image> source) {
    static final String NAME = AddOn.METRICS.recipe();

    /** The last object of the manifest, so the others exist if it does. */
    private static final ObjectId API =
            new ObjectId("apiregistration.k8s.io/v1", "APIService", "", "v1beta1.metrics.k8s.io");

    private static final Duration USUAL = Duration.ofSeconds(20);
    private static final Duration LIMIT = Duration.ofMinutes(6);
    private static final Duration INTERVAL = Duration.ofMillis(500);

    public Image ensureImage(Progress progress) {
        return source.apply(progress);
    }

    /** Starts it and waits for its API, unless the testbed has that API already. A stack may have brought its own server. */
    public void ensureOn(Testbed testbed, Progress progress, Timekeeper time) {
        ensureOn(testbed, progress, time, () -> {});
    }

    /** The same, with other work before the wait, because the server idles for most of its start. That work runs in any case. */
    public void ensureOn(Testbed testbed, Progress progress, Timekeeper time, Runnable meanwhile) {
        testbed.requireDisposable();
        var cluster = testbed.cluster();
        if (API.exists(cluster)) {
            meanwhile.run();
            return;
        }
        var image = ensureImage(progress);
        testbed.provide(List.of(image), progress);
        var manifests = addOns.filled(AddOn.METRICS.manifest()::equals, Map.of("image." + NAME, image.reference()));
        manifests.forEach(cluster::apply);
        try {
            meanwhile.run();
            awaitApi(testbed, progress, time);
        } catch (Problem failed) {
            // An unavailable API blocks the deletion of namespaces, and the next run would not wait for it.
            if (!Thread.currentThread().isInterrupted()) {
                manifests.forEach(cluster::delete);
            }
            throw failed;
        }
    }

    private static void awaitApi(Testbed testbed, Progress progress, Timekeeper time) {
        var cluster = testbed.cluster();
        try (var step = progress.begin("testbed " + testbed.name() + ": " + NAME, USUAL)) {
            if (time.eventually(LIMIT, INTERVAL, cluster::unavailableApis, apis -> !apis.contains(API.name()))
                    .isEmpty()) {
                step.failed("see below");
                throw notReady(cluster);
            }
        }
    }

    private static Problem notReady(Cluster cluster) {
        var pods = cluster.pods("kube-system", Map.of("k8s-app", NAME)).stream()
                .map(pod -> "; " + pod.name() + " is "
                        + (pod.notReadyReason().isEmpty() ? pod.phase() : pod.notReadyReason()))
                .collect(Collectors.joining());
        return new Problem(
                NAME + " did not serve the metrics API within " + LIMIT.toMinutes() + " minutes" + pods,
                "If memory or CPU is low, stop other programs. Then run the command again.");
    }
}
