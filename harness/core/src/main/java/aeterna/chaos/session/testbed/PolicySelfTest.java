package aeterna.chaos.session.testbed;

import aeterna.chaos.cluster.ObjectId;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.docker.testbed.TestbedSelfTest;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Progress;
import aeterna.chaos.model.testbed.Image;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.yaml.Yaml;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;

/**
 * Proves that a testbed enforces NetworkPolicies. Without ipset in the kernel, k3s only logs a warning and ignores them, which matters only
 * to a stack that has one.
 *
 * @param source builds or pulls the named images
 */
public record PolicySelfTest(BiFunction<List<String>, Progress, Map<String, Image>> source) {
    private static final ObjectId PASSED =
            new ObjectId("v1", "ConfigMap", "kube-system", "aeterna-chaos-policies-enforced");
    private static final Duration USUAL = Duration.ofSeconds(10);

    /** Runs once on a testbed, when it first gets objects with a policy. */
    public void requireFor(Collection<Yaml> objects, Testbed testbed, Progress progress, Timekeeper time) {
        if (!testbed.disposable()
                || objects.stream().noneMatch(object -> object.is("NetworkPolicy", "kind"))
                || PASSED.exists(testbed.cluster())) {
            return;
        }
        var busybox = source.apply(List.of("busybox"), progress).get("busybox");
        var step = progress.begin("testbed " + testbed.name() + ": self-test of NetworkPolicies", USUAL);
        try {
            TestbedSelfTest.of(testbed, busybox, time).ifPresent(TestbedSelfTest::runForPolicies);
        } catch (Problem failed) {
            step.failed("see below");
            throw new Problem(
                    "the stack has a NetworkPolicy, and " + failed.getMessage(),
                    "k3s needs ipset in Docker's kernel. Load that module, or use the harness's own node with --image-source local-node.",
                    failed);
        }
        step.close();
        testbed.cluster().apply(PASSED.manifest());
    }
}
