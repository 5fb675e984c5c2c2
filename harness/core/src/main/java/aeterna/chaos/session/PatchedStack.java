package aeterna.chaos.session;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.model.Activity;
import aeterna.chaos.model.Explanation.ObjectPatch;
import aeterna.chaos.model.Words;
import aeterna.chaos.report.TimeSpent;
import aeterna.chaos.yaml.Yaml;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The release with the fixes of {@code --try-fix}. */
public record PatchedStack(StackVersions versions, Supplier<Testbed> testbed, Duration steadyWithin)
        implements FixTrials.Patchable {
    private static final Duration LEAST_PATIENCE = Duration.ofSeconds(90);

    /** A stack that takes much longer to start with a patch than without it will not start. */
    public static PatchedStack of(StackVersions versions, Supplier<Testbed> testbed, TimeSpent spent) {
        var wanted = versions.release().request();
        var usual = Collections.max(List.of(
                LEAST_PATIENCE,
                spent.activities().getOrDefault(Activity.DEPLOY, Duration.ZERO).multipliedBy(2),
                wanted.own().orElseThrow().file().promises().redundancyTime()));
        return new PatchedStack(versions, testbed, Collections.min(List.of(usual, wanted.steadyWithin())));
    }

    @Override
    public List<String> refusals(List<ObjectPatch> patches) {
        var release = versions.release();
        var unchanged =
                release.contents().objects().stream().map(Yaml::document).collect(Collectors.toSet());
        return release.patched(patches, steadyWithin).contents().objects().stream()
                .filter(object -> !unchanged.contains(object.document()))
                .flatMap(object -> testbed
                        .get()
                        .cluster()
                        .dryRunErrors(
                                KubeObjects.inNamespace(object, release.plan().namespace())
                                        .document())
                        .stream()
                        // Such a conflict is with a field that Helm owns, and would remove.
                        .filter(refusal -> !refusal.said().matches("(?s).*(more than 1|cannot be both set).*"))
                        .map(refusal -> "Server-side apply cannot update " + KubeObjects.title(object)
                                + ": " + refusal.field() + ": " + Words.sentence(refusal.said())
                                + " Use kubectl replace once, or recreate the object."))
                .toList();
    }

    @Override
    public void deploy(List<ObjectPatch> patches) {
        versions.deployPatched(patches, steadyWithin);
    }
}
