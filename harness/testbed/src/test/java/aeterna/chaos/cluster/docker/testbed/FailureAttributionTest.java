package aeterna.chaos.cluster.docker.testbed;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.model.Problem;
import com.github.dockerjava.api.exception.ConflictException;
import com.github.dockerjava.api.exception.InternalServerErrorException;
import java.util.List;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;

class FailureAttributionTest {
    private static final long PLENTY = 1L << 40;

    private final Problem notReady = new Problem("nodes not Ready within 360 s", "Stop other programs.");
    private final FailureAttribution onGoodMachine = new FailureAttribution(() -> PLENTY, () -> {});

    private static Problem notStarted(Exception cause) {
        return new Problem("the testbed's containers did not start", "", new IllegalStateException(cause));
    }

    @Test
    void onAGoodMachineTheNodesAreBlamed() {
        assertThat(onGoodMachine.outsideNodes(notReady)).isEmpty();
        assertThat(onGoodMachine.outsideNodes(notStarted(new ConflictException("container is not running"))))
                .isEmpty();
    }

    @Test
    void aFullDiskIsNamedHoweverItShows() {
        LongSupplier unmeasurable = () -> {
            throw new Problem("Docker failed to run netops: no space left on device", "");
        };
        assertThat(List.of(
                        onGoodMachine.outsideNodes(new Problem("write /bin/k3s: No space left on device", "")),
                        new FailureAttribution(() -> 4096, () -> {}).outsideNodes(notReady),
                        new FailureAttribution(unmeasurable, () -> {}).outsideNodes(notReady)))
                .allSatisfy(outside -> {
                    assertThat(outside.orElseThrow()).hasMessageStartingWith("the disk is full: ");
                    assertThat(outside.orElseThrow().remedy()).startsWith("Free some disk space");
                });
    }

    @Test
    void aFailedRegistryIsNamedInsteadOfItsConsequence() {
        var ended = new Problem("the testbed's registry ended", "");
        var attribution = new FailureAttribution(() -> PLENTY, () -> {
            throw ended;
        });
        assertThat(attribution.outsideNodes(notReady)).containsSame(ended);
    }

    @Test
    void whatDockerRefusesIsNoFailureOfTheNodes() {
        for (var failed : List.of(
                notStarted(new InternalServerErrorException("error while creating mount source path")),
                new Problem("kind failed to create the cluster: Mounts denied", ""),
                new Problem("Bind for 127.0.0.1:30910 failed: port is already allocated", ""))) {
            assertThat(onGoodMachine.outsideNodes(failed)).containsSame(failed);
        }
    }

    @Test
    void neitherIsADockerThatHasStopped() {
        LongSupplier gone = () -> {
            throw new Problem("Docker did not respond", "");
        };
        assertThat(new FailureAttribution(gone, () -> {}).outsideNodes(notReady))
                .containsSame(notReady);
    }
}
