package aeterna.chaos.session;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.VersionPair;
import aeterna.chaos.model.Explanation.ObjectPatch;
import aeterna.chaos.model.Progress;
import aeterna.chaos.model.Words;
import aeterna.chaos.model.testbed.Image;
import aeterna.chaos.plan.ImageOrigins;
import aeterna.chaos.plan.StackContents;
import aeterna.chaos.plan.StackPlan;
import aeterna.chaos.session.parts.VersionRemoval;
import aeterna.chaos.stack.ComponentStack;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.yaml.Yaml;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** One version of a stack, with the images that it had when the run began. */
public record ResolvedVersion(StackRequest request, StackPlan plan, Map<String, Image> images) {
    public StackContents contents() {
        return plan.contents(request.profile(), images);
    }

    /** The stack on a testbed, not deployed yet. */
    public ComponentStack on(Testbed testbed, Timekeeper time) {
        return plan.on(testbed, request.profile(), images, time);
    }

    public Map<String, String> builds() {
        return images.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, image -> image.getValue().id()));
    }

    /** Whether both have the same manifests, hooks and commands. */
    public boolean deploysSameAs(ResolvedVersion other) {
        return contents().sameAs(other.contents())
                && new StackContents(plan.upgradeOnly(), List.of())
                        .sameAs(new StackContents(other.plan.upgradeOnly(), List.of()));
    }

    public ImageOrigins origins() {
        return plan.imageOrigins(request.flavours());
    }

    /** A copy with the images that only an upgrade or a rollback to it runs. */
    public ResolvedVersion forUpgrade(Progress progress) {
        return new ResolvedVersion(request, plan, plan.withUpgradeImages(images, progress));
    }

    /** Both versions of the objects, after an upgrade to this one. */
    public VersionPair upgradedFrom(ResolvedVersion reference, List<Yaml> objects) {
        var before = reference.builds();
        var rebuilt = new HashSet<>(before.keySet());
        rebuilt.removeIf(
                image -> !images.containsKey(image) || images.get(image).id().equals(before.get(image)));
        var runsTasks = plan.upgradeFrom(reference.plan).orElseThrow().runsTasks();
        return new VersionPair(plan.namespace(), reference.contents().objects(), objects, rebuilt, runsTasks);
    }

    /** Why the API server refuses the changed objects as an update of the running ones. */
    List<String> refusedAsUpdateOf(ResolvedVersion running, Cluster cluster) {
        var unchanged =
                running.contents().objects().stream().map(Yaml::document).collect(Collectors.toSet());
        return contents().objects().stream()
                .filter(object -> !unchanged.contains(object.document()))
                .flatMap(object ->
                        cluster
                                .dryRunErrors(KubeObjects.inNamespace(object, plan.namespace())
                                        .document())
                                .stream()
                                // Such a conflict is with a field that Helm owns, and would remove.
                                .filter(refusal -> !refusal.said().matches("(?s).*(more than 1|cannot be both set).*"))
                                .map(refusal -> "Server-side apply cannot update " + KubeObjects.title(object) + ": "
                                        + refusal.field() + ": " + Words.sentence(refusal.said())
                                        + " Use kubectl replace once, or recreate the object."))
                .toList();
    }

    VersionRemoval removal() {
        return new VersionRemoval(plan.namespace(), contents().outside(plan.namespace()));
    }

    ResolvedVersion patched(List<ObjectPatch> patches, Duration steadyWithin) {
        return new ResolvedVersion(request.within(steadyWithin), plan.patched(patches), images);
    }
}
