package aeterna.chaos.fault.change;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.cluster.ClusterObjects;
import aeterna.chaos.cluster.ObjectId;
import aeterna.chaos.fakes.FakePrograms;
import aeterna.chaos.fakes.FakeTime;
import aeterna.chaos.fakes.FakeWorld;
import aeterna.chaos.fault.parts.StuckFault;
import aeterna.chaos.manifest.KubernetesFields;
import aeterna.chaos.manifest.ManifestJson;
import aeterna.chaos.model.Observation.Extent;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Undo;
import aeterna.chaos.process.Invocation;
import aeterna.chaos.process.Output;
import aeterna.chaos.yaml.Yaml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** What is made of Helm's answers. {@code src/test/helm.sh} runs real Helm on a testbed. */
class HelmUpgradeTest {
    private static final String SECRET = """
        {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "%s", "namespace": "shop"}, "data": {"key": "%s"}}
        """;
    private static final String HOOK = """
        {"apiVersion": "batch/v1", "kind": "Job", "metadata": {"name": "migrate", "namespace": "shop"}}
        """;
    private static final Output OK = new Output(0, "", "");

    private final FakeWorld world = new FakeWorld() {
        @Override
        public ClusterObjects objects() {
            return storedObjects;
        }
    };
    private final FakePrograms programs = new FakePrograms().installed("helm");
    private HelmRelease release;
    private PreparedChange change;

    @BeforeEach
    void deploy(@TempDir Path directory) throws IOException {
        world.writeKubeconfig(directory);
        store(SECRET.formatted("login", "old"));
        record(3, "deployed");
        programs.prints("helm get manifest", SECRET.formatted("login", "old"))
                .prints("helm get hooks", HOOK)
                .prints("helm version", "v3.19.0")
                .when("helm rollback web", call -> record(5, "deployed"));
        release = new HelmRelease(programs, world.testbed(), "web", "shop", Duration.ofMinutes(1), true);
        var chart = new HelmChart(List.of("/chart"), Optional.of(Invocation.of("/bin/render", "a:1")));
        change = new PreparedChange(world, HelmUpgrade.of(release, chart, List.of(), Yaml.parse("f", "chart")), "tag");
    }

    private void store(String object) {
        world.storedObjects.put((ObjectNode) JsonMapper.shared().readTree(object));
    }

    private Output record(int revision, String status) {
        store(SECRET.formatted("sh.helm.release.v1.web.v" + revision, ""));
        programs.prints("helm history", "[{revision: %d, status: %s}]".formatted(revision, status));
        return OK;
    }

    private Output upgrade() {
        store(SECRET.formatted("login", "new"));
        return record(4, "deployed");
    }

    @Test
    void helmUpgradesAndRollsBackOnce() throws Exception {
        programs.when("helm upgrade web", call -> upgrade());
        assertThat(change.planned().undo())
                .last()
                .isEqualTo(new Undo.RollBackRelease(world.uid(), "web", "shop", 3, Duration.ofMinutes(1), true));
        HelmUpgrade.rollBack(release, 3);
        assertThat(change.witness().look().seen()).isEqualTo(Extent.NOTHING);

        change.inject(new FakeTime());
        assertThat(change.witness().look().seen()).isEqualTo(Extent.LANDED);

        HelmUpgrade.rollBack(release, 3);
        HelmUpgrade.rollBack(release, 3);
        assertThat(change.witness().look().seen()).isEqualTo(Extent.NOTHING);
        assertThat(programs.commands("helm rollback web 3 --no-hooks=false")).hasSize(1);
        assertThat(programs.commands("helm rollback web")).hasSize(1);
    }

    @Test
    void anUpgradeThatChangesNoObjectProvesNothing() {
        programs.when("helm upgrade web", call -> record(4, "deployed"));
        assertThatThrownBy(() -> change.inject(new FakeTime())).hasMessageContaining("changed no object");
    }

    @Test
    void aFailureIsTheStacksOnlyOnceHelmHasBegun() {
        programs.fails("helm upgrade web", "Error: cannot download the chart");
        assertThatThrownBy(() -> change.inject(new FakeTime())).isInstanceOf(Problem.class);

        programs.when("helm upgrade web", call -> {
            store(HOOK);
            record(4, "failed");
            return new Output(1, "", "Error: UPGRADE FAILED: pre-upgrade hooks failed");
        });
        assertThatThrownBy(() -> change.inject(new FakeTime()))
                .isInstanceOf(StuckFault.class)
                .hasMessageEndingWith("web: pre-upgrade hooks failed");
        HelmUpgrade.rollBack(release, 3);
        assertThat(world.objects().read(new ObjectId("batch/v1", "Job", "shop", "migrate")))
                .isEmpty();
    }

    @Test
    void aRollbackThatFailedIsRepeatedWithoutHooks() {
        record(5, "failed");
        HelmUpgrade.rollBack(release, 3);
        assertThat(programs.commands("helm rollback web 3 --no-hooks=true")).hasSize(1);
    }

    @Test
    void helm4GetsThePostRendererAsAPluginBesideTheUsers() throws Exception {
        programs.prints("helm version", "v4.2.0")
                .prints("helm env HELM_PLUGINS", "/home/plugins")
                .when("helm upgrade web", call -> {
                    var directory = call.directory().orElseThrow();
                    assertThat(call.environment()).containsEntry("HELM_PLUGINS", directory + ":/home/plugins");
                    assertThat(directory.resolve("post.renderer/plugin.yaml"))
                            .content()
                            .contains("/bin/render");
                    assertThat(call.toString()).endsWith("--post-renderer aeterna-chaos --post-renderer-args=a:1");
                    return upgrade();
                });
        change.inject(new FakeTime());
        assertThat(programs.invocations())
                .flatMap(call -> call.directory().stream().toList())
                .hasSize(1)
                .noneMatch(Files::exists);
    }

    @Test
    void aJobThatWouldHaveExpiredIsGoneBeforeTheUpgrade() throws Exception {
        var job = ExpiringJobs.kept(
                Yaml.parse("job", HOOK).patched(Yaml.parse("ttl", "spec: {ttlSecondsAfterFinished: 5}")));
        world.storedObjects.put(new ManifestJson(KubernetesFields.ofRelease()).of(job));
        programs.when("helm upgrade web", call -> {
            assertThat(world.objects().read(new ObjectId("batch/v1", "Job", "shop", "migrate")))
                    .isEmpty();
            assertThat(call.command()).contains("--wait");
            return upgrade();
        });

        HelmUpgrade.of(release, new HelmChart(List.of("/chart"), Optional.empty()), List.of(job), job)
                .perform(new FakeTime());

        assertThat(programs.commands("helm upgrade web")).hasSize(1);
    }

    @Test
    void helm3GetsASecondRollbackAfterARename() {
        record(4, "failed");
        programs.fails("helm rollback web 3 --no-hooks=false", "Error: no ConfigMap with the name \"old\" found");

        HelmUpgrade.rollBack(release, 3);

        assertThat(programs.commands("helm rollback web 3 --no-hooks=true")).hasSize(1);
    }

    @Test
    void helmIsPinnedToTheTestbedAndDiesWithTheHarness() {
        programs.forget();

        release.uninstall();

        assertThat(programs.invocations()).singleElement().satisfies(helm -> {
            assertThat(helm.environment())
                    .containsEntry("HELM_KUBECONTEXT", "only")
                    .containsEntry("HELM_KUBEAPISERVER", "");
            assertThat(helm.options()).contains(Invocation.LaunchOption.DIES_WITH_PARENT);
        });
    }
}
