package aeterna.chaos.stackfile;

import aeterna.chaos.yaml.Yaml;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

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
    /** The same build in a revision's copy of the sources. */
    public ImageBuild inRevision(Path otherContext, boolean ofOtherVersion) {
        return new ImageBuild(image, otherContext, dockerfile, target, args, command, untracked, true, ofOtherVersion);
    }
}
