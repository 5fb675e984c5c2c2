package aeterna.chaos.audit.cause;

import static aeterna.chaos.audit.cause.Expected.cause;
import static aeterna.chaos.audit.cause.Expected.noCause;
import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.model.Undo;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** What a result says if no defect of the stack is known. */
class FaultEvidenceTest {
    private final Scene scene = new Scene();

    @Test
    void anIsolatedMemberStaysInItsService() {
        scene.controller("StatefulSet", "web", 3)
                .hits("web-1", "web-2", "web-3")
                .heldUntil(30, new Undo.ClearTraffic("tag"));
        for (var second = 0; second < 30; second += 3) {
            scene.failing(second, second + 1, "HTTP 500");
        }
        var found = scene.outage();

        noCause(found);
        assertThat(found.observations())
                .hasSize(3)
                .startsWith(
                        "The fault was: a fault. It hit the pods web-1, web-2, web-3.",
                        "web-1, web-2, web-3 stayed in Service web, and Ready.");
        assertThat(found.observations().get(2))
                .contains("visitor")
                .endsWith("GET / failed in 100 of 280 requests from 0 s to 28 s.");
    }

    @Test
    void aKilledPodLeavesItsService() {
        scene.workload("web", 2).pod("web-1").killed();
        scene.successor("web", "a").starts(0.2, 3);

        assertThat(scene.broken("custom").observations())
                .containsExactly(
                        "The fault was: a fault. It hit the pod web-1.",
                        "web-1 left Service web at 0 s.",
                        "No request failed.");
    }

    @Test
    void aDelayThatBreaksTheLimitByItselfIsCountedInRoundTrips() {
        cause(
                        scene.workload("web", 2).delaying(0.6, 30).slowerThan(Duration.ofMillis(500)),
                        "injected-latency",
                        "3 round trips")
                .advises();
    }

    @Test
    void aDelayAlsoExplainsRequestsBeyondTheClientsLimit() {
        scene.workload("web", 2).delaying(2.2, 30);

        cause(scene.outage(Spans.of(Scene.at(0), Scene.at(30))), "injected-latency", "11 round trips");
    }

    @Test
    void aFarLongerWaitIsNotTheDelayAlone() {
        noCause(scene.workload("web", 2).delaying(9, 30).slowerThan(Duration.ofMillis(500)));
    }

    @Test
    void aQueueThatRestartsIsNoWorker() {
        scene.workload("web", 1)
                .workload("db", 1)
                .workload("worker", 1)
                .calls("web", "db")
                .calls("worker", "db")
                .calls("db", "web");
        scene.pod("db-1").killed();

        noCause(scene.unfinished(-2, 0));
    }
}
