package aeterna.chaos.doctor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.doctor.Footprint.NodeKind;
import aeterna.chaos.doctor.Footprint.StackImage;
import aeterna.chaos.fakes.FakePrograms;
import aeterna.chaos.image.Recipes;
import aeterna.chaos.model.Problem;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Optional;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HeadroomTest {
    private static final OptionalDouble UNKNOWN = OptionalDouble.empty();
    private static final Recipes RECIPES = Recipes.read(Path.of("images"));

    private final FakePrograms programs =
            new FakePrograms().installed("docker").prints("docker info", "4 " + (16L << 30));
    private final Headroom headroom = new Headroom(
            new EngineProbe(programs, RECIPES), Optional.of(() -> programs.prints("docker image inspect", "sha256:1")));

    private void engine(int cpus, long memory, long disk) {
        programs.prints(
                "docker run",
                "{cpus: %d, memory_available: %d, disk_free: %d}".formatted(cpus, memory << 30, disk << 30));
    }

    @Test
    void aSmallVmIsRefusedBeforeAnythingIsBuilt() {
        programs.prints("docker info", "2 " + (1L << 30));
        assertThatThrownBy(() -> headroom.require(7, true))
                .hasMessageContaining("1.0 GiB in total")
                .isInstanceOfSatisfying(
                        Problem.class, problem -> assertThat(problem.remedy()).contains("colima start"));
        assertThat(programs.commands("docker run")).isEmpty();
    }

    private static Footprint stack(NodeKind kind, int images, OptionalDouble size) {
        return new Footprint(7, kind, Collections.nCopies(images, new StackImage(kind == NodeKind.UPSTREAM, size)));
    }

    @Test
    void onlyTooLittleMemoryForTheNodesIsRefused() {
        engine(2, 2, 50);
        headroom.require(7, true);
        assertThat(headroom.warnings(stack(NodeKind.OURS, 14, UNKNOWN)))
                .singleElement()
                .asString()
                .contains("may not have enough memory", "2.0 GiB available", "3.6 GiB are needed");
        assertThat(headroom.warnings(stack(NodeKind.OURS, 0, UNKNOWN))).isEmpty();
        assertThatThrownBy(() -> headroom.require(20, false)).hasMessageContaining("20 nodes");
    }

    @Test
    void upstreamsImagesNeedMore() {
        engine(2, 6, 14);
        assertThat(headroom.warnings(stack(NodeKind.OURS, 14, UNKNOWN))).isEmpty();
        assertThat(headroom.warnings(stack(NodeKind.UPSTREAM, 14, UNKNOWN)))
                .satisfiesExactly(
                        memory ->
                                assertThat(memory).contains("6.9 GiB are needed by estimate", "--image-source offline"),
                        disk -> assertThat(disk).contains("14.0 GiB free", "18.7 GiB are needed by estimate"));
    }

    @Test
    void theEstimateFollowsTheNumberAndTheSizeOfTheImages() {
        engine(2, 6, 14);
        assertThat(headroom.warnings(stack(NodeKind.UPSTREAM, 1, OptionalDouble.of(0.15))))
                .isEmpty();
        assertThat(headroom.warnings(stack(NodeKind.UPSTREAM, 1, OptionalDouble.of(2))))
                .singleElement()
                .asString()
                .contains("21.7 GiB are needed");
    }

    @Test
    void runningNodesDoNotCountAgain() {
        assertThat(stack(NodeKind.RUNNING, 1, OptionalDouble.of(1)).text())
                .isEqualTo("0.2 GiB of memory, 6.3 GiB of disk");
    }

    @ParameterizedTest
    @CsvSource({"2, 1, do not have enough disk", "1, 50, not enough CPUs"})
    void tooLittleDiskOrCpuIsRefused(int cpus, int disk, String message) {
        engine(cpus, 12, disk);
        assertThatThrownBy(() -> headroom.require(7, true)).hasMessageContaining(message);
    }

    @Test
    void anEngineThatCannotBeMeasuredIsNotAdmitted() {
        programs.fails("docker run", "no space left on device");
        assertThatThrownBy(() -> headroom.require(7, true)).hasMessageContaining("no space left");
    }
}
