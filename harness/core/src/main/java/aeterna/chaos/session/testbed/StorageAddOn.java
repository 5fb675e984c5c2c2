package aeterna.chaos.session.testbed;

import aeterna.chaos.cluster.ManifestTemplates;
import aeterna.chaos.cluster.ObjectId;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.docker.testbed.TestbedSelfTest;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Progress;
import aeterna.chaos.model.testbed.Image;
import aeterna.chaos.plan.AddOn;
import aeterna.chaos.time.Timekeeper;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;

/**
 * Adds the volume provisioner to a testbed that was created without it.
 *
 * @param addOns the manifests of all add-ons
 * @param source builds or pulls the named images
 */
public record StorageAddOn(ManifestTemplates addOns, BiFunction<List<String>, Progress, Map<String, Image>> source) {
    /** The image of the pods that format volumes. */
    static final String HELPER = "base";

    /** The last object of the manifest, so the others exist if it does. */
    private static final ObjectId PROVISIONER =
            new ObjectId("apps/v1", "Deployment", "kube-system", "local-path-provisioner");

    private static final Duration USUAL = Duration.ofSeconds(20);

    /** Starts it and tests a volume, unless the testbed has it already. */
    public void ensureOn(Testbed testbed, Progress progress, Timekeeper time) {
        testbed.requireDisposable();
        var cluster = testbed.cluster();
        if (PROVISIONER.exists(cluster)) {
            return;
        }
        var images = source.apply(List.of(AddOn.STORAGE.recipe(), HELPER, "busybox"), progress);
        testbed.provide(images.values(), progress);
        var step = progress.begin("testbed " + testbed.name() + ": storage", USUAL);
        try {
            addOns.filled(AddOn.STORAGE.manifest()::equals, LocalTestbeds.templateValues(images.values()))
                    .forEach(cluster::apply);
            TestbedSelfTest.of(testbed, images.get("busybox"), time).ifPresent(TestbedSelfTest::runForVolumes);
            step.close();
        } catch (Problem failed) {
            step.failed("see below");
            // Otherwise the next run would skip the test.
            cluster.delete(PROVISIONER.manifest());
            throw failed;
        }
    }
}
