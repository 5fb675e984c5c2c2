package aeterna.chaos.attribution;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.fakes.Histories;
import aeterna.chaos.floor.LostZone;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Expectation;
import aeterna.chaos.model.ExperimentConditions;
import aeterna.chaos.model.FailureMode;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Hold;
import aeterna.chaos.model.Outage;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.Setting;
import aeterna.chaos.model.Trial;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.model.testbed.NodeTimers;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The node fails at 10 s, Kubernetes notices it at 55 s, and the limit is 30 s. */
class NodeDetectionTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private static long at(int seconds) {
        return Duration.ofSeconds(seconds).toNanos();
    }

    private static History brokenUntil(int end, String... remaining) {
        var conditions = new ExperimentConditions("stock", Duration.ZERO, Duration.ZERO, List.of(), "stack.yaml", "");
        var setting = new Setting(
                "run",
                "web.power-off-node",
                Trial.ONLY,
                1,
                "k3s",
                "",
                "web",
                new TreeMap<>(),
                Expectation.held(),
                List.of(),
                "",
                conditions,
                List.of(),
                "");
        var outage = new Outage("web", at(10), at(end), Duration.ofSeconds(end - 10L), Duration.ZERO, false, false);
        return new History(List.of(
                new Entry.Began(0, Instant.EPOCH, setting, "web survives", "power off", Hold.oneShot(), List.of()),
                new Entry.FloorComputed(
                        0,
                        LostZone.after(FailureMode.SILENT, new NodeTimers("stock", Map.of(), Map.of(), Map.of()))
                                .least(),
                        List.of(),
                        true),
                new Entry.RouteSeen(at(1), "web", List.of("postgres-1"), true),
                Histories.injecting(at(10)),
                new Entry.PodSeen(at(55), "aeterna/postgres-1", "u1", 0, "StatefulSet/x", "node-1", false, false),
                new Entry.RouteSeen(at(55), "web", List.of(remaining), true),
                new Finding(
                        "recovery",
                        Verdict.BROKEN,
                        Optional.of(LIMIT),
                        Optional.of(outage.measured()),
                        Duration.ZERO,
                        "too slow",
                        List.of(outage),
                        "recovery",
                        Reason.VIOLATED),
                new Entry.Judged(at(200), Verdict.BROKEN, "too slow", Reason.NONE)));
    }

    @Test
    void anOutageThatEndsWithTheDetectionWaitedForItsTimer() {
        var history = brokenUntil(56, "other");
        assertThat(Attribution.of(history).orElseThrow().waited()).isEqualTo(Duration.ofSeconds(40));
    }

    @Test
    void anOutageThatEndsEarlierDidNot() {
        var history = brokenUntil(45, "other");
        assertThat(Attribution.of(history).orElseThrow().waited()).isZero();
    }
}
