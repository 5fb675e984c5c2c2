package aeterna.chaos.image;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.fakes.FakePrograms;
import aeterna.chaos.fakes.FakeTime;
import aeterna.chaos.fakes.RecordedProgress;
import aeterna.chaos.process.Output;
import aeterna.chaos.time.Retries;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MirrorsTest {
    private static final String PREFIX = "TESTCONTAINERS_HUB_IMAGE_NAME_PREFIX";

    @TempDir
    private Path folder;

    @Test
    void imagesOfDockerHubArePulledThroughItAndKeepTheirNames() throws IOException {
        var engine = new ArrayList<String>();
        var programs = new FakePrograms().installed("docker");
        programs.when("docker image ls", invocation -> new Output(0, String.join("\n", engine), ""));
        programs.when("docker tag", invocation -> {
            engine.add(invocation.command().get(3));
            return new Output(0, "", "");
        });
        var images = new Images(
                Recipes.read(Files.createDirectories(folder.resolve("images"))),
                ImageMode.AUTO,
                programs,
                new BuildCache(folder),
                host -> Set.of("mirror.example", "quay.io").contains(host),
                null,
                HubMirror.of(Map.of(PREFIX, "mirror.example/hub/")),
                new Retries(new FakeTime()));

        assertThat(images.availability(List.of("rancher/k3s:v1")).values())
                .containsExactly(Images.ImageAvailability.REGISTRY);
        images.obtain(List.of("docker.io/rancher/k3s:v1", "quay.io/thing:2"), true, new RecordedProgress());
        assertThat(programs.commands("docker pull"))
                .containsExactlyInAnyOrder(
                        "docker pull mirror.example/hub/rancher/k3s:v1", "docker pull quay.io/thing:2");
        assertThat(engine).containsExactly("docker.io/rancher/k3s:v1");
    }

    @Test
    void debootstrapGoesWhereAptGoes() {
        var programs = new FakePrograms().installed("apt-get", "apt-config");
        programs.prints("apt-get indextargets", "http://me:secret@apt.example/debian\nhttp://apt.example/debian/");
        programs.prints("apt-config dump", "http://cacher:3142");
        assertThat(new AptSettings(programs).mirror()).contains("http://apt.example/debian/");
        assertThat(new AptSettings(programs).proxy()).contains("http://cacher:3142");
        programs.prints("apt-config dump", "DIRECT");
        assertThat(new AptSettings(programs).proxy()).isEmpty();
        assertThat(new AptSettings(programs.removed("apt-get")).mirror()).isEmpty();
    }

    @Test
    void withoutOneNothingChanges() {
        assertThat(HubMirror.of(Map.of()).source("busybox:1")).isEqualTo("busybox:1");
        assertThat(HubMirror.of(Map.of(PREFIX, "mirror.example")).source("library/busybox:1"))
                .isEqualTo("mirror.example/busybox:1");
    }
}
