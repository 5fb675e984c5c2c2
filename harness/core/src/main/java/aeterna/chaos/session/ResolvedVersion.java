package aeterna.chaos.session;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.model.Explanation.ObjectPatch;
import aeterna.chaos.model.Progress;
import aeterna.chaos.model.testbed.Image;
import aeterna.chaos.plan.ImageOrigins;
import aeterna.chaos.plan.StackContents;
import aeterna.chaos.plan.StackPlan;
import aeterna.chaos.session.parts.VersionRemoval;
import aeterna.chaos.stack.ComponentStack;
import aeterna.chaos.time.Timekeeper;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** One version of a stack, with the images that it had when the run began. */
public record ResolvedVersion(StackRequest request, StackPlan plan, Map<String, Image> images) {
    StackContents contents() {
        return plan.contents(request.profile(), images);
    }

    /** The stack on a testbed, not deployed yet. */
    ComponentStack on(Testbed testbed, Timekeeper time) {
        return plan.on(testbed, request.profile(), images, time);
    }

    Map<String, String> builds() {
        return images.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, image -> image.getValue().id()));
    }

    /** Whether both have the same manifests, hooks and commands. */
    boolean deploysSameAs(ResolvedVersion other) {
        return contents().sameAs(other.contents())
                && new StackContents(plan.upgradeOnly(), List.of())
                        .sameAs(new StackContents(other.plan.upgradeOnly(), List.of()));
    }

    ImageOrigins origins() {
        return plan.imageOrigins(request.flavours());
    }

    /** A copy with the images that only an upgrade or a rollback to it runs. */
    public ResolvedVersion forUpgrade(Progress progress) {
        return new ResolvedVersion(request, plan, plan.withUpgradeImages(images, progress));
    }

    VersionRemoval removal() {
        return new VersionRemoval(plan.namespace(), contents().outside(plan.namespace()));
    }

    ResolvedVersion patched(List<ObjectPatch> patches, Duration steadyWithin) {
        return new ResolvedVersion(request.within(steadyWithin), plan.patched(patches), images);
    }
}
