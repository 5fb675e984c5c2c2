package aeterna.chaos.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.fakes.FakeCluster;
import aeterna.chaos.fakes.ForeignTestbed;
import aeterna.chaos.fakes.Rig;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Phase;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.SteadyCheck;
import aeterna.chaos.model.SteadyCheck.Look;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.verdict.trial.Repetition;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** In a cluster of others a run ends at once when they need it, and begins nothing more. */
class StopConditionsTest {
    private final FakeCluster cluster = new FakeCluster();

    @TempDir
    private Path folder;

    private Rig rig;
    private Supplier<Look> alert = () -> new Look(true, "");
    private final StopConditions stops =
            new StopConditions(List.of(SteadyCheck.named("alert CheckoutDown", () -> alert.get())));

    @BeforeEach
    void assemble() {
        rig = new Rig(folder);
        rig.repetition = Repetition.of(3, true);
    }

    private Result run(Duration linger) {
        rig.stops = stops;
        return rig.runner(new ForeignTestbed(cluster))
                .run(rig.experiment().inject(rig.fault).linger(linger));
    }

    private long runs() {
        return rig.progress.stream()
                .filter(step -> step.startsWith(Phase.HEAL_LEFTOVERS.label()))
                .count();
    }

    @Test
    void anAlertEndsTheRunAndNothingIsBegunAfterIt() {
        rig.fault.doing(() ->
                rig.time.at(rig.time.nanos() + Duration.ofSeconds(5).toNanos(), () -> {
                    alert = () -> new Look(false, "fires {severity=page}");
                }));
        var result = run(Duration.ofMinutes(10));
        assertThat(Thread.interrupted()).isFalse();
        assertThat(result.verdict()).isEqualTo(Verdict.VOID);
        assertThat(result.because()).isEqualTo("aborted: alert CheckoutDown: fires {severity=page}");
        assertThat(stops.because()).contains("alert CheckoutDown: fires {severity=page}");
        assertThat(Duration.ofNanos(rig.time.nanos())).isLessThan(Duration.ofMinutes(1));
        assertThat(stops.look()).isEqualTo(stops.because());
        assertThat(runs()).as("neither repeated nor followed by other trials").isEqualTo(1);

        assertThat(run(Duration.ofMinutes(10)).because())
                .isEqualTo("not started, because the run was stopped: alert CheckoutDown: fires {severity=page}");
        assertThat(runs()).isEqualTo(1);
    }

    @Test
    void whatIsQuietEndsNothing() {
        assertThat(run(Duration.ofSeconds(5)).verdict()).isEqualTo(Verdict.HELD);
        assertThat(runs()).isEqualTo(3);
    }

    @Test
    void oneUnansweredQuestionIsNoSilence() {
        var asked = new int[1];
        alert = () -> {
            if (++asked[0] % 3 != 0) {
                throw new Problem("Alertmanager cannot be asked", "See that it can.");
            }
            return new Look(true, "");
        };
        assertThat(run(Duration.ofSeconds(20)).verdict()).isEqualTo(Verdict.HELD);
        assertThat(asked[0]).isGreaterThan(20);
    }

    @Test
    void whatCannotBeAskedAnyMoreEndsTheRun() {
        rig.fault.doing(() -> alert = () -> {
            throw new Problem("Alertmanager cannot be asked", "See that it can.");
        });
        assertThat(run(Duration.ofMinutes(10)).because())
                .isEqualTo("aborted: alert CheckoutDown: can no longer be queried: Alertmanager cannot be asked."
                        + " See that it can.");
        assertThat(Duration.ofNanos(rig.time.nanos())).isLessThan(Duration.ofMinutes(1));
    }

    @Test
    void aRunIsRefusedWithAllObjectionsAtOnce() {
        assertThatCode(stops::require).doesNotThrowAnyException();
        var both = new StopConditions(List.of(
                SteadyCheck.named("one", () -> new Look(false, "fires")), SteadyCheck.named("two", () -> {
                    throw new Problem("nothing answers", "See.");
                })));
        assertThatThrownBy(both::require)
                .isInstanceOf(Problem.class)
                .hasMessage("a stop condition prevents the run:\n  one: fires\n  two: nothing answers. See.");
    }

    @Test
    void whatIsSaidBetweenTwoExperimentsEndsTheRunToo() {
        assertThat(stops.look()).isEmpty();
        alert = () -> new Look(false, "fires");
        assertThat(stops.look()).contains("alert CheckoutDown: fires");
        assertThat(run(Duration.ofMinutes(10)).because()).startsWith("not started, because");
        assertThat(rig.fault.injected()).isFalse();
    }

    private PodStatus pod(String name, String owner, String phase, boolean ready) {
        return new PodStatus("shop", name, "node-2", phase, ready, false, name, 0, "10.0.0.9", Map.of(), owner, "");
    }

    /** Ready before the fault, and not a second after it. */
    private Result losing(String owner, String phase) {
        var pod = pod("beside", owner, phase, false);
        cluster.pods.put("shop/beside", pod);
        rig.observers.add(recorder -> {
            recorder.record(seen(owner, true));
            rig.fault.doing(() -> rig.time.at(
                    rig.time.nanos() + Duration.ofSeconds(1).toNanos(), () -> recorder.record(seen(owner, false))));
            return () -> {};
        });
        return run(Duration.ofSeconds(20));
    }

    private Entry seen(String owner, boolean ready) {
        return new Entry.PodSeen(rig.time.nanos(), "shop/beside", "beside", 0, owner, "node-2", ready, false);
    }

    @ParameterizedTest
    @CsvSource({"DaemonSet/metrics, Running", "Cluster/db, Running", "'', Failed"})
    void aPodBesideThatSuffersEndsTheRun(String owner, String phase) {
        assertThat(losing(owner, phase).because())
                .isEqualTo("aborted: other pods stay Ready: shop/beside stopped being Ready without being targeted");
        assertThat(stops.because()).isPresent();
    }

    @ParameterizedTest
    @CsvSource({"ReplicaSet/web-5f, Running", "StatefulSet/db, Running", "Job/nightly, Succeeded"})
    void whatAPromiseCoversOrIsDoneEndsNothing(String owner, String phase) {
        assertThat(losing(owner, phase).verdict()).isEqualTo(Verdict.HELD);
    }
}
