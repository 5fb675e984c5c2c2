package aeterna.chaos.aeterna;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.cluster.NodeTimersFile;
import aeterna.chaos.fakes.StackImages;
import aeterna.chaos.floor.Configuration;
import aeterna.chaos.floor.Formula;
import aeterna.chaos.model.FailureMode;
import aeterna.chaos.stack.Profile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Floors against every measured recovery of the same software ({@code reports/bench}): none was faster, and the fastest is near. */
class MeasuredRecoveriesTest {
    private static final Path STACK = Path.of("stack");
    private static final Duration NEAR = Duration.ofSeconds(3);
    private static final int ENOUGH = 10;

    private static Formula formula(String object) {
        var objects = AeternaStack.DEFINITION
                .manifests(STACK, Profile.read(STACK, "recommended"), StackImages.of())
                .objects();
        var timers = new NodeTimersFile(Path.of("kind-config/node-timers.yaml")).read("tuned");
        return new Configuration(objects, timers)
                .formulas().stream()
                        .filter(formula -> formula.object().equals(object))
                        .findFirst()
                        .orElseThrow();
    }

    /** How long the slowest client was not served, each time that such a fault was survived. */
    private static List<Duration> measured(String fault) {
        try (var files = Files.newDirectoryStream(Path.of("reports/bench"), "catalogue-*.json")) {
            var runs = Stream.<JsonNode>builder();
            files.forEach(file -> runs.add(JsonMapper.shared().readTree(file.toFile())));
            return runs.build()
                    .filter(run -> run.path("profile").asString("").equals("recommended"))
                    .flatMap(run -> run.path("scenarios").valueStream())
                    .filter(scenario -> scenario.path("fault").asString("").startsWith(fault))
                    .flatMap(scenario -> scenario.path("promises").valueStream())
                    .filter(promise -> promise.path("promise").asString("").matches("served again within \\d+ s"))
                    .filter(promise -> promise.path("measured_ms").isNumber()
                            && !promise.path("because").asString("").contains("still not served"))
                    .map(promise ->
                            Duration.ofMillis(promise.path("measured_ms").asLong()))
                    .sorted()
                    .toList();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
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
        "kill the pod of the Qdrant leader abruptly, StatefulSet/aeterna-qdrant, ABRUPT",
        "kill the pod of the cache's primary abruptly, StatefulSet/aeterna-dragonfly, ABRUPT",
        "kill the pod of the cache's primary gracefully, StatefulSet/aeterna-dragonfly, ANNOUNCED",
        "kill the pod of an API replica gracefully, Deployment/aeterna, ANNOUNCED",
        "'kill the pod of an API replica abruptly, and 60 s later power off', Deployment/aeterna, SILENT"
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
