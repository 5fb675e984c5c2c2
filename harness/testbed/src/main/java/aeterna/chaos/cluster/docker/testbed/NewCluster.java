package aeterna.chaos.cluster.docker.testbed;

import aeterna.chaos.cluster.EffectiveNodeTimers;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.TestbedRequest;
import aeterna.chaos.cluster.state.NodeStatus;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.model.Node;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Progress;
import aeterna.chaos.time.Timekeeper;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Takes a new testbed from a serving API to a cluster that has its add-ons and has passed the self-test. */
record NewCluster(Testbed testbed, Blueprint.Materials materials, Progress progress, Timekeeper time) {
    private static final Duration USUAL_SELF_TEST = Duration.ofSeconds(15);
    private static final Duration USUAL_NODES = Duration.ofSeconds(10);
    private static final Duration USUAL_ADD_ONS = Duration.ofSeconds(20);

    /** Usually under a minute, but about four on a host with one slow CPU. */
    private static final Duration NODES = Duration.ofMinutes(6);

    private static final Duration ADD_ONS = Duration.ofMinutes(6);

    /** @param newImage whether the node image has yet to pass a self-test on this machine */
    void prepare(TestbedRequest request, boolean newImage) {
        // The nodes cannot pull an image from outside before this.
        testbed.allowEgress(List.of());
        materials.addOns().forEach(testbed.cluster()::apply);
        new EffectiveNodeTimers(testbed.cluster()).note(request.timers());
        awaitNodes();
        awaitAddOns();
        selfTest(newImage);
        // The node that was powered off may have run an add-on.
        awaitAddOns();
    }

    private void awaitNodes() {
        int all = testbed.topology().nodes().size();
        var step = progress.begin("testbed " + testbed.name() + ": nodes Ready", USUAL_NODES);

        var nodes = time.eventually(NODES, () -> {
            var now = testbed.cluster().nodes();
            var ready = now.stream().filter(NodeStatus::ready).count();
            step.at(ready, all, "");
            return ready == all;
        });
        if (!nodes) {
            step.failed("not all Ready within " + NODES.toSeconds() + " s");
            throw notReady();
        }
        step.close();
    }

    private Problem notReady() {
        var ready = testbed.cluster().nodes().stream()
                .filter(NodeStatus::ready)
                .map(NodeStatus::name)
                .toList();
        var missing = testbed.topology().nodes().stream()
                .map(Node::name)
                .filter(node -> !ready.contains(node))
                .toList();
        return new Problem(
                "nodes not Ready within " + NODES.toSeconds() + " s: " + String.join(", ", missing),
                "If memory or CPU is low, stop other programs. Then run `./chaos up` again.");
    }

    private void awaitAddOns() {
        var step = progress.begin("testbed " + testbed.name() + ": add-ons", USUAL_ADD_ONS);
        var running = time.eventually(ADD_ONS, () -> {
            var pods = testbed.cluster().pods();
            step.at(pods.stream().filter(PodStatus::ready).count(), pods.size(), "");
            return !pods.isEmpty()
                    && pods.stream().allMatch(PodStatus::ready)
                    && testbed.cluster().unavailableApis().isEmpty();
        });
        if (!running) {
            var waiting = new ArrayList<>(testbed.cluster().pods().stream()
                    .filter(pod -> !pod.ready())
                    .map(pod -> pod.name() + " ("
                            + (pod.notReadyReason().isEmpty() ? pod.phase() : pod.notReadyReason())
                            + (pod.node().isEmpty() ? "" : " on " + pod.node()) + ")")
                    .toList());
            waiting.addAll(testbed.cluster().unavailableApis());
            step.failed("not Ready within " + ADD_ONS.toSeconds() + " s");
            throw new Problem(
                    "add-ons not Ready within " + ADD_ONS.toSeconds() + " s: " + String.join(", ", waiting),
                    "The usual cause is an image that cannot be pulled. Run `./chaos images` to build missing images.");
        }
        step.close();
    }

    private void selfTest(boolean newImage) {
        var busybox = materials.inCluster().stream()
                .filter(image -> image.name().equals("busybox"))
                .findFirst()
                .orElseThrow();
        var step = progress.begin("testbed " + testbed.name() + ": self-test", USUAL_SELF_TEST);
        try {
            TestbedSelfTest.of(testbed, busybox, time).ifPresent(test -> test.run(materials.withVolumes(), newImage));
            step.close();
        } catch (Problem failed) {
            step.failed("see below");
            throw failed;
        }
    }
}
