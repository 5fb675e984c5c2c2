package aeterna.chaos.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.fakes.FakeCluster;
import aeterna.chaos.fakes.FakePrograms;
import aeterna.chaos.fakes.FakeTestbed;
import aeterna.chaos.fakes.FakeTime;
import aeterna.chaos.journal.Journal;
import aeterna.chaos.model.Explanation.ObjectPatch;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Progress;
import aeterna.chaos.session.parts.GracefulEnd;
import aeterna.chaos.trials.StackVersion;
import aeterna.chaos.trials.WantedStack;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StackVersionsTest implements StackVersions.VersionInstaller {
    private static final Path HOME = Path.of("").toAbsolutePath();
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    private final FakeTime time = new FakeTime();
    private final FakeCluster cluster = new FakeCluster();
    private final Testbed testbed = new FakeTestbed(null, Set.of(), () -> "", () -> cluster);
    private final Journal journal = Journal.inMemory(time);
    private final List<String> warnings = new ArrayList<>();
    private StackVersions versions;

    @TempDir
    private Path directory;

    private ResolvedVersion selected;
    private Optional<Problem> lost = Optional.empty();
    private Optional<Problem> unsteady = Optional.empty();

    @BeforeEach
    void deployTheRelease() throws IOException {
        cluster.namespaceDeleted = name -> cluster.objects.remove("Namespace/" + name);
        install(version("release"));
        var compared = new StackVersions.ComparedVersions(
                selected,
                version("reference"),
                problem -> new Problem("the reference: " + problem.getMessage(), "Fix it."),
                () -> {});
        versions = new StackVersions(
                this, Optional.of(compared), new GracefulEnd(System.err), time, Progress.none(), warnings::add);
        cluster.acts.clear();
    }

    private ResolvedVersion version(String name) throws IOException {
        var web = Files.readString(HOME.resolve("examples/maven-project/website.yaml"));
        Files.writeString(directory.resolve(name + "-web.yaml"), web);
        var file = Files.writeString(directory.resolve(name + ".yaml"), """
            stack: %s
            namespace: shop
            deploy: %s-web.yaml
            clients: {web: {tcp: "web:80"}}
            promises: {recoveryTime: 30s, redundancyTime: 3m}
            """.formatted(name, name));
        var request = StackRequest.own(file, List.of(), Duration.ofMinutes(6), false);
        var harness = new Harness(HOME, "fake", new FakePrograms(), Map.of("XDG_CACHE_HOME", directory.toString()));
        return new ResolvedVersion(request, harness.plan(request), Map.of());
    }

    private static List<ObjectPatch> minReadySeconds(int seconds) {
        var operation = "[{\"op\": \"add\", \"path\": \"/spec/minReadySeconds\", \"value\": " + seconds + "}]";
        return List.of(new ObjectPatch("apps/v1", "Deployment", "shop", "web", operation));
    }

    @Override
    public Testbed testbed() {
        return testbed;
    }

    @Override
    public Journal journal() {
        return journal;
    }

    @Override
    public ResolvedVersion selected() {
        return selected;
    }

    @Override
    public Optional<Problem> repair(boolean justDeployed) {
        cluster.acts.add(justDeployed ? "rebalance" : "repair");
        return lost;
    }

    @Override
    public void begin(Optional<ResolvedVersion> version, Consumer<Testbed> clearing) {
        throw new AssertionError("the testbed exists");
    }

    private void install(StackVersion version, List<ObjectPatch> patches) {
        versions.install(new WantedStack(version, WantedStack.Wear.ANY, patches), () -> Duration.ZERO);
    }

    @Override
    public void install(ResolvedVersion version) {
        selected = version;
        cluster.objects.put("Namespace/shop", "{\"metadata\": {\"creationTimestamp\": \"2020-01-01T00:00:00Z\"}}");
        var patched = version.contents().objects().stream()
                .flatMap(object -> object.textAt("spec", "minReadySeconds").stream())
                .map(seconds -> " with " + seconds)
                .collect(Collectors.joining());
        var file = Path.of(version.request().own().orElseThrow().file().location());
        cluster.acts.add("install " + file.getFileName() + patched);
        unsteady.ifPresent(problem -> {
            throw problem;
        });
    }

    @Test
    void eachVersionIsInstalledAfterTheOtherIsRemovedFromRepairedNodes() {
        cluster.node("node-1", false);
        install(StackVersion.REFERENCE, List.of());
        assertThat(cluster.acts).containsExactly("repair", "delete namespace shop", "install reference.yaml");
        cluster.acts.clear();
        cluster.nodes.clear();
        install(StackVersion.RELEASE, List.of());
        versions.removeReference();
        assertThat(cluster.acts).containsExactly("delete namespace shop", "install release.yaml");
    }

    @Test
    void nothingIsRemovedFromALostTestbed() {
        cluster.node("node-1", false);
        lost = Optional.of(new Problem("a node is gone", "Recreate it."));
        assertThatThrownBy(() -> install(StackVersion.REFERENCE, List.of())).hasMessage("a node is gone");
        assertThat(cluster.acts).containsExactly("repair");
    }

    @Test
    void aReferenceThatDoesNotStartIsBlamedAndRemoved() {
        unsteady = Optional.of(new Problem("web is not Ready", "Fix it."));
        assertThatThrownBy(() -> install(StackVersion.REFERENCE, List.of()))
                .hasMessage("the reference: web is not Ready");
        versions.removeReference();
        assertThat(cluster.acts).endsWith("install reference.yaml", "delete namespace shop");
        assertThatThrownBy(() -> install(StackVersion.RELEASE, List.of())).hasMessage("web is not Ready");
    }

    @Test
    void eachFixIsInstalledWithoutTheOthersAndThenTheReleaseReturns() {
        install(StackVersion.RELEASE, minReadySeconds(7));
        install(StackVersion.RELEASE, minReadySeconds(9));
        assertThat(selected.request().steadyWithin()).isEqualTo(PATIENCE);
        assertThat(journal.open()).hasSize(1);

        versions.removePatches();
        versions.removePatches();

        assertThat(cluster.acts)
                .filteredOn(act -> !act.startsWith("re"))
                .containsExactly(
                        "delete namespace shop",
                        "install release.yaml with 7",
                        "delete namespace shop",
                        "install release.yaml with 9",
                        "delete namespace shop",
                        "install release.yaml");
        assertThat(journal.open()).isEmpty();
        assertThat(warnings).isEmpty();
    }

    @Test
    void aFixThatDidNotStartIsInstalledAgainAndAFailedRestoreStaysInTheJournal() {
        unsteady = Optional.of(new Problem("web is not Ready", "Fix it."));
        for (var attempt = 0; attempt < 2; attempt++) {
            assertThatThrownBy(() -> install(StackVersion.RELEASE, minReadySeconds(7)))
                    .hasMessage("web is not Ready");
        }
        versions.removePatches();
        assertThat(warnings).singleElement().asString().contains("was not restored", "web is not Ready");
        assertThat(journal.open()).hasSize(1);
    }
}
