package aeterna.chaos.draft;

import aeterna.chaos.yaml.YamlText;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Stream;

/**
 * A way to build an image that a repository has.
 *
 * @param source the file that shows it
 * @param image the image that the file says it builds
 * @param names the names that its image or workload may have, such as that of its directory
 * @param keys the keys of its entry under {@code build} other than {@code context}, with their values as YAML
 * @param doubts what was assumed about the build itself
 */
record BuildCandidate(
        Path source,
        Optional<String> image,
        List<String> names,
        Path context,
        Optional<Dockerfile> dockerfile,
        Map<String, String> keys,
        List<String> doubts) {
    BuildCandidate with(Map<String, String> otherKeys, String doubt) {
        return new BuildCandidate(
                source,
                image,
                names,
                context,
                dockerfile,
                otherKeys,
                Stream.concat(doubts.stream(), Stream.of(doubt)).toList());
    }

    /** The entry for a stack file in that directory. */
    String entry(Path directory) {
        var entry = new StringJoiner(", ", "{", "}")
                .add("context: " + YamlText.of(StackDraft.relative(context, directory)));
        keys.forEach((key, value) -> entry.add(key + ": " + value));
        return entry.toString();
    }
}
