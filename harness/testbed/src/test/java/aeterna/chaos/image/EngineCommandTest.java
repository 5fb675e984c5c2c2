package aeterna.chaos.image;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.fakes.FakePrograms;
import org.junit.jupiter.api.Test;

class EngineCommandTest {
    private final FakePrograms programs = new FakePrograms().installed("docker");

    /** By their longer names alone, images that are there would be built again. */
    @Test
    void podmanPutsARegistrysNameBeforeAll() {
        programs.prints(
                "docker image ls",
                "localhost/aeterna-chaos/node:1 localhost/aeterna-chaos/node@sha256:1\n"
                        + "docker.io/library/busybox:1 docker.io/library/busybox@sha256:2");
        assertThat(new EngineCommand(programs).references())
                .contains("aeterna-chaos/node:1", "localhost/aeterna-chaos/node:1", "busybox:1", "busybox@sha256:2");
    }

    @Test
    void podmansOwnCommandDoesNotTellWhereImagesAre() {
        programs.fails("docker info", "Error: template: can't evaluate field DockerRootDir");
        assertThat(new EngineCommand(programs).root()).isEmpty();
    }
}
