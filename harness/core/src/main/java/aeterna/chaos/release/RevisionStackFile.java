package aeterna.chaos.release;

import aeterna.chaos.custom.source.ChartDependencies;
import aeterna.chaos.custom.source.GitRevision;
import aeterna.chaos.custom.source.SourceCopy;
import aeterna.chaos.model.Problem;
import aeterna.chaos.stackfile.BuildSection;
import aeterna.chaos.stackfile.ExperimentsFile;
import aeterna.chaos.stackfile.StackFile;
import aeterna.chaos.yaml.Yaml;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds and completes the stack file of a revision, whatever the pull request has done to that of the release. */
record RevisionStackFile(GitRevision revision, StackFile release, Optional<ExperimentsFile> experiments) {
    StackFile read() {
        var file = StackFile.read(path(), experiments);
        file.source().stream()
                .flatMap(deploy -> deploy.localSources().stream())
                .forEach(source -> new ChartDependencies(revision).complete(source.path()));
        return file.with(builds(file.build()));
    }

    private Path path() {
        var original = Path.of(release.location());
        var place = revision.placeOf(original);
        return Files.exists(place) ? place : moved().orElseGet(() -> borrowed(original, place));
    }

    /** A file that the working tree no longer has, and that describes the same stack. */
    private Optional<Path> moved() {
        return revision.changed().stream()
                .filter(file -> file.matches(".*\\.ya?ml")
                        && Files.notExists(revision.repository().root().resolve(file)))
                .map(revision.tree()::resolve)
                .filter(this::describesStack)
                .findFirst();
    }

    private boolean describesStack(Path file) {
        try {
            return Yaml.readAll(file).stream().anyMatch(document -> document.is(release.name(), "stack"));
        } catch (Problem template) {
            return false;
        }
    }

    /** A new stack file describes the revision too, with the new files that it names, such as the values for a test. */
    private Path borrowed(Path original, Path place) {
        var text = Yaml.read(original).scalarText();
        var directory = revision.tree().relativize(place.getParent());
        SourceCopy.copyIfAbsent(original, place);
        revision.changed().stream()
                .filter(file ->
                        text.contains(directory.relativize(Path.of(file)).toString()))
                .forEach(file -> SourceCopy.copyIfAbsent(
                        revision.repository().root().resolve(file),
                        revision.tree().resolve(file)));
        try {
            StackFile.read(place, experiments);
        } catch (Problem invalid) {
            throw new Problem(
                    "it has no stack file, and the release's does not fit it: " + invalid.getMessage(),
                    "Use --gate without --against for a first deployment, or name the earlier version's stack file with --against FILE.",
                    invalid);
        }
        return place;
    }

    /** An image for which the revision has no build of its own is built as the release's is. */
    private BuildSection builds(BuildSection own) {
        var named = own.builds().stream().map(build -> build.image().text()).toList();
        var builds = Stream.concat(
                        own.builds().stream().map(build -> build.inRevision(build.context(), false)),
                        release.build().builds().stream()
                                .filter(build -> !named.contains(build.image().text()))
                                .map(build -> build.inRevision(revision.placeOf(build.context()), true)))
                .toList();
        for (var build : builds) {
            build.untracked().stream()
                    .map(build.context()::resolve)
                    .forEach(path -> SourceCopy.copyIfAbsent(revision.original(path), path));
        }
        return new BuildSection(builds, own.external(), own.noCode());
    }
}
