package aeterna.chaos.cluster.docker.testbed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.fakes.FakeTime;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Progress;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DockerProviderTest {
    private static final String PORT_TAKEN = "Bind for 127.0.0.1:30910 failed: port is already allocated";

    private final AtomicInteger tries = new AtomicInteger();

    /** Docker's own words, once in a dozen times: "failed to remove root filesystem … directory not empty". */
    @Test
    void aNodeThatDockerCannotRemoveYetIsRemovedALittleLater() {
        DockerProvider.insist(new FakeTime(), () -> refuse(2));
        assertThat(tries).hasValue(3);
    }

    @Test
    void whoRefusesForGoodIsHeard() {
        assertThatThrownBy(() -> DockerProvider.insist(new FakeTime(), () -> refuse(Integer.MAX_VALUE)))
                .isInstanceOf(Problem.class)
                .hasMessage("directory not empty");
        assertThat(tries.get()).isBetween(10, 1000);
    }

    @Test
    void aCreationThatLosesAPortIsRepeated() {
        assertThat(FreePorts.retrying(Progress.none(), () -> create(2, PORT_TAKEN)))
                .isEqualTo("created");
    }

    @ParameterizedTest
    @CsvSource({PORT_TAKEN + ", 3", "no space left on device, 1"})
    void aCreationThatKeepsFailingEndsWithItsError(String error, int attempts) {
        assertThatThrownBy(() -> FreePorts.retrying(Progress.none(), () -> create(3, error)))
                .hasMessage(error);
        assertThat(tries).hasValue(attempts);
    }

    private String create(int failures, String error) {
        if (tries.incrementAndGet() <= failures) {
            throw new Problem(error, "Try again.");
        }
        return "created";
    }

    private void refuse(int times) {
        if (tries.incrementAndGet() <= times) {
            throw new Problem("directory not empty", "Try again.");
        }
    }
}
