package aeterna.chaos.stack;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.cluster.state.Rollout;
import aeterna.chaos.model.PodState;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StandbyPodsTest {
    private static PodStatus pod(String name, PodState.PodStep step) {
        return new PodStatus(
                "shop",
                name,
                "node-1",
                "Running",
                step == PodState.PodStep.READY,
                step == PodState.PodStep.TERMINATING,
                name,
                0,
                "",
                Map.of(),
                "StatefulSet/vault",
                "",
                PodState.of(step),
                false,
                List.of());
    }

    @ParameterizedTest
    @CsvSource({
        "READY, UNREADY, true",
        "UNREADY, UNREADY, false",
        "READY, EXITED, false",
        "READY, STARTING, false",
        "READY, TERMINATING, false"
    })
    void oneMustBeReadyAndTheOtherMustRun(PodState.PodStep first, PodState.PodStep second, boolean steady) {
        var rollouts = Map.of("vault", new Rollout("StatefulSet", "vault", 2, 2, 2, 1, true));
        var pods = List.of(pod("vault-0", first), pod("vault-1", second));

        assertThat(new Readiness(rollouts, pods, ExpectedIssues.none(), Map.of("vault", 1))
                        .look(List.of())
                        .steady())
                .isEqualTo(steady);
        assertThat(new Readiness(rollouts, pods, ExpectedIssues.none(), Map.of())
                        .look(List.of())
                        .steady())
                .isFalse();
    }
}
