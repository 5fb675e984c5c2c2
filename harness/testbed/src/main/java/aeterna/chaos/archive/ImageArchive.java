package aeterna.chaos.archive;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The output of {@code docker save}, in the classic or the OCI layout. It is unpacked to disk, because its manifest comes last. */
public final class ImageArchive {
    private static final JsonMapper JSON = JsonMapper.builder().build();

    private final Map<String, Path> files = new HashMap<>();

    /** The configuration of one image, and its layers from the bottom up. */
    public record ImageFiles(Path config, List<LayerFile> layers) {}

    /** One layer. Its file may be compressed, but {@code diffId} is the digest of the uncompressed content. */
    public record LayerFile(String diffId, Path file) {}

    /** Unpacks into an empty directory. The files are numbered, so no name in the archive becomes a path. */
    public ImageArchive(InputStream saved, Path directory) throws IOException {
        var links = new HashMap<String, String>();
        var tar = new TarArchiveInputStream(saved);
        for (var entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
            var name = Path.of(entry.getName()).normalize();
            if (entry.isSymbolicLink()) {
                // The classic layout stores a repeated layer once.
                links.put(
                        name.toString(),
                        name.resolveSibling(entry.getLinkName()).normalize().toString());
            } else if (!entry.isDirectory()) {
                var file = directory.resolve(String.valueOf(files.size()));
                Files.copy(tar, file);
                files.put(name.toString(), file);
            }
        }
        links.forEach((name, target) -> files.computeIfAbsent(name, any -> files.get(target)));
    }

    /** The complete image for an architecture. An index also lists attestations, and platforms that were never pulled. */
    public Optional<ImageFiles> image(String architecture) {
        var classic = json("manifest.json")
                .valueStream()
                .flatMap(entry -> complete(
                        entry.path("Config").asString(""),
                        entry.path("Layers")
                                .valueStream()
                                .map(JsonNode::asString)
                                .toList(),
                        architecture));
        return Stream.concat(classic, below(json("index.json"), architecture)).findFirst();
    }

    private Stream<ImageFiles> below(JsonNode manifest, String architecture) {
        return manifest.has("manifests")
                ? manifest.path("manifests").valueStream().flatMap(child -> below(json(blob(child)), architecture))
                : complete(
                        blob(manifest.path("config")),
                        manifest.path("layers")
                                .valueStream()
                                .map(ImageArchive::blob)
                                .toList(),
                        architecture);
    }

    private Stream<ImageFiles> complete(String config, List<String> layers, String architecture) {
        var settings = json(config);
        var diffIds = settings.path("rootfs").path("diff_ids");
        if (!settings.path("architecture").asString("").equals(architecture)
                || diffIds.size() != layers.size()
                || !files.keySet().containsAll(layers)) {
            return Stream.empty();
        }
        return Stream.of(new ImageFiles(
                files.get(config),
                IntStream.range(0, layers.size())
                        .mapToObj(i -> new LayerFile(diffIds.get(i).asString(), files.get(layers.get(i))))
                        .toList()));
    }

    private static String blob(JsonNode descriptor) {
        return "blobs/" + descriptor.path("digest").asString("").replace(':', '/');
    }

    private JsonNode json(String name) {
        return files.containsKey(name) ? JSON.readTree(files.get(name)) : JSON.createObjectNode();
    }
}
