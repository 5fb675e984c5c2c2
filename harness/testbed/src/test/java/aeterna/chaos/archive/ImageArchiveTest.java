package aeterna.chaos.archive;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ImageArchiveTest {
    private static final String CONFIG = "{'architecture':'%s','rootfs':{'diff_ids':['sha256:d1','sha256:d2']}}";
    private static final String MANIFEST =
            "{'config':{'digest':'sha256:%s'},'layers':[{'digest':'sha256:%s'},{'digest':'sha256:top'}]}";

    @TempDir
    private Path directory;

    /** A content that starts with two dots is the target of a link. */
    private ImageArchive archive(Map<String, String> files) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var tar = new TarArchiveOutputStream(bytes)) {
            for (var file : files.entrySet()) {
                var link = file.getValue().startsWith("..");
                var content = (link ? "" : file.getValue().replace('\'', '"')).getBytes(StandardCharsets.UTF_8);
                var entry = new TarArchiveEntry(
                        file.getKey(), link ? TarArchiveEntry.LF_SYMLINK : TarArchiveEntry.LF_NORMAL);
                entry.setLinkName(link ? file.getValue() : "");
                entry.setSize(content.length);
                tar.putArchiveEntry(entry);
                tar.write(content);
                tar.closeArchiveEntry();
            }
        }
        return new ImageArchive(new ByteArrayInputStream(bytes.toByteArray()), directory);
    }

    @Test
    void theClassicLayoutLinksARepeatedLayer() throws IOException {
        var archive = archive(Map.of(
                "a/layer.tar",
                "layer",
                "b/layer.tar",
                "../a/layer.tar",
                "c.json",
                CONFIG.formatted("amd64"),
                "manifest.json",
                "[{'Config':'c.json','Layers':['a/layer.tar','b/layer.tar']}]"));

        assertThat(archive.image("amd64").orElseThrow().layers())
                .extracting(layer -> Files.readString(layer.file()))
                .containsExactly("layer", "layer");
        assertThat(archive.image("arm64")).isEmpty();
    }

    @Test
    void anOciIndexListsPlatformsThatAreMissingOrIncomplete() throws IOException {
        var archive = archive(Map.of(
                "index.json",
                "{'manifests':[{'digest':'sha256:list'}]}",
                "blobs/sha256/list",
                "{'manifests':[{'digest':'sha256:absent'},{'digest':'sha256:m1'},{'digest':'sha256:m2'}]}",
                "blobs/sha256/m1",
                MANIFEST.formatted("c1", "absent"),
                "blobs/sha256/c1",
                CONFIG.formatted("amd64"),
                "blobs/sha256/m2",
                MANIFEST.formatted("c2", "base"),
                "blobs/sha256/c2",
                CONFIG.formatted("arm64"),
                "blobs/sha256/base",
                "base",
                "blobs/sha256/top",
                "top"));

        assertThat(archive.image("arm64").orElseThrow().layers())
                .extracting(layer -> layer.diffId() + " " + Files.readString(layer.file()))
                .containsExactly("sha256:d1 base", "sha256:d2 top");
        assertThat(archive.image("amd64")).isEmpty();
    }
}
