package aeterna.chaos.cli.options;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.aeterna.deploy.RealFlavours;
import aeterna.chaos.aeterna.plan.AeternaPlan;
import aeterna.chaos.fakes.FakeCluster;
import aeterna.chaos.fakes.FakeMachines;
import aeterna.chaos.fakes.FakePrograms;
import aeterna.chaos.fakes.FakeProvider;
import aeterna.chaos.image.ImageMode;
import aeterna.chaos.image.Recipe;
import aeterna.chaos.image.Recipes;
import aeterna.chaos.plan.FlavourChoice;
import aeterna.chaos.process.Output;
import aeterna.chaos.session.Harness;
import aeterna.chaos.session.StackRequest;
import aeterna.chaos.session.TestbedDefaults;
import aeterna.chaos.stack.Profile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TestbedPlanTest {
    private static final Path HOME = Path.of("").toAbsolutePath();
    private static final Profile PROFILE = Profile.read(HOME.resolve("stack"), AeternaPlan.PROFILE);

    private final FakePrograms programs = new FakePrograms().installed("docker");
    private final FakeProvider provider = new FakeProvider(new FakeCluster().on(new FakeMachines("node-1")));

    private ImageMode mode = ImageMode.OFFLINE;

    private List<String> plan(String topology, boolean stack) {
        return TestbedPlan.lines(
                new Harness(HOME, "second", mode, programs, Map.of()),
                provider,
                TestbedDefaults.request(HOME, PROFILE, "second", topology, "", remark -> {}),
                stack
                        ? Optional.of(new StackRequest(PROFILE, FlavourChoice.none(), Duration.ofMinutes(1), false))
                        : Optional.empty());
    }

    @Test
    void saysWhatWouldBeMadeAndMakesNothing() {
        var node = Recipes.read(HOME.resolve("images")).get("node").tag();
        programs.prints("docker image ls", node + " <none>@<none>\n");

        assertThat(plan("two-zones", false))
                .anyMatch(line ->
                        line.startsWith("testbed second, topology two-zones," + " node timers tuned: would be "))
                .containsSequence(
                        "nodes   node-0 is the control plane, outside all zones",
                        "        node-1, node-3 in zone-a",
                        "        node-2 in zone-b")
                .contains(
                        "images  in Docker: node",
                        "images  to be built: base, busybox, coredns, local-path, metrics-server, netops, pause, registry",
                        "needs   0.6 GiB of memory, 0.6 GiB of disk")
                .anyMatch(line -> line.startsWith("ports   127.0.0.1:6443 for the API server; node ports 30"));
        assertThat(provider.acts).isEmpty();
        assertThat(programs.commands())
                .allMatch(command -> command.matches("docker (image ls|info|context inspect) .*"));

        assertThat(plan("two-zones", true))
                .contains("needs   3.1 GiB of memory, 6.1 GiB of disk")
                .anyMatch(line -> line.contains("postgres") && line.contains("metrics-server"));
    }

    /** With all of them in the engine, no registry is asked. */
    private void upstreamsImagesAreThere() {
        var recipes = Recipes.read(HOME.resolve("images"));
        var references = Stream.concat(
                recipes.names().stream().flatMap(name -> recipes.get(name).real().stream()),
                RealFlavours.read(HOME.resolve("stack")).components().values().stream()
                        .flatMap(component -> component.images().values().stream()));
        programs.prints("docker image ls", references.collect(Collectors.joining("\n")));
    }

    @Test
    void whatIsNeededDependsOnWhoseImagesRun() {
        upstreamsImagesAreThere();
        assertThat(plan("three-zones", true)).anyMatch(line -> line.startsWith("needs   3.6 GiB of memory, 9."));

        mode = ImageMode.AUTO;
        assertThat(plan("three-zones", true)).contains("needs   6.9 GiB of memory, 18.2 GiB of disk");
        assertThat(plan("three-zones", false)).contains("needs   3.0 GiB of memory, 2.1 GiB of disk");
    }

    @Test
    void withUpstreamsImagesNothingIsBuiltThatNeedsRootOrPip() {
        upstreamsImagesAreThere();

        assertThat(ImageNeeds.unbuilt(HOME, programs, Map.of()))
                .noneMatch(recipe ->
                        recipe.debootstrap().isPresent() || !recipe.wheels().isEmpty())
                .extracting(Recipe::name)
                .contains("netops", "api");
    }

    @Test
    void aTopologyWithTooFewWorkersForTheStackIsRefusedBeforeItIsMade() {
        var racks = "harness/base/src/test/resources/topologies/kafka-racks.yaml";
        assertThat(plan(racks, true))
                .last()
                .asString()
                .startsWith("up would fail: the stack does not fit on the topology " + racks
                        + ": aeterna-postgres stays Pending: the required anti-affinity allows 2 of 3 pods; ");
        assertThat(plan(racks, false)).noneMatch(line -> line.contains("does not fit"));
    }

    @Test
    void aCustomStackIsNotPlannedWithTheImagesOfTheBuiltInStack() {
        var custom = StackRequest.own(Path.of("examples/website/stack.yaml"), List.of(), Duration.ofMinutes(1), false);
        programs.prints("docker image ls", "");
        assertThat(TestbedPlan.lines(
                        new Harness(HOME, "second", mode, programs, Map.of()),
                        provider,
                        TestbedDefaults.request(HOME, custom.profile(), "second", "", "", remark -> {}),
                        Optional.of(custom)))
                .anyMatch(line -> line.contains("coredns"))
                .noneMatch(line -> line.contains("qdrant") || line.contains("metrics-server"));
    }

    @Test
    void withoutAnEngineItSaysTheRest() {
        programs.when("docker", invocation -> new Output(1, "", "Cannot connect to the Docker daemon"));
        assertThat(plan("two-zones", false))
                .anyMatch(line -> line.startsWith("not checked: "))
                .anyMatch(line -> line.startsWith("nodes   "))
                .noneMatch(line -> line.startsWith("images"));
    }
}
