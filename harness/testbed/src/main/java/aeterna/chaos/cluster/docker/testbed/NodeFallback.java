package aeterna.chaos.cluster.docker.testbed;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Progress;
import aeterna.chaos.model.testbed.Image;
import java.util.concurrent.atomic.AtomicBoolean;

/** Creates a testbed again with this project's node image if upstream's fails, unless the user asked for upstream's. */
record NodeFallback(Blueprint blueprint, NodeImageResults results, Progress progress) {
    /** One creation, which leaves nothing behind if it fails. */
    interface NodeCreation {
        /** Runs {@code blameNodes} before it throws a failure that the node image may have caused. */
        Testbed make(Blueprint.Materials materials, Runnable blameNodes);
    }

    /** Whether our node image replaces that one without another attempt. */
    boolean skips(String image) {
        return blueprint.withOurNode().isPresent() && results.failed(image);
    }

    Testbed make(NodeCreation attempt) {
        var materials = blueprint.materials().get();
        var node = materials.node();
        if (skips(node.reference())) {
            progress.report("using this project's node image, because " + node.reference()
                    + " has failed on this machine. To try it again, delete " + results.directory());
            return recorded(attempt, blueprint.withOurNode().orElseThrow().get(), () -> {});
        }
        var blamed = new AtomicBoolean();
        try {
            return recorded(attempt, materials, () -> blamed.set(true));
        } catch (Problem failed) {
            var ours = blueprint
                    .withOurNode()
                    .filter(any -> node.flavour() == Image.Flavour.REAL && blamed.get())
                    .orElseThrow(() -> failed);
            progress.report(node.reference() + " does not work on this machine: " + failed.getMessage());
            progress.report("using this project's node image instead; --image-source local-node selects it at once");
            var testbed = recorded(attempt, ours.get(), () -> {});
            // Only now is it known that the machine itself was not the cause.
            results.recordFailure(node.reference());
            return testbed;
        }
    }

    private Testbed recorded(NodeCreation attempt, Blueprint.Materials materials, Runnable blameNodes) {
        var testbed = attempt.make(materials, blameNodes);
        results.recordPass(materials.node().reference());
        return testbed;
    }
}
