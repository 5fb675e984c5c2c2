package aeterna.chaos.run;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.model.Expectation;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.report.ExperimentResult;
import aeterna.chaos.verdict.trial.Repetition;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The verdict of a fault on {@code edge}, while the clients go straight to {@code web}. */
class UnreachedTargetTest extends RunnerRig {
    private void connections(Map<String, Set<String>> calls) {
        rig.observers.add(recorder -> {
            recorder.record(new RunEvent.WorkloadsHit(rig.time.nanos(), Set.of("shop/edge"), Set.of(), false));
            recorder.record(new RunEvent.ConnectionsSeen(rig.time.nanos(), true, Set.of("shop/web"), calls, List.of()));
            return () -> {};
        });
    }

    @Test
    void isVoidAndNotRepeated() {
        connections(Map.of());
        rig.repetition = Repetition.of(1, true);
        var runner = rig.runner();

        var result = runner.run(rig.experiment().inject(rig.fault));

        assertThat(result.verdict()).isEqualTo(Verdict.VOID);
        assertThat(result.history().judged().reason()).isEqualTo(Reason.NOT_REACHED);
        assertThat(rig.attempted).hasSize(1);
        assertThat(Expectation.held().match(result.history())).isEqualTo(Expectation.Match.UNPROVEN);
        assertThat(Reason.ofVoid()).contains(Reason.NOT_REACHED);
    }

    @Test
    void staysBroken() {
        connections(Map.of());

        assertThat(run(failover(40)).verdict()).isEqualTo(Verdict.BROKEN);
    }

    @Test
    void staysHeldIfTheClientsNoticedIt() {
        connections(Map.of());

        assertThat(run(failover(5)).verdict()).isEqualTo(Verdict.HELD);
    }

    @Test
    void saysWhatItDidNotTestIfTheTargetOnlyCallsWeb() {
        connections(Map.of("shop/edge", Set.of("shop/web")));

        var result = run(rig.experiment().inject(rig.fault));

        assertThat(result.verdict()).isEqualTo(Verdict.HELD);
        assertThat(ExperimentResult.of(result.history()).message()).contains("[tested only indirectly", "edge");
    }
}
