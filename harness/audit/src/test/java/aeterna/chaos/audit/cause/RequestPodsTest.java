package aeterna.chaos.audit.cause;

import static aeterna.chaos.audit.cause.Expected.cause;
import static aeterna.chaos.audit.cause.Expected.noCause;
import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.model.Diagnostic;
import aeterna.chaos.model.Explanation;
import aeterna.chaos.model.Undo;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** What the rules conclude from the pods that got the requests. */
class RequestPodsTest {
    private final Scene scene = new Scene();

    @Test
    void anIsolatedMemberIsToldFromThePeersThatThePartitionHitToo() {
        scene.controller("StatefulSet", "web", 2).hits("web-1", "web-2").heldUntil(30, new Undo.ClearTraffic("tag"));
        var found = scene.failingAt(scene.pod("web-2"), scene.pod("web-1"), 0, 30, "HTTP 500")
                .outage();

        cause(found, "unreachable-endpoint", "web");
        assertThat(found.fix().orElseThrow().text()).contains("cannot reach the peers");
        assertThat(found.observations()).containsExactly("Failed requests by pod: web-2 150 of 150, web-1 0 of 149.");
    }

    @Test
    void aFrozenPodIsNotBlamedForTheErrorsOfAnother() {
        scene.workload("web", 2).hits("web-1").heldUntil(30, new Undo.ThawPods(new TreeSet<>()));
        noCause(scene.failingAt(scene.pod("web-2"), scene.pod("web-2"), 0, 30, "HTTP 500")
                .outage());
    }

    @Test
    void aStoppingPodIsNotBlamedForTheErrorsOfOneThatStays() {
        scene.workload("web", 2).pod("web-1").stops(1, 3, 0);
        cause(
                scene.failingAt(scene.pod("web-1"), scene.pod("web-2"), 1, 2.5, "reset")
                        .outage(),
                "no-prestop",
                "web");
        noCause(scene.failingAt(scene.pod("web-2"), scene.pod("web-1"), 1, 2.5, "reset")
                .outage());
    }

    @Test
    void theRequestsDecideWhichVersionFailedIfOnlyTheOtherOneLogsErrors() {
        var fresh = VersionRivals.rollOut(scene, VersionRivals.NEW_IMAGE).logs(12, 12, VersionRivals.ERROR);
        var found = scene.rolledBack(27)
                .failingAt(scene.pod("web-1"), fresh, 2, 16, "HTTP 500")
                .outage();
        cause(found, "old-version-fails", "web");
    }

    @Test
    void aNewPodThatLogsTheOldOnesErrorHasFailedOnReusedConnections() {
        var fresh =
                VersionRivals.rollOut(scene, VersionRivals.NEW_IMAGE).logs(6, 12, "12:00:06 ERROR invalid signature");
        scene.pod("web-1").logs(2, 16, "12:00:02 ERROR invalid signature");
        var found = scene.rolledBack(27)
                .failingAt(scene.pod("web-1"), fresh, 2, 16, "HTTP 401")
                .outage();
        cause(found, "mixed-versions", "web");
    }

    @Test
    void portsThatMatchOnlyByChanceNameNoPod() {
        scene.workload("web", 2).failing(6, 6.05, "HTTP 500");
        for (var second : List.of(0, 1, 2, 3, 6)) {
            var scheduled = Scene.at(second) + 1000;
            scene.add(new Diagnostic.PortsUsed(scheduled, "visitor read new", Map.of(scheduled, 40_000 + second)));
        }
        scene.add(new Diagnostic.PortsRouted(Scene.at(6.5), Map.of("web-1", List.of(40_006))));
        assertThat(byPod(scene.outage())).isEmpty();

        scene.add(new Diagnostic.PortsRouted(Scene.at(2.5), Map.of("web-2", List.of(40_000, 40_001, 40_002))));
        assertThat(byPod(scene.outage())).containsExactly("Failed requests by pod: web-1 1 of 1.");
    }

    private static List<String> byPod(Explanation found) {
        return found.observations().stream()
                .filter(line -> line.contains("by pod"))
                .toList();
    }
}
