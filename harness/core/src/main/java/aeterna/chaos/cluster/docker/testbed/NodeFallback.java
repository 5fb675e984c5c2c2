package aeterna.chaos.cluster.docker.testbed;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Progress;
import aeterna.chaos.model.testbed.Image;
import java.util.concurrent.atomic.AtomicBoolean;

/** Creates a testbed again with this project's node image if upstream's fails, unless the user asked for upstream's. */
record NodeFallback(Blueprint blueprint, Progress progress) {
    /** One creation, which leaves nothing behind if it fails. */
    interface NodeCreation {
        /** Runs {@code startingNodes} before the first node starts. */
        Testbed make(Blueprint.Materials materials, Runnable startingNodes);
    }

    Testbed make(NodeCreation attempt) {
        var materials = blueprint.materials().get();
        var started = new AtomicBoolean();
        try {
            return attempt.make(materials, () -> started.set(true));
        } catch (Problem failed) {
            var node = materials.node();
            var ours = blueprint
                    .withOurNode()
                    .filter(any -> node.flavour() == Image.Flavour.REAL && started.get() && nodesMayHaveCaused(failed))
                    .orElseThrow(() -> failed);
            progress.report(node.reference() + " does not work on this machine: " + failed.getMessage());
            progress.report("using this project's node image instead; --image-source local-node selects it at once");
            return attempt.make(ours.get(), () -> {});
        }
    }

    /** False if the reason is known to lie elsewhere. */
    static boolean nodesMayHaveCaused(Problem failed) {
        return !Thread.currentThread().isInterrupted() && !FreePorts.wasTaken(failed.getMessage());
    }
}
