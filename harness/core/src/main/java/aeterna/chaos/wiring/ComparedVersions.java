package aeterna.chaos.wiring;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.console.Console;
import aeterna.chaos.model.Activity;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Progress;
import aeterna.chaos.model.Words;
import aeterna.chaos.model.testbed.Image;
import aeterna.chaos.plan.StackContents;
import aeterna.chaos.plan.StackPlan;
import aeterna.chaos.rounds.StackVersion;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.wiring.session.GracefulEnd;
import aeterna.chaos.wiring.session.VersionRemoval;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The release and its reference, which take turns on one testbed. Each is installed from scratch, with the images that it began with. */
final class ComparedVersions {
    private final StackUnderTest tested;
    private final ReferenceStack source;
    private final Timekeeper time;
    private final Progress progress;
    private final ResolvedVersion release;
    private final ResolvedVersion reference;

    private record ResolvedVersion(StackRequest request, StackPlan plan, Map<String, Image> images) {
        StackContents contents() {
            return plan.contents(request.profile(), images);
        }

        Map<String, String> builds() {
            return images.entrySet().stream()
                    .collect(Collectors.toMap(
                            Map.Entry::getKey, image -> image.getValue().id()));
        }

        VersionRemoval removal() {
            return new VersionRemoval(plan.namespace(), contents().outside(plan.namespace()));
        }
    }

    /** Pulls or builds the images of both, before there is a testbed. */
    ComparedVersions(
            StackUnderTest tested, StackRequest wanted, ReferenceStack source, Timekeeper time, Progress progress) {
        this.tested = tested;
        this.source = source;
        this.time = time;
        this.progress = progress;
        var setup = tested.setup();
        setup.times().begin(Activity.IMAGES);
        release = new ResolvedVersion(wanted, setup.plan(), setup.images());
        try {
            reference = new ResolvedVersion(
                    source.request(),
                    source.plan(),
                    source.plan().ensureImages(source.request().profile(), progress));
        } catch (Problem unavailable) {
            throw source.named(unavailable);
        }
        for (var name : wanted.flavours().images().keySet()) {
            var upstream = Image.UPSTREAM_PREFIX + name;
            if (release.images().containsKey(upstream) && !reference.images().containsKey(upstream)) {
                throw source.named(new Problem(
                        "it would run a substitute for " + name + ", unlike the release",
                        "Add --against-image " + name + "=REFERENCE."));
            }
        }
        setup.times().begin(Activity.TESTBED);
    }

    /** Says in what the versions differ, and warns if they do not. */
    void announce(Console console) {
        var manifests = release.contents().sameAs(reference.contents());
        var images = release.builds().equals(reference.builds());
        var line = "the reference " + source.identity().name() + " has " + (manifests ? "the same" : "other")
                + " manifests and " + (images ? "the same" : "other") + " images";
        if (manifests && images) {
            console.err()
                    .println("chaos: warning: " + line
                            + " as the release, so the stack is compared with itself."
                            + " To compare two builds, use --image and --against-image");
        } else {
            console.out().println(Words.sentence(line));
        }
    }

    /** Removes both versions. */
    void clear(Testbed testbed) {
        var one = release.removal();
        var other = reference.removal();
        if (one.namespace().equals(other.namespace())) {
            new VersionRemoval(
                            one.namespace(),
                            Stream.concat(one.outside().stream(), other.outside().stream())
                                    .toList())
                    .from(testbed, time, progress);
        } else {
            one.from(testbed, time, progress);
            other.from(testbed, time, progress);
        }
        one.requireNoneLeftFor(other, testbed);
        other.requireNoneLeftFor(one, testbed);
    }

    void deploy(StackVersion version, GracefulEnd end) {
        var setup = tested.setup();
        setup.times().begin(Activity.DEPLOY);
        // The last experiment may have left a node down, and a namespace is not deleted until all its nodes respond.
        tested.repair(false).ifPresent(lost -> {
            throw lost;
        });
        var next = end.interruptibly(() -> {
            clear(setup.testbed());
            return version == StackVersion.RELEASE ? release : reference;
        });
        setup.select(next.request(), next.plan(), next.images());
        try {
            tested.install(end);
        } catch (Problem unsteady) {
            throw version == StackVersion.RELEASE ? unsteady : source.named(unsteady);
        }
    }

    /** A later run would deploy the release over the reference's objects and data. A failure must not cost this run its report. */
    void removeReference(Console console) {
        try {
            clear(tested.setup().testbed());
        } catch (RuntimeException failed) {
            console.err()
                    .println("chaos: warning: the reference is still deployed: " + Words.of(failed)
                            + ". Remove it with ./chaos down");
        }
    }
}
