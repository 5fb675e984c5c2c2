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
 */
public record ImageBuild(
        Yaml image,
        Path context,
        String dockerfile,
        Optional<String> target,
        Map<String, String> args,
        Optional<String> command,
        List<String> untracked) {
    /** The same build of another copy of the sources. */
    public ImageBuild in(Path otherContext) {
        return new ImageBuild(image, otherContext, dockerfile, target, args, command, untracked);
    }
}
