package aeterna.chaos.report.page;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.fakes.Histories;
import java.util.List;
import org.junit.jupiter.api.Test;

class PodLanesTest {
    private static final long BEGIN = 1_000;
    private static final long ACT = 10_000;
    private static final long END = 60_000;

    private final Histories histories = new Histories();

    private void pod(long at, String name, String uid, int restarts, boolean ready, boolean gone) {
        histories.pod(at, "aeterna/" + name, uid, restarts, "StatefulSet/" + name.replaceAll("-\\d$", ""), ready, gone);
    }

    private PodLanes lanes() {
        return PodLanes.of(histories.history(), BEGIN * 1_000_000, END * 1_000_000);
    }

    private static List<String> words(List<PodLanes.Stay> stays) {
        return stays.stream()
                .map(stay -> stay.from() / 1_000_000 + "-" + stay.to() / 1_000_000 + " " + stay.state())
                .toList();
    }

    @Test
    void aPodThatDiesAndReturnsByItsNameIsToldInFull() {
        pod(1_500, "postgres-1", "u1", 0, true, false);
        histories.act(ACT);
        pod(10_200, "postgres-1", "u1", 0, false, true);
        pod(10_900, "postgres-1", "u1", 0, false, true);
        pod(14_000, "postgres-1", "u2", 0, false, false);
        pod(21_000, "postgres-1", "u2", 0, true, false);
        var laneDraft = lanes().lanes().get(0);
        assertThat(laneDraft.pod()).isEqualTo("postgres-1");
        assertThat(words(laneDraft.states()))
                .containsExactly("1000-10200 ready", "10200-14000 gone", "14000-21000 unready", "21000-60000 ready");
        assertThat(laneDraft.states().get(2).text()).isEqualTo("not Ready on node-1");
    }

    @Test
    void whoeverTakesOverHasALaneAndWhoeverOnlyStandsByHasNone() {
        for (var pod : List.of("postgres-1", "postgres-2", "postgres-3", "qdrant-1", "api-1")) {
            pod(1_500, pod, "u1", 0, true, false);
        }
        histories.role(1_600, "postgres", "postgres-1", "primary", "");
        histories.role(1_600, "postgres", "postgres-2", "replica", "");
        histories.role(1_600, "postgres", "postgres-3", "replica", "");
        histories.role(1_600, "qdrant", "qdrant-1", "leader", "");
        histories.act(ACT);
        histories.role(13_000, "postgres", "postgres-1", "", "primary");
        histories.role(13_000, "postgres", "postgres-2", "primary", "replica");
        var lanes = lanes();
        assertThat(lanes.lanes()).extracting(PodLanes.LaneDraft::pod).containsExactly("postgres-1", "postgres-2");
        assertThat(words(lanes.lanes().get(0).roles())).containsExactly("1000-13000 primary");
        assertThat(words(lanes.lanes().get(1).roles())).containsExactly("1000-13000 replica", "13000-60000 primary");
        assertThat(lanes.quiet()).isEqualTo(3);
        assertThat(lanes.more()).isZero();
    }

    @Test
    void whoLedAStruckComponentIsShownThoughNothingHappenedToIt() {
        pod(1_500, "qdrant-1", "u1", 0, true, false);
        pod(1_500, "qdrant-2", "u1", 0, true, false);
        pod(1_500, "postgres-1", "u1", 0, true, false);
        histories.role(1_600, "qdrant", "qdrant-1", "leader", "");
        histories.role(1_600, "qdrant", "qdrant-2", "follower", "");
        histories.role(1_600, "postgres", "postgres-1", "primary", "");
        histories.act(ACT);
        pod(12_000, "qdrant-2", "u1", 1, true, false);
        var lanes = lanes();
        assertThat(lanes.lanes()).extracting(PodLanes.LaneDraft::pod).containsExactly("qdrant-1", "qdrant-2");
        assertThat(lanes.lanes().get(1).states())
                .extracting(PodLanes.Stay::text)
                .containsExactly("Ready on node-1", "Ready on node-1, restarts: 1");
        assertThat(lanes.quiet()).isOne();
    }

    @Test
    void whatWasSoBeforeTheActIsNoChangeAndWhatComesAfterItIs() {
        pod(1_500, "old-1", "u1", 3, false, true);
        pod(9_000, "late-1", "u1", 3, true, false);
        histories.act(ACT);
        pod(12_000, "new-1", "u1", 0, false, false);
        var lanes = lanes();
        assertThat(lanes.lanes()).extracting(PodLanes.LaneDraft::pod).containsExactly("new-1");
        assertThat(words(lanes.lanes().get(0).states())).containsExactly("12000-60000 unready");
        assertThat(lanes.quiet()).isOne();
    }

    @Test
    void moreThanFitAScreenAreCounted() {
        for (var i = 0; i < 40; i++) {
            histories.pod(1_500, "aeterna/api-" + i, "u1", 0, "ReplicaSet/api", true, false);
        }
        histories.act(ACT);
        for (var i = 0; i < 40; i++) {
            histories.pod(11_000 + i, "aeterna/api-" + i, "u1", 0, "ReplicaSet/api", false, false);
        }
        assertThat(lanes().lanes()).hasSize(32);
        assertThat(lanes().more()).isEqualTo(8);
    }
}
