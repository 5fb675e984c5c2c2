package aeterna.chaos.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.model.Problem;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ShippedFilesTest {
    private static final Map<String, String> FILES = Map.of(
            "aeterna/chaos/home/version", "1.2 abc\n",
            "aeterna/chaos/home/stack/api/api.yaml", "kind: Service\n",
            "aeterna/chaos/home/images/web/start", "#!/bin/sh\n",
            "aeterna/chaos/home/images/web/empty", "",
            "aeterna/chaos/cli/Main.class", "something else");

    @TempDir
    private Path folder;

    @Test
    void areUnpackedOnceForEachRelease() throws IOException {
        var first = unpacked(FILES);
        assertThat(first.getFileName().toString()).startsWith("1.2-");
        assertThat(first.resolve("stack/api/api.yaml")).hasContent("kind: Service\n");
        assertThat(Files.isExecutable(first.resolve("images/web/start"))).isTrue();
        assertThat(Files.isExecutable(first.resolve("stack/api/api.yaml"))).isFalse();
        assertThat(first.resolve("images/web/empty")).exists();
        assertThat(unpacked(FILES)).isEqualTo(first);

        var changed = new TreeMap<>(FILES);
        changed.put("aeterna/chaos/home/stack/api/api.yaml", "kind: Secret_\n");
        assertThat(unpacked(changed)).isNotEqualTo(first);
    }

    @Test
    void comeFromEveryJarAndClassDirectory() throws IOException {
        var entries = new TreeMap<>(FILES);
        entries.put("aeterna/chaos/home/", "");
        var jar = jar(entries).get(0);
        var classes = folder.resolve("other module");
        Files.writeString(
                Files.createDirectories(classes.resolve("aeterna/chaos/home/images/db"))
                        .resolve("image.yaml"),
                "about: db");

        try (var loader = new URLClassLoader(
                new URL[] {jar.toUri().toURL(), classes.toUri().toURL()}, null)) {
            var home = ShippedFiles.unpacked(ShippedFiles.modules(loader), folder.resolve("cache"))
                    .orElseThrow();

            assertThat(home.resolve("images/web/start")).exists();
            assertThat(home.resolve("images/db/image.yaml")).hasContent("about: db");
        }
        assertThat(unpacked(FILES).resolve("images/db")).doesNotExist();
    }

    @Test
    void whatIsMissingOrCutOffComesBack() throws IOException {
        var place = unpacked(FILES);
        Files.delete(place.resolve("images/web/start"));
        Files.writeString(place.resolve("stack/api/api.yaml"), "kind: Ser");
        unpacked(FILES);
        assertThat(place.resolve("images/web/start")).exists();
        assertThat(place.resolve("stack/api/api.yaml")).hasContent("kind: Service\n");
    }

    @Test
    void aUserWithoutAPlaceToKeepThemHasThemForOneCommand() throws IOException {
        var noFolder = Files.writeString(folder.resolve("file"), "");
        var place = ShippedFiles.unpacked(jar(FILES), noFolder).orElseThrow();
        assertThat(place.resolve("stack/api/api.yaml")).exists();
        assertThat(place.startsWith(folder)).isFalse();
    }

    @Test
    void aJarWithoutThemIsNoRelease() throws IOException {
        assertThat(ShippedFiles.unpacked(jar(Map.of("aeterna/chaos/cli/Main.class", "")), folder))
                .isEmpty();
        var broken = Files.writeString(folder.resolve("broken.jar"), "no jar");
        assertThatThrownBy(() -> ShippedFiles.unpacked(List.of(broken), folder))
                .isInstanceOf(Problem.class)
                .hasMessageContaining("broken.jar");
    }

    @Test
    void resultsAreInTheCheckoutOrWhereTheCommandIsRun() throws IOException {
        assertThat(Home.ofResults(folder)).isEqualTo(folder);
        assertThat(Home.ofResults(unpacked(FILES))).isEqualTo(Path.of("").toAbsolutePath());
    }

    private Path unpacked(Map<String, String> files) throws IOException {
        return ShippedFiles.unpacked(jar(files), folder.resolve("cache")).orElseThrow();
    }

    private List<Path> jar(Map<String, String> files) throws IOException {
        var jar = folder.resolve("project.jar");
        try (var zip = new ZipOutputStream(Files.newOutputStream(jar))) {
            for (var file : new TreeMap<>(files).entrySet()) {
                zip.putNextEntry(new ZipEntry(file.getKey()));
                zip.write(file.getValue().getBytes(StandardCharsets.UTF_8));
            }
        }
        return List.of(jar);
    }
}
