package aeterna.chaos.workload;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.fakes.Autoscalers;
import aeterna.chaos.fakes.FakeTime;
import aeterna.chaos.fakes.Histories;
import aeterna.chaos.model.AutoscalerReading;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.RunEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A surge of 100 requests per second meets pods that idle at 10 %, and whose metrics are 20 s old. */
class ScaleOutSurgeTest {
    private static final long SECOND = 1_000_000_000;

    private final FakeTime time = new FakeTime();
    private final List<Entry> entries = new ArrayList<>(List.of(Histories.began()));
    private int cpus = 64;
    private double stackUse = 0.5;
    private IntFunction<AutoscalerReading> autoscaler = Autoscalers::at;

    private static Workload client(int number, Duration interval) {
        return (time, recorder) -> {
            recorder.record(new Entry.ClientBegan(time.nanos(), Histories.writer("client " + number, interval)));
            return Workload.together().start(time, recorder);
        };
    }

    private History history() {
        return new History(List.copyOf(entries));
    }

    private double rate(long at) {
        return history()
                .all(Entry.ClientBegan.class)
                .filter(began -> began.at() <= at)
                .mapToDouble(began -> (double) SECOND / began.client().spacing().toNanos())
                .sum();
    }

    /** One CPU serves 500 requests per second. Other programs use the rest. */
    private double hostUse() {
        return stackUse + rate(time.nanos()) / 500;
    }

    private Workload.Running start() {
        var running = new ScaleOutSurge("api", client(1, Duration.ofMillis(10)), ScaleOutSurgeTest::client)
                .start(time, entries::add);
        running.follow(this::history);
        return running;
    }

    /** @return the utilization at the end */
    private double pass(int seconds, double percentPerRequest) {
        for (var second = 0; second < seconds; second++) {
            var now = time.nanos();
            var percent = (int) (10 + percentPerRequest * rate(now - 20 * SECOND));
            entries.add(new RunEvent.AutoscalerSeen(now, "api", Optional.of(autoscaler.apply(percent))));
            var load = new RunEvent.HostLoad(cpus, cpus, Optional.of(0.0), Optional.of(hostUse()));
            entries.add(new RunEvent.CpuWaited(now - SECOND, now, Map.of(), Map.of(), Optional.of(load)));
            time.pass(Duration.ofSeconds(1));
        }
        return 10 + percentPerRequest * rate(time.nanos());
    }

    @ParameterizedTest
    @ValueSource(doubles = {0.8, 0.6, 0.2, 0.05})
    void itPassesTheThresholdWithinAMinuteWhateverARequestCosts(double percentPerRequest) {
        start();

        assertThat(pass(60, percentPerRequest)).isBetween(80.0, 100.0);
        assertThat(pass(120, percentPerRequest)).isBetween(80.0, 100.0);
        assertThat(history().all(RunEvent.SurgeLimited.class)).isEmpty();
    }

    @Test
    void aReadyPodWithoutMetricsDrawsNoFurtherLoad() {
        autoscaler = percent -> Autoscalers.seeing(Autoscalers.cpu(percent, 2));
        start();

        assertThat(pass(120, 0.8)).isEqualTo(90);
    }

    @Test
    void metricsThatLackAFailedPodDrawNoFurtherLoad() {
        start();
        pass(40, 0.8);
        autoscaler = percent -> Autoscalers.seeing(
                new AutoscalerReading.CpuUse(70, 0.1, 3, 2, 2, 2L * percent, 300, Duration.ofSeconds(20)));
        pass(15, 0.8);

        assertThat(rate(time.nanos())).isEqualTo(100);
    }

    @Test
    void aSmallHostKeepsCpuForTheFailover() {
        cpus = 2;
        start();
        pass(120, 0.05);

        assertThat(hostUse()).isBetween(1.25, 1.41);
        assertThat(history().last(RunEvent.SurgeLimited.class).orElseThrow())
                .matches(limit -> limit.byHost() && limit.needed() > 1000 && limit.rate() <= 500);
    }

    @Test
    void aQuietMomentDoesNotUseUpThatCpu() {
        cpus = 2;
        start();
        pass(120, 0.05);
        var limited = rate(time.nanos());
        stackUse = 0.6;
        pass(60, 0.05);
        stackUse = 0.2;
        pass(10, 0.05);

        assertThat(rate(time.nanos())).isEqualTo(limited);
    }

    @Test
    void aLargeHostGetsNoMoreThanTheHighestRate() {
        start();
        pass(120, 0.001);

        assertThat(rate(time.nanos())).isBetween(1800.0, 2001.0);
        assertThat(history().last(RunEvent.SurgeLimited.class).orElseThrow().byHost())
                .isFalse();
    }

    @Test
    void addedReplicasDrawNoFurtherLoad() {
        start();
        pass(30, 0.8);
        autoscaler = percent -> Autoscalers.wanting(4);
        pass(5, 0.8);
        autoscaler = Autoscalers::at;
        pass(60, 0.4);

        assertThat(rate(time.nanos())).isEqualTo(100);
    }

    private List<String> left() {
        return history()
                .all(Entry.ClientEnded.class)
                .map(Entry.ClientEnded::client)
                .toList();
    }

    private static AutoscalerReading scaledOut(int ready) {
        var cpu = new AutoscalerReading.CpuUse(70, 0.1, 4, ready, 3, 270, 400, Duration.ofSeconds(20));
        return new AutoscalerReading("hpa", 4, 4, Duration.ZERO, Optional.empty(), Optional.of(cpu));
    }

    @Test
    void onASmallHostTheAddedClientsLeaveOnceTheNewReplicaIsReadyAndNothingFails() {
        cpus = 2;
        start();
        pass(60, 0.3);
        autoscaler = percent -> scaledOut(3);
        pass(20, 0.3);
        assertThat(left()).isEmpty();

        autoscaler = percent -> scaledOut(4);
        var now = time.nanos();
        entries.add(new Op(
                "client 2",
                Op.Kind.READ,
                Op.Connection.REUSED,
                now,
                now,
                now,
                Op.Outcome.FAIL,
                "",
                "refused",
                "",
                0,
                Op.ReadResult.UNCHECKED));
        pass(9, 0.3);
        assertThat(left()).isEmpty();

        pass(20, 0.3);
        assertThat(left()).containsOnlyOnce("client 2").doesNotContain("client 1");
    }

    @Test
    void theyAlsoLeaveIfTheThresholdIsOutOfReach() {
        cpus = 2;
        start();
        pass(120, 0.05);

        assertThat(left()).containsOnlyOnce("client 2").doesNotContain("client 1");
    }

    @Test
    void aLargeHostKeepsTheLoadAfterTheScaleOut() {
        start();
        pass(60, 0.3);
        autoscaler = percent -> scaledOut(4);
        pass(60, 0.3);

        assertThat(left()).isEmpty();
    }

    @Test
    void aStoppedSurgeAddsNothing() {
        start().stop();
        pass(60, 0.2);

        assertThat(rate(time.nanos())).isEqualTo(100);
    }
}
