package aeterna.chaos.cluster.existing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.existing.Scope.Removal;
import aeterna.chaos.fakes.FakeChaosMesh.Behaviour;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Progress;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Chaos Mesh tried on the harness's own pods before anything else is hit; with the printed roles and no others. */
class ChaosMeshSelfTestTest {
    @TempDir
    private Path folder;

    private FakeExistingCluster staging;

    @BeforeEach
    void install() {
        staging = new FakeExistingCluster(folder);
        staging.server.chaosMesh.installed = true;
    }

    @AfterEach
    void close() {
        staging.close();
    }

    private void selfTestFaults(String... losses) throws InterruptedException {
        var scope = new Scope("shop", Set.of(), Removal.of(List.of(losses)));
        staging.server.grant(new Grant("jane", scope).manifest());
        try (Testbed testbed = staging.provider(scope).up(null, Progress.none())) {
            staging.server.jobs.add("aeterna-chaos/chaos-probe-1");
            testbed.useProber(new InsideView(staging.server));
            testbed.selfTestFaults(List.of(losses), Progress.none(), new BackoffTime());
        }
    }

    /** Whatever came of it. */
    private void assertNothingOfTheOwnersWasHit() {
        assertThat(staging.server.acts).allMatch(act -> act.contains(" aeterna-chaos/"));
        assertThat(staging.server.chaosMesh.made.values())
                .allSatisfy(object -> assertThat(object.path("spec")
                                .path("selector")
                                .path("pods")
                                .propertyNames())
                        .containsExactly("aeterna-chaos"));
        assertThat(staging.server.pods.values())
                .noneMatch(pod -> pod.name().startsWith("trial-"))
                .hasSize(5);
    }

    @ParameterizedTest
    @CsvSource({"kill-pod-abruptly[web], 1", "isolate-pod[web], 1", "latency[web], 1", "loss, 1"})
    void whatARunNeedsIsTriedOnPodsOfItsOwnAndTakenBack(String loss, int objects) throws Exception {
        selfTestFaults("evict-node", loss);
        assertThat(staging.server.chaosMesh.made).hasSize(objects);
        assertThat(staging.server.chaosMesh.objects).isEmpty();
        assertNothingOfTheOwnersWasHit();
    }

    @Test
    void whatKubernetesDoesByItselfIsNotTried() throws Exception {
        selfTestFaults("evict-node", "kill-pod-gracefully[web]", "kill-leader[db]");
        assertThat(staging.server.acts).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"kill-pod-abruptly", "isolate-pod", "latency", "loss"})
    void itsWordIsNotTakenHereEither(String loss) {
        for (var behaviour : List.of(Behaviour.LIES, Behaviour.NO_DAEMON, Behaviour.MISSES)) {
            staging.server.chaosMesh.behaviour = behaviour;
            staging.server.jobs.clear();
            assertThatThrownBy(() -> selfTestFaults(loss))
                    .as(behaviour.toString())
                    .isInstanceOf(Problem.class)
                    .hasMessageContaining(
                            "no fault is injected in the cluster of the context staging, because Chaos Mesh failed")
                    .hasMessageContaining("did not ")
                    .satisfies(problem -> assertThat(((Problem) problem).remedy())
                            .contains(
                                    behaviour == Behaviour.MISSES
                                            ? "may target the namespace aeterna-chaos"
                                            : "chaos-daemon runs on node-1"));
            assertThat(staging.server.chaosMesh.objects).isEmpty();
            assertNothingOfTheOwnersWasHit();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"pod-latency", "pod-packet-loss"})
    void aKernelWithoutNetemIsNamedAndNothingRemains(String loss) {
        staging.server.chaosMesh.behaviour = Behaviour.NO_NETEM;
        assertThatThrownBy(() -> selfTestFaults("isolate-pod", loss))
                .hasMessageContaining("unable to set tcs")
                .isInstanceOfSatisfying(
                        Problem.class,
                        problem -> assertThat(problem.remedy())
                                .startsWith("The kernel of node-1 probably has no netem")
                                .endsWith("select faults other than pod-latency and pod-packet-loss."));
        assertThat(staging.server.chaosMesh.objects).isEmpty();
        assertNothingOfTheOwnersWasHit();
    }

    @Test
    void killsAndPartitionsNeedNoNetem() throws Exception {
        staging.server.chaosMesh.behaviour = Behaviour.NO_NETEM;
        selfTestFaults("isolate-pod", "kill-pod-abruptly");
        assertThat(staging.server.chaosMesh.made).hasSize(2);
        assertThat(staging.server.chaosMesh.objects).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"isolate-pod", "latency"})
    void whatHangsIsNamed(String loss) {
        staging.server.chaosMesh.behaviour = Behaviour.HANGS;
        assertThatThrownBy(() -> selfTestFaults(loss))
                .satisfies(problem -> assertThat(((Problem) problem).remedy())
                        .contains("kubectl describe -n aeterna-chaos")
                        .contains("Do not remove the finalizer"));
        assertNothingOfTheOwnersWasHit();
    }
}
