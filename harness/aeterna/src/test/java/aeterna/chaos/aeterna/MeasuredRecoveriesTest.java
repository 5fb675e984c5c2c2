package aeterna.chaos.aeterna;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.aeterna.deploy.StackManifests;
import aeterna.chaos.floor.Configuration;
import aeterna.chaos.floor.Formula;
import aeterna.chaos.manifest.ManifestModel;
import aeterna.chaos.model.FailureMode;
import aeterna.chaos.stack.Profile;
import aeterna.chaos.topology.NodeTimersFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

/** Compares floors with measured recovery times: no recovery is faster than its floor, and the fastest is close to it. */
class MeasuredRecoveriesTest {
    private static final Path STACK = Path.of("stack");
    private static final Duration NEAR = Duration.ofSeconds(3);
    private static final int ENOUGH = 10;

    private static Formula formula(String object) {
        var objects = StackManifests.of(
                        AeternaStack.DEFINITION, STACK, Profile.read(STACK, "recommended"), StackImages.of())
                .objects();
        var timers = new NodeTimersFile(Path.of("kind-config/node-timers.yaml")).read("tuned");
        return new Configuration(new ManifestModel(objects), timers)
                .formulas().stream()
                        .filter(formula -> formula.object().equals(object))
                        .findFirst()
                        .orElseThrow();
    }

    /** Recovery times of the slowest client on the profile {@code recommended}, shortest first. */
    private static List<Duration> measured(String fault) {
        return JsonMapper.shared()
                .readTree(Path.of("harness/aeterna/src/test/resources/measured-recovery-ms.json"))
                .path(fault)
                .valueStream()
                .map(millis -> Duration.ofMillis(millis.asLong()))
                .sorted()
                .toList();
    }

    /** Measured once with Qdrant 1.18.3. The benchmarks of this fault are of a stand-in that had shorter timers. */
    @Test
    void theStallOfQdrantItselfLiesBetweenFloorAndCeiling() {
        var recovery = formula("StatefulSet/aeterna-qdrant").after(FailureMode.FROZEN);

        assertThat(Duration.ofMillis(20_400))
                .isBetween(recovery.least().total(), recovery.most().total());
    }

    @ParameterizedTest
    @CsvSource({
        "qdrant-leader-killed, StatefulSet/aeterna-qdrant, ABRUPT",
        "cache-primary-killed, StatefulSet/aeterna-dragonfly, ABRUPT",
        "cache-primary-deleted, StatefulSet/aeterna-dragonfly, ANNOUNCED",
        "api-replica-deleted, Deployment/aeterna, ANNOUNCED",
        "api-node-powered-off, Deployment/aeterna, SILENT"
    })
    void noFloorIsAboveTheFastestRecoveryNorFarBelowIt(String fault, String object, FailureMode failureMode) {
        var measured = measured(fault);
        var floor = formula(object).after(failureMode).least();

        assertThat(measured).hasSizeGreaterThanOrEqualTo(ENOUGH);
        assertThat(measured.get(0))
                .as(floor.toString())
                .isBetween(floor.total(), floor.total().plus(NEAR));
    }
}
