package aeterna.chaos.custom.source;

import aeterna.chaos.image.ImageResolver;
import aeterna.chaos.model.LastLines;
import aeterna.chaos.model.Progress;
import aeterna.chaos.model.testbed.Image;
import aeterna.chaos.process.Invocation;
import aeterna.chaos.process.Programs;
import aeterna.chaos.stackfile.ImageBuild;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import org.apache.commons.lang3.StringUtils;

/**
 * Builds a team's images with Docker's cache. It changes neither their working tree nor their tags.
 *
 * @param cache the user's cache directory
 */
public record ImageBuilder(Programs programs, ImageResolver resolver, Path cache) {
    private static final String REPOSITORY = "aeterna-chaos-build";

    private static final Duration TIMEOUT = Duration.ofHours(1);

    /**
     * Builds an image, and returns it under each of the references that the manifests have for it.
     *
     * @throws Problem with the last lines of a failed build
     */
    public Map<String, Image> build(ImageBuild build, Collection<String> written, Progress progress) {
        // A concurrent run may move a lasting tag, so the image is identified under one of its own.
        var unique = REPOSITORY + ":" + UUID.randomUUID();
        var name = build.image().text();
        try (var step = progress.begin("building " + name + " of the " + version(build), Duration.ZERO)) {
            if (build.command().isEmpty()) {
                run(build, dockerBuild(build, unique), step);
            } else if (build.ofRevision()) {
                run(build, command(build, build.context(), unique), step);
            } else {
                try (var copy = SourceCopy.in(cache)) {
                    run(build, command(build, copyOfContext(build, copy), unique), step);
                }
            }
        }
        if (resolver.present(List.of(unique)).isEmpty()) {
            throw build.image()
                    .problem(
                            "the build of " + name + " left no image for the testbed in Docker",
                            "Let the command tag its image as \"$CHAOS_IMAGE\", and build it for Docker's platform.");
        }
        var images = written.stream()
                .collect(Collectors.toMap(reference -> reference, reference -> resolver.built(reference, unique)));
        // The lasting tag keeps the layers for the next build.
        var lasting =
                REPOSITORY + ":" + version(build) + "-" + StringUtils.right(name.replaceAll("[^\\w.-]", "-"), 100);
        if (programs.capture(Invocation.of("docker", "tag", unique, lasting)).ok()) {
            programs.capture(Invocation.of("docker", "rmi", "--no-prune", unique));
        }
        return images;
    }

    /** What identifies a build's sources on any machine; empty if they have uncommitted changes. */
    public Optional<String> source(ImageBuild build) {
        // A run is only ever continued with the same reference.
        return build.ofRevision()
                ? Optional.of("the reference's commit")
                : GitRepository.around(build.context(), programs)
                        .flatMap(GitRepository::cleanCommit)
                        .map(commit -> "commit " + commit);
    }

    private static String version(ImageBuild build) {
        return build.ofRevision() ? "reference" : "release";
    }

    private static Invocation dockerBuild(ImageBuild build, String tag) {
        var options = new ArrayList<>(List.of("--tag=" + tag, "--file=" + build.dockerfile(), "--force-rm"));
        build.target().ifPresent(stage -> options.add("--target=" + stage));
        new TreeMap<>(build.args()).forEach((name, value) -> options.add("--build-arg=" + name + "=" + value));
        return Invocation.of("docker", "build").and(options).and(List.of(".")).in(build.context());
    }

    private static Invocation command(ImageBuild build, Path directory, String tag) {
        return Invocation.of("sh", "-ec", build.command().orElseThrow())
                .in(directory)
                .with("CHAOS_IMAGE", tag);
    }

    /** The whole repository is copied, because a module's build reads its parent and its siblings. */
    private Path copyOfContext(ImageBuild build, SourceCopy copy) {
        var repository = GitRepository.around(build.context(), programs);
        if (repository.isEmpty()) {
            SourceCopy.copyIfAbsent(build.context(), copy.tree());
            return copy.tree();
        }
        SourceCopy.copyWorkingTree(repository.get(), copy.tree());
        var context = copy.tree().resolve(repository.get().relative(build.context()));
        build.untracked()
                .forEach(path -> SourceCopy.copyIfAbsent(build.context().resolve(path), context.resolve(path)));
        return context;
    }

    private void run(ImageBuild build, Invocation invocation, Progress.Step step) {
        var last = new LastLines();
        var exitCode = programs.run(invocation.atMost(TIMEOUT), last.andThen(line -> step.at(0, 0, line)));
        if (exitCode != 0) {
            step.failed("see below");
            throw build.image()
                    .problem(
                            "the build of " + build.image().text()
                                    + (build.ofRevision() ? "" : " from the working tree") + " failed with exit code "
                                    + exitCode
                                    + last.suffix(),
                            build.ofRevision() || build.command().isPresent()
                                    ? "The build has only the files that git does not ignore. List downloads under 'untracked', and compile"
                                            + " within the build."
                                    : "Fix the build.");
        }
    }
}
