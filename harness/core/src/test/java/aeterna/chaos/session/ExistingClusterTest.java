package aeterna.chaos.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.fakes.FakeApiServer;
import aeterna.chaos.fakes.FakeCluster;
import aeterna.chaos.fakes.FakePrograms;
import aeterna.chaos.fakes.FakeTime;
import aeterna.chaos.fakes.ForeignTestbed;
import aeterna.chaos.journal.Journal;
import aeterna.chaos.journal.Watcher;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Undo;
import aeterna.chaos.session.testbed.ExistingClusterRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/** What a killed run has left in the cluster of a context. */
class ExistingClusterTest {
    private static final Path HOME = Path.of("").toAbsolutePath();

    private final FakeApiServer server = new FakeApiServer();
    private final List<String> told = new ArrayList<>();

    @TempDir
    private Path folder;

    private ExistingCluster staging;

    @BeforeEach
    void killARun() throws IOException {
        var file = Files.writeString(folder.resolve("config"), server.kubeconfig("staging", "staging"));
        staging = new ExistingCluster(
                "staging", Map.of("KUBECONFIG", file.toString(), "XDG_CACHE_HOME", folder.toString()), new FakeTime());
        server.grantAll();
        server.chaosMesh.installed = true;
        server.chaosMesh.objects.put(
                "kill-1", JsonMapper.shared().readTree("{\"kind\":\"PodChaos\",\"metadata\":{\"name\":\"kill-1\"}}"));
        server.jobs.addAll(List.of("aeterna-chaos/chaos-probe-1", "shop/nightly"));
        // The fake cluster has the uid cluster-1, as the server has.
        ExistingClusterRun.begin(journal(), new ForeignTestbed(new FakeCluster()));
        journal().announce("staging", "a pod cut off", List.of(new Undo.ClearTraffic("1")));
    }

    @AfterEach
    void close() {
        server.close();
    }

    private Journal journal() {
        return new Harness(HOME, ExistingCluster.name("staging"), new FakePrograms(), staging.environment())
                .journal(new FakeTime(), Watcher.none());
    }

    @Test
    void itsObjectsAreRemovedAndNoOthers() {
        staging.heal(HOME, new FakePrograms(), told::add);
        assertThat(told).containsExactly("removed the Job chaos-probe-1 with its pods", "removed PodChaos/kill-1");
        assertThat(server.chaosMesh.objects).isEmpty();
        assertThat(server.jobs).containsExactly("shop/nightly");
        assertThat(journal().open()).isEmpty();
    }

    @Test
    void anotherClusterIsLeftAlone() {
        server.uid = "cluster-2";
        assertThatThrownBy(() -> staging.heal(HOME, new FakePrograms(), told::add))
                .isInstanceOf(Problem.class)
                .hasMessageStartingWith("the context points to the cluster cluster-2, but a run in the context staging")
                .hasMessageEndingWith("left objects in the cluster cluster-1");
        assertThat(server.acts).isEmpty();
        assertThat(journal().open()).hasSize(2);
    }

    @Test
    void anyContextHasANameOfItsOwnOnThisMachine() {
        assertThat(ExistingCluster.name("a/b")).isNotEqualTo(ExistingCluster.name("a:b"));
        assertThat(List.of("", "ß", "-", "arn:aws:eks:eu-west-1:123456789012:cluster/staging"))
                .allSatisfy(context ->
                        assertThat(ExistingCluster.name(context)).matches("[a-z0-9]([a-z0-9-]{0,38}[a-z0-9])?"));
    }
}
