package aeterna.chaos.cluster.kube;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.model.PodState;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PodStatesTest {
    private static Pod pod(String node, String status) {
        return new KubernetesSerialization()
                .unmarshal(
                        "apiVersion: v1\nkind: Pod\nmetadata: {name: web}\nspec: {nodeName: '" + node + "'}\nstatus: {"
                                + status + "}",
                        Pod.class);
    }

    private static PodState state(String node, String status) {
        return PodStates.of(pod(node, status));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        true  | {terminated: {exitCode: 1}}
        true  | {waiting: {reason: CrashLoopBackOff}}
        false | {waiting: {reason: RunContainerError, message: exit code 1}}
        false | {running: {}}
        """)
    void aPodAwaitsARestartIfAnyContainerHasExited(boolean awaits, String state) {
        var containers = "{name: first, restartCount: 0, state: {running: {}}}, {name: second, restartCount: 0, state: "
                + state + "}";

        var status = PodReader.status(pod("a", "containerStatuses: [" + containers + "]"));

        assertThat(status.awaitsRestart()).isEqualTo(awaits);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        PENDING       | `` | phase: Pending
        UNSCHEDULABLE | `` | conditions: [{type: PodScheduled, status: 'False', message: no node}]
        CREATING      | a  | containerStatuses: [{name: main, state: {waiting: {reason: ContainerCreating}}}]
        CANNOT_START  | a  | containerStatuses: [{name: main, state: {waiting: {reason: ErrImagePull}}}]
        INITIALIZING  | a  | initContainerStatuses: [{name: wait, state: {running: {}}}]
        STARTING      | a  | containerStatuses: [{name: main, started: false, state: {running: {}}}]
        UNREADY       | a  | containerStatuses: [{name: main, started: true, state: {running: {}}}]
        EXITED        | a  | containerStatuses: [{name: main, state: {waiting: {reason: CrashLoopBackOff}}}]
        UNREACHABLE   | a  | conditions: [{type: Ready, status: 'False'}], containerStatuses: [{name: main, ready: true}]
        READY         | a  | conditions: [{type: Ready, status: 'True'}]
        ENDED         | a  | phase: Failed, reason: Evicted
        """)
    void aStatusShowsWhatThePodWaitsFor(PodState.PodStep step, String node, String status) {
        assertThat(state(node, status).step()).isEqualTo(step);
    }

    @Test
    void theExitOfAnEarlierRunIsKeptAndACompletedInitContainerIsNone() {
        var state = state("a", """
            initContainerStatuses: [{name: migrate, state: {terminated: {exitCode: 0, finishedAt: '2026-01-02T00:00:00Z'}}}],
              containerStatuses: [{name: main, state: {running: {}}, lastState: {terminated: {exitCode: 137, reason: OOMKilled}}}]""");
        assertThat(state.exit()).contains(new PodState.Exit("main", 137, "OOMKilled"));
    }
}
