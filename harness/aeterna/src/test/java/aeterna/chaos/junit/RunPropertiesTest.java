package aeterna.chaos.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import aeterna.chaos.fault.catalog.FaultCatalog;
import aeterna.chaos.image.ImageMode;
import aeterna.chaos.model.Problem;
import aeterna.chaos.report.Reports;
import aeterna.chaos.report.RunDirectory;
import aeterna.chaos.wiring.RunRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Properties;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each property, held against what it asks for. */
class RunPropertiesTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    @TempDir
    private Path folder;

    private static RunRequest request(String name, String value) {
        var properties = new Properties();
        properties.setProperty(name, value);
        return RunProperties.request(properties, List.of(MINUTE));
    }

    @Test
    void aScenarioRunsOnAnyTopologyWithItsZones() {
        var north = request("chaos.topology", "harness/base/src/test/resources/topologies/web-shop-with-ingress.yaml");
        ScenarioExtension.requireTopology(getClass(), "three-zones", north);
        ScenarioExtension.requireTopology(getClass(), "", request("chaos.topology", "two-zones"));
        assertThatThrownBy(() -> ScenarioExtension.requireTopology(
                        getClass(), "three-zones", request("chaos.topology", "two-zones")))
                .isInstanceOf(Problem.class)
                .hasMessageContaining(
                        "needs the topology three-zones or one with as many zones, but the run uses two-zones");
    }

    @Test
    void autoTrialsHaveABudget() {
        var properties = new Properties();
        properties.setProperty("chaos.trials", "auto");
        properties.setProperty("chaos.trialBudget", "60s");
        assertThat(RunProperties.request(properties, List.of()).trials().budget())
                .contains(MINUTE);
    }

    @Test
    void bothSpellingsOfTheFlavorPropertyMeanTheSame() {
        for (var prefix : List.of("chaos.flavor.", "chaos.flavour.")) {
            var properties = new Properties();
            properties.setProperty(prefix + "opal", "real");
            assertThat(RunProperties.request(properties, List.of())
                            .stack()
                            .flavours()
                            .flavours())
                    .containsEntry("opal", "real");
        }
    }

    @Test
    void aProviderIsChosenByItsNameOrLeftToTheHarness() {
        assertThat(request("chaos.provider", "auto").testbed().provider()).isEqualTo("k3s");
        assertThatThrownBy(() -> request("chaos.provider", "kidn")).isInstanceOfSatisfying(Problem.class, unknown -> {
            assertThat(unknown).hasMessage("unknown provider 'kidn'");
            assertThat(unknown.remedy()).isEqualTo("Did you mean kind?");
        });
    }

    private static Arguments fills(String name, String value, Function<RunRequest, Object> field, Object expected) {
        return arguments(name, value, field, expected);
    }

    static Stream<Arguments> properties() {
        var home = Path.of("").toAbsolutePath();
        return Stream.of(
                fills("testbed", "other", request -> request.testbed().name(), "other"),
                fills(
                        "topology",
                        "two-zones",
                        request -> request.testbed().topology().name(),
                        "two-zones"),
                fills("timers", "stock", request -> request.testbed().timers().name(), "stock"),
                fills("provider", "kind", request -> request.testbed().provider(), "kind"),
                fills("images", "offline", RunRequest::images, ImageMode.OFFLINE),
                fills(
                        "profile",
                        "as-documented",
                        request -> request.stack().profile().name(),
                        "as-documented"),
                // The profile says what is not said otherwise.
                fills(
                        "profile",
                        "as-documented",
                        request -> request.testbed().topology().name(),
                        "two-zones"),
                fills(
                        "profile",
                        "as-documented",
                        request -> request.testbed().timers().name(),
                        "stock"),
                fills(
                        "flavour.opal",
                        "real",
                        request -> request.stack().flavours().flavours().get("opal"),
                        "real"),
                fills(
                        "image.qdrant",
                        "q:1",
                        request -> request.stack().flavours().images().get("qdrant"),
                        "q:1"),
                fills(
                        "operator.cache",
                        "file",
                        request -> request.stack().flavours().operators().get("cache"),
                        "file"),
                fills("steadyWithin", "60s", request -> request.stack().steadyWithin(), MINUTE),
                fills("keep", "true", request -> request.stack().keep(), true),
                fills("seed", "42", request -> request.trials().seed(), OptionalLong.of(42)),
                fills("trials", "5", request -> request.trials().number(), 5),
                fills("repeatVoid", "false", request -> request.trials().repeatVoid(), false),
                fills("healAfter", "60s", request -> request.trials().healAfter(), Optional.of(MINUTE)),
                fills("dryRun", "true", request -> request.trials().dryRun(), true),
                fills(
                        "reports",
                        "elsewhere",
                        request -> request.report().reports(),
                        new Reports(home.resolve("elsewhere"))),
                fills(
                        "pushMetrics",
                        "http://gateway:9091/metrics/job/x",
                        request -> request.report()
                                .pushMetrics()
                                .map(push -> push.url().toString()),
                        Optional.of("http://gateway:9091/metrics/job/x")),
                fills("faults", "freeze-pod", RunRequest::faults, List.of("freeze-pod")),
                fills("planned", "40s,1m", RunRequest::planned, List.of(Duration.ofSeconds(40), MINUTE)),
                fills("planned", "", RunRequest::planned, List.of()));
    }

    @ParameterizedTest(name = "{0}={1}")
    @MethodSource("properties")
    void aPropertyFillsItsField(String name, String value, Function<RunRequest, Object> field, Object expected) {
        assertThat(field.apply(request("chaos." + name, value))).isEqualTo(expected);
        assertThat(field.apply(request("chaos.monkey.other", value))).isNotEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"chaos.gaet", "chaos.into", "chaos.context", "chaos.image", "chaos.tryfix"})
    void aPropertyThatNothingReadsIsRefused(String name) {
        assertThatThrownBy(() -> request(name, "true"))
                .isInstanceOf(Problem.class)
                .hasMessageContaining(name);
    }

    @Test
    void aRunThatIsToBeContinuedIsFoundInTheProjectsFolder() throws IOException {
        for (var name : List.of("stack", "kind-config")) {
            Files.createSymbolicLink(folder.resolve(name), Path.of(name).toAbsolutePath());
        }
        Files.writeString(
                Files.createDirectories(folder.resolve("reports/run-1")).resolve("history.jsonl"), "");
        var properties = new Properties();
        properties.setProperty("chaos.home", folder.toString());
        properties.setProperty("chaos.resume", "run-1");
        var request = RunProperties.request(properties, List.of());
        assertThat(request.home()).isEqualTo(folder);
        assertThat(request.report().into()).contains(new RunDirectory(folder.resolve("reports/run-1")));
        properties.setProperty("chaos.resume", "run-2");
        assertThatThrownBy(() -> RunProperties.request(properties, List.of()))
                .isInstanceOf(Problem.class)
                .hasMessageContaining("there is no run 'run-2'");
    }

    @Test
    void whatIsNotSaidIsTheUsual() {
        var request = RunProperties.request(new Properties(), List.of(MINUTE));
        assertThat(request.testbed().name()).isEqualTo("aeterna-chaos");
        assertThat(request.testbed().topology().name()).isEqualTo("three-zones");
        assertThat(request.testbed().timers().name()).isEqualTo("tuned");
        assertThat(request.images()).isEqualTo(ImageMode.AUTO);
        assertThat(request.stack().profile().name()).isEqualTo("recommended");
        assertThat(request.stack().steadyWithin()).isEqualTo(Duration.ofMinutes(6));
        assertThat(request.trials().number()).isEqualTo(1);
        assertThat(request.report().reports().path())
                .isEqualTo(Path.of("reports").toAbsolutePath());
        assertThat(request.faults()).isEqualTo(FaultCatalog.named(""));
        assertThat(request.planned()).containsExactly(MINUTE);
    }
}
