package aeterna.chaos.fault.parts;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.fakes.FakeCluster;
import aeterna.chaos.fakes.ForeignTestbed;
import aeterna.chaos.model.Observation;
import aeterna.chaos.model.Observation.Extent;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Where a testbed shows no processes, the API server's word is taken, and called that. */
class PodsGoneWitnessTest {
    private final FakeCluster cluster = new FakeCluster();
    private final PodsGoneWitness witness = new PodsGoneWitness(
            new ForeignTestbed(cluster), List.of(cluster.pod("api-1", "worker", Map.of())), cluster.pods());

    @Test
    void aPodThatIsThereOrStillTerminatingHasNotEnded() {
        assertThat(witness.look().seen()).isEqualTo(Extent.NOTHING);
        cluster.change("api-1", false, true, "api-1-1", 0);
        assertThat(witness.look().seen()).isEqualTo(Extent.PARTLY);
    }

    @Test
    void aPodThatTheApiServerHasForgottenIsGone() {
        cluster.pods.remove("api-1");
        assertThat(witness.look())
                .isEqualTo(new Observation(
                        Extent.LANDED, "aeterna/api-1 (uid api-1-1) is gone, according to the API server only"));
    }
}
