package aeterna.chaos.stackfile;

import aeterna.chaos.yaml.FileText;
import aeterna.chaos.yaml.Yaml;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * An entry of {@code build}: how one image is built from the repository.
 *
 * @param image the entry's key, which names the image as {@code --image} does
 * @param dockerfile relative to the context
 * @param command a shell command that takes the place of {@code docker build}
 * @param untracked the paths in the context that git ignores, and that every revision takes from the working tree
 * @param ofRevision whether the context is in the copy of a revision, and not in the working tree
 * @param borrowed whether the entry is that of another version, so that this one need not have the image
 */
public record ImageBuild(
        Yaml image,
        Path context,
        String dockerfile,
        Optional<String> target,
        Map<String, String> args,
        Optional<String> command,
        List<String> untracked,
        boolean ofRevision,
        boolean borrowed) {
    private static final Pattern FROM = Pattern.compile("(?im)^\\s*FROM\\s+(?:--\\S+\\s+)*(\\S+)(?: +AS +(\\S+))?");
    private static final Pattern DOWNLOADS =
            Pattern.compile("(.*/)?(wheels|wheelhouse|node_modules|vendor|deps|downloads|\\.m2|\\.?venv)(/.*)?");

    /** The images that its Dockerfile starts from, except those that an argument names. */
    public List<String> baseImages() {
        if (command.isPresent()) {
            return List.of();
        }
        var stages =
                FROM.matcher(FileText.of(context.resolve(dockerfile))).results().toList();
        return stages.stream()
                .map(stage -> stage.group(1))
                .filter(base -> !base.equals("scratch")
                        && !base.contains("$")
                        && stages.stream().noneMatch(stage -> base.equalsIgnoreCase(stage.group(2))))
                .toList();
    }

    /** The untracked paths that are not evidently downloads, and so may have been compiled from the working tree. */
    public List<String> possibleOutput() {
        return untracked.stream()
                .filter(path -> !DOWNLOADS.matcher(path).matches())
                .toList();
    }

    /** The same build in a revision's copy of the sources. */
    public ImageBuild inRevision(Path otherContext, boolean ofOtherVersion) {
        return new ImageBuild(image, otherContext, dockerfile, target, args, command, untracked, true, ofOtherVersion);
    }
}
