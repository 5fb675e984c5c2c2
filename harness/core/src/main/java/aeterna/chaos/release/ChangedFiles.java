package aeterna.chaos.release;

import aeterna.chaos.custom.source.GitRevision;
import aeterna.chaos.model.Problem;
import aeterna.chaos.stackfile.ImageBuild;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The files in which the working tree differs from a revision.
 *
 * @param deployment those that the harness reads itself: the stack file, manifests, charts and values
 * @param code all others, which reach a cluster only within an image
 * @param unbuilt those of them that belong to a Dockerfile which no build uses
 */
public record ChangedFiles(List<String> deployment, List<String> code, List<String> unbuilt) {
    private static final Pattern CHART_PART =
            Pattern.compile("(templates|charts|crds)/.*|(Chart|requirements|values)[^/]*|\\.helmignore");
    private static final Pattern MANIFEST = Pattern.compile("(?m)^[ {]*\"?apiVersion\"?:");

    /**
     * @param inputs the files that the run names, such as the stack file of each version
     * @param reports the directory of the reports, which belongs to neither version
     */
    static ChangedFiles of(GitRevision revision, Collection<Path> inputs, Path reports, List<ImageBuild> builds) {
        var repository = revision.repository();
        var named = inputs.stream()
                .map(path ->
                        path.startsWith(revision.tree()) ? revision.tree().relativize(path) : repository.relative(path))
                .collect(Collectors.toSet());
        var output = Files.isDirectory(reports) ? Optional.of(repository.relative(reports)) : Optional.<Path>empty();
        var sorted = revision.changed().stream()
                .filter(file -> output.filter(Path.of(file)::startsWith).isEmpty())
                .collect(Collectors.partitioningBy(file -> named.contains(Path.of(file))
                        || isDeployment(repository.root(), Path.of(file))
                        || isDeployment(revision.tree(), Path.of(file))));
        var built = builds.stream()
                .flatMap(build -> Stream.of(build.context(), build.context().resolve(build.dockerfile())))
                .map(path -> repository.root().resolve(repository.relative(path)))
                .collect(Collectors.toSet());
        var unbuilt = sorted.get(false).stream()
                .filter(file -> !file.startsWith(".") && isUnbuilt(repository.root(), Path.of(file), built))
                .toList();
        return new ChangedFiles(sorted.get(true), sorted.get(false), unbuilt);
    }

    /** @param built the contexts and Dockerfiles of the builds */
    private static boolean isUnbuilt(Path root, Path file, Set<Path> built) {
        if (file.getFileName().toString().matches("Dockerfile(\\..+)?|.+\\.Dockerfile")) {
            return !built.contains(root.resolve(file));
        }
        return Stream.iterate(root.resolve(file).getParent(), at -> at != null && at.startsWith(root), Path::getParent)
                .takeWhile(directory -> !built.contains(directory) && !built.contains(directory.resolve("Dockerfile")))
                .anyMatch(directory -> Files.isRegularFile(directory.resolve("Dockerfile")));
    }

    private static boolean isDeployment(Path root, Path file) {
        for (var depth = 0; depth < file.getNameCount(); depth++) {
            var directory = depth == 0 ? root : root.resolve(file.subpath(0, depth));
            if (Files.isRegularFile(directory.resolve("Chart.yaml"))
                    && CHART_PART
                            .matcher(file.subpath(depth, file.getNameCount()).toString())
                            .matches()) {
                return true;
            }
        }
        var name = file.getFileName().toString();
        return name.matches("[kK]ustomization(\\.ya?ml)?")
                || (name.matches(".*\\.(ya?ml|json)")
                        && Files.isRegularFile(root.resolve(file))
                        && isManifest(root.resolve(file)));
    }

    private static boolean isManifest(Path file) {
        try {
            return MANIFEST.matcher(Files.readString(file, StandardCharsets.ISO_8859_1))
                    .find();
        } catch (IOException unreadable) {
            throw new Problem("cannot read " + file + ": " + unreadable, "Check its permissions.", unreadable);
        }
    }
}
