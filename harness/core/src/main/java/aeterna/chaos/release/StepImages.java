package aeterna.chaos.release;

import aeterna.chaos.fault.change.ChangeScope;
import aeterna.chaos.fault.change.VersionStep;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.ReleaseEvent;
import aeterna.chaos.model.testbed.Image;
import aeterna.chaos.model.testbed.ImageReference;
import aeterna.chaos.plan.UpgradePlan;
import aeterna.chaos.session.ResolvedVersion;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The images of the two steps of an upgrade. Some tags must stand for another build in each step, because a hook or a command names them
 * as both versions do.
 */
record StepImages(ResolvedVersion reference, ResolvedVersion release) {
    private static Collection<Image> of(ResolvedVersion version) {
        return version.plan().upgradeImageUse(version.images()).inPods();
    }

    /** A version's images whose tags the other version has too, for other builds. */
    private static List<Image> contested(ResolvedVersion version, ResolvedVersion other) {
        var theirs = builds(of(other).stream());
        return of(version).stream()
                .filter(image -> !theirs.getOrDefault(ImageReference.normalized(image.reference()), image.build())
                        .equals(image.build()))
                .toList();
    }

    private static Map<String, String> builds(Stream<Image> images) {
        return images.collect(Collectors.toMap(
                image -> ImageReference.normalized(image.reference()), Image::build, (one, same) -> one));
    }

    /** The images of both steps. Those of the reference come last, so that a tag of both versions stands for its build at first. */
    List<Image> ofBothSteps() {
        return Stream.concat(of(release).stream(), of(reference).stream())
                .distinct()
                .toList();
    }

    /** The step, with the tags of each version in place before it is deployed. */
    VersionStep around(VersionStep step, Consumer<Collection<Image>> retag) {
        return new VersionStep() {
            @Override
            public ChangeScope scope() {
                return step.scope();
            }

            @Override
            public List<String> prepare() throws InterruptedException {
                var failed = step.prepare();
                use(contested(release, reference));
                return failed;
            }

            @Override
            public void forward(Runnable restartReaders) throws InterruptedException {
                step.forward(restartReaders);
            }

            @Override
            public void back(Runnable restartReaders) throws InterruptedException {
                try {
                    use(contested(reference, release));
                } catch (Problem failed) {
                    // A problem would count against the release.
                    throw new IllegalStateException(
                            "cannot load the reference's images: " + failed.getMessage(), failed);
                }
                step.back(restartReaders);
            }

            private void use(List<Image> images) {
                if (!images.isEmpty()) {
                    retag.accept(images);
                }
            }
        };
    }

    /** @param rebuilt the keys of the release's images that must run */
    ReleaseEvent.BuildsExpected expected(UpgradePlan plan, Set<String> rebuilt, long now) {
        var required = rebuilt.stream()
                .filter(plan::deploys)
                .map(release.images()::get)
                .map(image -> ImageReference.normalized(image.reference()));
        return new ReleaseEvent.BuildsExpected(
                now, deployed(reference, plan), deployed(release, plan), required.toList());
    }

    /** Includes the names that the manifests have for replaced images, because no pod may get another build under them. */
    private static Map<String, String> deployed(ResolvedVersion version, UpgradePlan plan) {
        var builds = new TreeMap<String, String>();
        version.images().forEach((key, image) -> {
            if (plan.deploys(key)) {
                builds.put(ImageReference.normalized(image.reference()), image.build());
                builds.putIfAbsent(ImageReference.normalized(key), image.build());
            }
        });
        return builds;
    }
}
