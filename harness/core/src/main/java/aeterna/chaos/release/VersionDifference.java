package aeterna.chaos.release;

import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Words;
import aeterna.chaos.model.testbed.Image;
import aeterna.chaos.model.testbed.ImageReference;
import aeterna.chaos.plan.UpgradePlan;
import aeterna.chaos.session.ResolvedVersion;
import aeterna.chaos.session.StackVersions;
import aeterna.chaos.session.TestbedSetup;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.apache.commons.lang3.StringUtils;

/**
 * What differs between a release and its reference, as far as that is known without a testbed.
 *
 * @param changes the files that differ; empty if the reference is not a revision
 */
public record VersionDifference(ResolvedVersion release, ResolvedVersion reference, Optional<ChangedFiles> changes) {
    private static final int NAMED = 3;

    /** Both versions as that testbed installs them. The nodes get the images of both steps before the reference runs. */
    public StackVersions.ComparedVersions on(TestbedSetup setup, UnaryOperator<Problem> blame) {
        return new StackVersions.ComparedVersions(
                release,
                reference,
                blame,
                () -> setup.provide(release, new StepImages(reference, release).ofBothSteps()));
    }

    /** Whether both versions deploy the same objects with the same builds. */
    boolean isNone() {
        return release.deploysSameAs(reference) && release.builds().equals(reference.builds());
    }

    /** Whether the release needs no test: both revisions were built, and they deploy and test the same. */
    boolean isUnchanged(UpgradePlan upgrade) {
        return isNone()
                && untestedCode(upgrade).isEmpty()
                && changes.filter(files -> files.deployment().isEmpty()
                                && (files.code().isEmpty() || upgrade.commandsReadNoCode()))
                        .isPresent();
    }

    /** The images that the team supplies for the release, and that differ from the reference's. */
    public Set<String> rebuilt() {
        return supplied().stream().filter(image -> !isShared(image)).collect(Collectors.toSet());
    }

    /** Why the release's code may be in none of its images, with the remedy; empty if it is in them. */
    Optional<String> untestedCode(UpgradePlan upgrade) {
        var origins = release.origins();
        var supplied = supplied();
        var shared = release.images().entrySet().stream()
                .filter(image -> image.getValue().flavour() == Image.Flavour.REAL)
                .map(Map.Entry::getKey)
                .filter(upgrade::deploys)
                .filter(image -> isShared(image)
                        && !supplied.contains(image)
                        && !origins.external().contains(image))
                .sorted()
                .toList();
        var code = changes.map(ChangedFiles::code).orElse(List.of());
        var unbuilt = changes.map(ChangedFiles::unbuilt).orElse(List.of());
        var suspects = shared.stream()
                .filter(image -> !unbuilt.isEmpty()
                        || origins.built().containsKey(image)
                        || origins.named().containsKey(image)
                        || reference.origins().named().containsKey(image)
                        || ((changes.isEmpty() || !code.isEmpty()) && hasMovingTag(image))
                        || (!code.isEmpty()
                                && (supplied.isEmpty() || supplied.stream().anyMatch(own -> areSiblings(own, image)))))
                .toList();
        var undeclared = supplied.isEmpty() && origins.external().isEmpty();
        var changed = code.isEmpty() ? "" : Words.first(NAMED, code) + " changed, but ";
        if (!suspects.isEmpty()) {
            return Optional.of(changed + "both versions have one build of " + Words.first(NAMED, suspects));
        }
        for (var build : release.request().builds()) {
            var moving = build.baseImages().stream()
                    .filter(VersionDifference::hasMovingTag)
                    .toList();
            if (!unbuilt.isEmpty() && !moving.isEmpty()) {
                return Optional.of(Words.first(NAMED, unbuilt) + " changed, but both versions start from one build of "
                        + Words.first(NAMED, moving) + ", which needs a version tag or a stage of its own");
            }
            if (!code.isEmpty()
                    && rebuilt().isEmpty()
                    && !build.possibleOutput().isEmpty()) {
                return Optional.of(changed + "both versions have the working tree's "
                        + Words.first(NAMED, build.possibleOutput()) + ", which must be compiled within the build");
            }
        }
        if (undeclared && !code.isEmpty()) {
            return Optional.of(changed + "no image is built from this repository");
        }
        if (isNone() && (undeclared || changes.isEmpty())) {
            return Optional.of("both versions have the same manifests and images");
        }
        return Optional.empty();
    }

    /** The images that are known to have the release's code. Equal builds count only if each version has a source of its own. */
    private Set<String> supplied() {
        var mine = release.origins();
        var other = reference.origins();
        return release.images().keySet().stream()
                .filter(image -> {
                    if (mine.built().containsKey(image)) {
                        return !isShared(image) || isBuiltTwice(image);
                    }
                    var named = mine.named().get(image);
                    var otherNamed = other.named().get(image);
                    return isShared(image)
                            ? named != null && otherNamed != null && !named.equals(otherNamed)
                            : named != null || otherNamed != null;
                })
                .collect(Collectors.toSet());
    }

    /** Whether other sources gave the reference the same build. */
    private boolean isBuiltTwice(String image) {
        var build = release.images().get(image).build();
        var context = release.origins().built().get(image);
        return reference.origins().built().entrySet().stream()
                .anyMatch(
                        other -> reference.images().get(other.getKey()).build().equals(build)
                                && !other.getValue().equals(context));
    }

    private boolean isShared(String image) {
        var build = release.images().get(image).build();
        return reference.images().values().stream()
                .anyMatch(other -> other.build().equals(build));
    }

    /** A tag without a version, such as {@code latest} or {@code dev}, is given to every new build. */
    private static boolean hasMovingTag(String image) {
        return ImageReference.parse(image).tag().matches("\\D+") && !image.contains("@");
    }

    /** A team's images have one owner, or are tagged together. */
    private static boolean areSiblings(String one, String other) {
        return owner(one).equals(owner(other))
                || ImageReference.parse(one)
                        .tag()
                        .equals(ImageReference.parse(other).tag());
    }

    /** Such as {@code acme} in {@code acme/web}, or {@code shop} in {@code shop-web}. */
    private static String owner(String image) {
        var name = ImageReference.parse(image).name();
        return name.contains("/") ? StringUtils.substringBeforeLast(name, "/") : StringUtils.substringBefore(name, "-");
    }
}
