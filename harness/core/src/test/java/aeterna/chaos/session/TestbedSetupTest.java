package aeterna.chaos.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.Provider;
import aeterna.chaos.cluster.state.PodImages;
import aeterna.chaos.fakes.FakeCluster;
import aeterna.chaos.fakes.FakeMachines;
import aeterna.chaos.fakes.FakePrograms;
import aeterna.chaos.fakes.FakeProvider;
import aeterna.chaos.fakes.ForeignTestbed;
import aeterna.chaos.format.RunOption;
import aeterna.chaos.format.RunOptions;
import aeterna.chaos.image.Recipes;
import aeterna.chaos.journal.Watcher;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Progress;
import aeterna.chaos.model.Undo;
import aeterna.chaos.time.Timekeeper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TestbedSetupTest {
    private static final Path HOME = Path.of("").toAbsolutePath();
    private static final String NGINX =
            Recipes.read(HOME.resolve("images")).get("nginx").tag();

    private final FakeMachines machines = new FakeMachines("node-1");
    private final FakeCluster warm = new FakeCluster();
    private final FakeProvider provider = new FakeProvider(warm.on(machines));
    private final FakePrograms programs = new FakePrograms();
    private final List<String> told = new ArrayList<>();

    @TempDir
    private Path state;

    private Harness harness;
    private TestbedSetup setup;

    @BeforeEach
    void prepare() throws IOException {
        warm.objects.put("APIService/v1beta1.metrics.k8s.io", "{}");
        warm.objects.put("Deployment/local-path-provisioner", "{}");
        harness = new Harness(HOME, "fake", programs, Map.of("XDG_CACHE_HOME", state.toString())) {
            @Override
            public Provider provider(StackRequest stack, Progress progress) {
                return provider;
            }
        };
        var file = Files.writeString(state.resolve("shop.yaml"), """
            stack: shop
            deploy: web.yaml
            clients: {web: {tcp: "web:80"}}
            promises: {recoveryTime: 30s, redundancyTime: 3m}
            """);
        Files.copy(HOME.resolve("examples/maven-project/website.yaml"), state.resolve("web.yaml"));
        var stack = StackRequest.own(file, List.of(), Duration.ofMinutes(1), false);
        setup = new TestbedSetup(
                harness,
                TestbedDefaults.request(HOME, stack.profile(), "fake", "", "", told::add),
                stack,
                Timekeeper.system(),
                Progress.none(),
                told::add);
    }

    @Test
    void aWarmTestbedIsReservedAndRidOfWhatAnEarlierRunLeft() {
        harness.journal(Timekeeper.system(), Watcher.none())
                .announce("fake", "freeze node-1", List.of(new Undo.Thaw(new TreeSet<>(List.of("node-1")))));

        assertThat(setup.up(false).name()).isEqualTo("fake");
        assertThat(provider.acts).containsExactly("reserve for WORK", "up fake");
        assertThat(machines.acts()).containsExactly("thaw [node-1]");
        assertThat(told).last().asString().startsWith("rolled back: freeze node-1 (started ");

        setup.close();
        assertThat(provider.acts).endsWith("release");
    }

    /** Docker has the stack's image, of 1 GiB, and 1 GiB of free disk. */
    private void dockerIsNearlyFull() {
        var netops = Recipes.read(HOME.resolve("images")).get("netops").tag();
        programs.installed("docker")
                .prints("docker version", "amd64")
                .prints("docker image ls", netops + "\n" + NGINX)
                .prints("docker image inspect", "sha256:1 linux/amd64")
                .prints("docker image inspect --format {{.Size}}", String.valueOf(1L << 30))
                .prints("docker run", "{cpus: 2, memory_available: %d, disk_free: %d}".formatted(8L << 30, 1L << 30));
    }

    @Test
    void aWarmTestbedIsCheckedForTheImagesThatItLacks() {
        dockerIsNearlyFull();
        setup.up(true);
        assertThat(told).last().asString().contains("1.0 GiB free, and 6.3 GiB are needed by estimate");
    }

    @Test
    void imagesThatRunAlreadyNeedNoRoom() {
        dockerIsNearlyFull();
        warm.podImages.put(
                "web",
                new PodImages(
                        warm.pod("web", "node-1", Map.of()),
                        List.of(new PodImages.ContainerImage(NGINX, "", "")),
                        List.of(),
                        List.of()));
        setup.up(true);
        assertThat(told).noneMatch(line -> line.contains("GiB"));
        assertThat(programs.commands("docker run")).isEmpty();
    }

    @Test
    void aTestbedThatAnotherProcessKeepsIsLeftAlone() {
        provider.keptByOthers = 1;
        assertThatThrownBy(() -> setup.up(false)).isInstanceOf(Problem.class);
        setup.close();
        assertThat(provider.acts).isEmpty();
    }

    @Test
    void aTestbedIsReplacedOnlyIfTheHarnessDeployedItsWorkloads() {
        provider.unusable = Optional.of("it has other timers");
        warm.pod("kube-system", "dns", "node-1", Map.of());
        warm.pod("legacy", "db", "node-1", Map.of());
        warm.objects.put("Namespace/legacy", "{\"metadata\": {\"managedFields\": [{\"manager\": \"helm\"}]}}");

        assertThatThrownBy(() -> setup.up(false)).isInstanceOf(Problem.class).hasMessageContaining("legacy");
        assertThat(provider.acts).containsExactly("reserve for WORK");

        warm.objects.compute("Namespace/legacy", (id, text) -> text.replace("helm", Cluster.FIELD_MANAGER));
        setup.up(false);
        assertThat(provider.acts).endsWith("up fake");
    }

    @Test
    void theTestbedOfAStackWithoutDeployIsNeverReplaced() throws IOException {
        var file = state.resolve("shop.yaml");
        Files.writeString(file, Files.readString(file).replace("deploy: web.yaml", ""));
        var stack = StackRequest.own(file, List.of(), Duration.ofMinutes(1), false);
        var request = TestbedDefaults.request(HOME, stack.profile(), "fake", "", "", told::add);
        setup = new TestbedSetup(harness, request, stack, Timekeeper.system(), Progress.none(), told::add);
        setup.up(false);

        assertThatThrownBy(setup::replace).isInstanceOf(Problem.class);
        provider.unusable = Optional.of("it has other timers");
        assertThatThrownBy(() -> setup.up(false)).isInstanceOf(Problem.class);
        assertThat(provider.acts).containsOnlyOnce("up fake").doesNotContain("down fake");
    }

    @Test
    void omittedOptionsAreInheritedButAStackKeepsItsTimers() {
        var profile = StackRequest.own(state.resolve("shop.yaml"), List.of(), Duration.ofMinutes(1), false)
                .profile();
        var running = TestbedDefaults.request(HOME, profile, "fake", "two-zones", "tuned", told::add)
                .by("kind");
        var none = RunOptions.none();

        var run = TestbedDefaults.request(HOME, profile, none, told::add).inheriting(running);
        assertThat(run.topology()).isEqualTo(running.topology());
        assertThat(run.provider()).isEqualTo("kind");
        assertThat(run.timers().name()).isEqualTo("stock");
        assertThat(TestbedDefaults.bare(HOME, profile, none, told::add)
                        .inheriting(running)
                        .timers())
                .isEqualTo(running.timers());

        var chosen = none.with(RunOption.TOPOLOGY, "three-zones").with(RunOption.PROVIDER, "k3s");
        var other = TestbedDefaults.request(HOME, profile, chosen, told::add);
        assertThat(other.inheriting(running)).isEqualTo(other);
    }

    @Test
    void aTestbedThatIsNotOursIsNeverReplaced() {
        var cluster = new FakeCluster();
        provider.testbed = Optional.of(new ForeignTestbed(cluster));
        setup.up(false);
        assertThatThrownBy(setup::replace)
                .isInstanceOf(Problem.class)
                .hasMessageContaining("the testbed staging (foreign) is an existing cluster");
        assertThat(provider.acts).containsExactly("reserve for WORK", "up fake");
        assertThat(cluster.acts).isEmpty();
    }

    @Test
    void aStackInAnExistingClusterIsNeverReinstalled() {
        var cluster = new FakeCluster();
        provider.testbed = Optional.of(new ForeignTestbed(cluster));
        setup.up(false);
        assertThatThrownBy(() -> setup.reinstall(null)).isInstanceOf(Problem.class);
        assertThat(provider.acts).containsExactly("reserve for WORK", "up fake");
        assertThat(cluster.acts).isEmpty();
    }

    @Test
    void theReservationEndsAlsoWhenTheTestbedCannotBeMade() {
        provider.engineGone = true;
        assertThatThrownBy(() -> setup.up(false)).hasMessage("the engine is gone");
        setup.close();
        assertThat(provider.acts).containsExactly("reserve for WORK", "up fake", "release");
    }
}
