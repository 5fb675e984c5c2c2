package aeterna.chaos.release;

import aeterna.chaos.session.ResolvedVersion;
import aeterna.chaos.yaml.Yaml;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;

/** Identifies what the trials of a custom stack's reference depend on, apart from its images and the testbed. */
public final class ReferenceContents {
    /** The reference's are in its objects and images, and no trial of the reference uses the release's. */
    private static final Set<String> DEPLOYED = Set.of("deploy", "build");

    private ReferenceContents() {}

    /** A checksum. It includes the release's stack file, because the control of an upgrade has its promises, and may have its seed. */
    public static String of(ResolvedVersion reference, ResolvedVersion release) {
        var contents = reference.contents();
        var files = Stream.concat(
                Stream.of(reference, release)
                        .map(version ->
                                version.request().own().orElseThrow().file().location()),
                release
                        .request()
                        .experiments()
                        .map(added -> added.file().section().file())
                        .stream());
        var parts = List.of(
                contents.objects().stream().map(Yaml::document).sorted().toList(),
                contents.commands(),
                files.map(Path::of).flatMap(ReferenceContents::settings).toList());
        return DigestUtils.sha256Hex(parts.toString());
    }

    /** What a file says, and what is in the files that it names, such as an OpenAPI document or a script. */
    private static Stream<String> settings(Path file) {
        var directory = file.toAbsolutePath().getParent().toFile();
        return Yaml.read(file).map().entrySet().stream()
                .filter(setting -> !DEPLOYED.contains(setting.getKey()))
                .flatMap(setting -> Stream.concat(
                        Stream.of(setting.getKey(), setting.getValue().document()),
                        Stream.of(setting.getValue().scalarText().split("[\\s'\"<=@]+"))
                                .map(word -> new File(directory, word))
                                .filter(File::isFile)
                                .map(ReferenceContents::checksum)));
    }

    private static String checksum(File file) {
        try {
            return new DigestUtils(DigestUtils.getSha256Digest()).digestAsHex(file);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
