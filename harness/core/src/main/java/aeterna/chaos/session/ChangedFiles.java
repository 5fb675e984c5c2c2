package aeterna.chaos.session;

import aeterna.chaos.custom.source.GitRevision;
import aeterna.chaos.model.Problem;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The files in which the working tree differs from a revision.
 *
 * @param deployment those that the harness reads itself: the stack file, manifests, charts and values
 * @param code all others, which reach a cluster only within an image
 */
public record ChangedFiles(List<String> deployment, List<String> code) {
    private static final Pattern CHART_PART =
            Pattern.compile("(templates|charts|crds)/.*|(Chart|requirements|values)[^/]*|\\.helmignore");
    private static final Pattern MANIFEST = Pattern.compile("(?m)^[ {]*\"?apiVersion\"?:");

    /**
     * @param inputs the files that the run names, such as the stack file of each version
     * @param reports the directory of the reports, which belongs to neither version
     */
    static ChangedFiles of(GitRevision revision, Collection<Path> inputs, Path reports) {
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
        return new ChangedFiles(sorted.get(true), sorted.get(false));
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
