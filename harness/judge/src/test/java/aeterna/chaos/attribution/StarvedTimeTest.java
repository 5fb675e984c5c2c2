package aeterna.chaos.attribution;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.fakes.Histories;
import aeterna.chaos.model.BlastRadius;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Injected;
import aeterna.chaos.model.JudgeSettings;
import aeterna.chaos.model.RunEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StarvedTimeTest {
    private static final long SECOND = 1_000_000_000L;
    private static final Duration WAIT = Duration.ofMillis(400);
    private static final BlastRadius POD = BlastRadius.of(List.of("shop/web-a"), List.of(), List.of());
    private static final BlastRadius NODE = BlastRadius.of(List.of(), List.of("node-1"), List.of());

    private static Entry pod(long second, String name, String owner, String node) {
        return new Entry.PodSeen(second * SECOND, "shop/" + name, name, 0, owner, node, true, false);
    }

    private static Entry waited(long second, Map<String, Duration> pods, Map<String, Duration> daemons) {
        return new RunEvent.CpuWaited(second * SECOND, (second + 1) * SECOND, pods, daemons, Optional.empty());
    }

    private static Duration starved(BlastRadius hit, Entry... after) {
        var entries = new ArrayList<>(List.of(
                Histories.began(),
                pod(0, "web-a", "ReplicaSet/web-111", "node-1"),
                pod(0, "web-b", "ReplicaSet/web-111", "node-2"),
                pod(0, "batch", "ReplicaSet/web-batch-222", "node-3"),
                new Entry.Injecting(10 * SECOND, new Injected(hit, List.of()))));
        entries.addAll(List.of(after));
        return StarvedTime.of(new History(entries)).between(0, 100 * SECOND);
    }

    @Test
    void theHitWorkloadAndItsNodesCountOnce() {
        assertThat(starved(POD, waited(11, Map.of("web-b", WAIT), Map.of()))).isEqualTo(WAIT);
        assertThat(starved(NODE, waited(11, Map.of(), Map.of("node-2", WAIT)))).isEqualTo(WAIT);
        assertThat(starved(
                        POD,
                        waited(11, Map.of("web-b", WAIT), Map.of("node-2", WAIT.dividedBy(2))),
                        new Entry.Stolen(11 * SECOND, 12 * SECOND, WAIT.dividedBy(4))))
                .isEqualTo(WAIT);
    }

    @Test
    void otherWorkloadsTheirNodesAndTheTimeBeforeTheFaultDoNotCount() {
        assertThat(starved(
                        POD,
                        waited(5, Map.of("web-b", WAIT), Map.of()),
                        waited(11, Map.of("batch", WAIT, "unknown", WAIT), Map.of("node-3", WAIT))))
                .isZero();
    }

    @Test
    void aReplacementOfAnyRevisionCountsWithItsNodeOnceItIsScheduled() {
        assertThat(starved(
                        POD,
                        waited(11, Map.of(), Map.of("node-3", WAIT)),
                        pod(13, "web-c", "ReplicaSet/web-333", "node-3"),
                        waited(14, Map.of(), Map.of("node-3", WAIT)),
                        waited(15, Map.of("web-c", WAIT), Map.of())))
                .isEqualTo(WAIT.multipliedBy(2));
    }

    @Test
    void stealCountsUpToTheLengthOfItsInterval() {
        assertThat(starved(POD, new Entry.Stolen(11 * SECOND, 12 * SECOND, Duration.ofSeconds(3))))
                .isEqualTo(Duration.ofSeconds(1));
    }

    @Test
    void utilisationCountsOnlyInHistoriesThatWereJudgedByIt() {
        var saturated = new Entry.Saturated(11 * SECOND, 13 * SECOND);
        assertThat(starved(POD, saturated)).isZero();

        var now = Histories.began();
        var old = new Entry.Began(
                0,
                now.wallTime(),
                now.setting(),
                now.experiment(),
                now.fault(),
                now.hold(),
                now.promises(),
                2,
                JudgeSettings.DEFAULT);
        var stored = new History(List.of(old, Histories.injecting(10 * SECOND), saturated));
        assertThat(StarvedTime.of(stored).between(0, 12 * SECOND)).isEqualTo(Duration.ofSeconds(1));
    }

    private static Entry waitedForHost(Map<String, Duration> pods, Map<String, Duration> daemons) {
        return new RunEvent.CpuWaited(
                11 * SECOND, 12 * SECOND, pods, daemons, Optional.of(new RunEvent.HostLoad(2, 3)));
    }

    @Test
    void aWaitForTheHostAlsoCountsBehindAnyServiceAndOnTheControlPlane() {
        var route = new Entry.RouteSeen(0, "batch", List.of("batch"));
        assertThat(starved(POD, route, waitedForHost(Map.of("batch", WAIT), Map.of())))
                .isEqualTo(WAIT);
        assertThat(starved(POD, route, waitedForHost(Map.of(), Map.of("node-3", WAIT))))
                .isEqualTo(WAIT);
        assertThat(starved(POD, waitedForHost(Map.of(), Map.of("node-0", WAIT))))
                .isEqualTo(WAIT);
        assertThat(starved(POD, waitedForHost(Map.of("batch", WAIT), Map.of("node-3", WAIT))))
                .isZero();
        assertThat(starved(POD, route, waited(11, Map.of("batch", WAIT), Map.of())))
                .isZero();
    }

    @ParameterizedTest
    @CsvSource({"100, 400, 200", "300, 400, 80", "50, 200, 40"})
    void aStallCountsInFullForAShortGapOnlyIfItStandsOut(int usual, int stall, int counted) {
        var entries = new ArrayList<>(List.of(
                Histories.began(),
                pod(0, "web-a", "ReplicaSet/web-111", "node-1"),
                new Entry.Injecting(10 * SECOND, new Injected(POD, List.of()))));
        for (var second = 11; second < 20; second++) {
            entries.add(waited(second, Map.of("web-a", Duration.ofMillis(second == 15 ? stall : usual)), Map.of()));
        }
        var from = 15 * SECOND + SECOND / 2;

        assertThat(StarvedTime.of(new History(entries)).inGap(from, from + SECOND / 5))
                .isEqualTo(Duration.ofMillis(counted));
    }
}
