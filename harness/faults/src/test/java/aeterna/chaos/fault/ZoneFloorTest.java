package aeterna.chaos.fault;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.fakes.FakeWorld;
import aeterna.chaos.model.BlastRadius;
import aeterna.chaos.model.FailureMode;
import aeterna.chaos.model.Floor;
import aeterna.chaos.model.Target;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

class ZoneFloorTest {
    private static final Floor FAILOVER = new Floor(List.of(new Floor.Part("lease", Duration.ofMinutes(2))));

    private final Targets targets = Targets.on(new FakeWorld().testbed());

    private record LeaderInZoneA() implements Target {
        @Override
        public BlastRadius resolve(RandomGenerator random) {
            return BlastRadius.of(List.of("aeterna/app-1"), List.of(), List.of());
        }

        @Override
        public Optional<Floor> floor(FailureMode failureMode) {
            return Optional.of(FAILOVER);
        }
    }

    @Test
    void theZoneOfTheLeaderWaitsForItsFailover() {
        assertThat(targets.zone("zone-a", new LeaderInZoneA()).floor(FailureMode.SILENT))
                .contains(FAILOVER);
    }

    @Test
    void anotherOneDoesNot() {
        assertThat(targets.zone("zone-b", new LeaderInZoneA()).floor(FailureMode.SILENT))
                .isEqualTo(targets.zone("zone-b").floor(FailureMode.SILENT));
    }

    /** In zone-a and others; no commit does without any of them. */
    private record NeededStandbys() implements Target {
        @Override
        public BlastRadius resolve(RandomGenerator random) {
            return BlastRadius.of(List.of("aeterna/app-1", "aeterna/app-2", "aeterna/app-3"), List.of(), List.of());
        }

        @Override
        public Optional<Floor> floor(FailureMode failureMode) {
            return Optional.of(new Floor(List.of(new Floor.Part("lost instance returns", Floor.NEVER))));
        }
    }

    @Test
    void aZoneWaitsForTheSlowestOfThoseWhoHaveAPodThere() {
        for (var zone : List.of("zone-a", "zone-b")) {
            assertThat(targets.zone(zone, new LeaderInZoneA(), new NeededStandbys())
                            .floor(FailureMode.SILENT)
                            .map(Floor::never))
                    .contains(true);
        }
    }

    @Test
    void onlyASilentNodeWaitsToBeDetected() {
        var node = targets.anyWorker();
        assertThat(PowerOffNode.of(node).nodeDetection(targets.testbed()).map(Floor::total))
                .contains(Duration.ofSeconds(40));
        assertThat(DrainNode.of(node, Duration.ofMinutes(1)).nodeDetection(targets.testbed()))
                .isEmpty();
    }
}
