package aeterna.chaos.audit.cause;

import static aeterna.chaos.audit.cause.Expected.cause;
import static aeterna.chaos.audit.cause.Scene.container;
import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.model.Explanation;
import aeterna.chaos.model.LedgerEvent;
import aeterna.chaos.model.PodState.PodStep;
import aeterna.chaos.model.Undo;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A fix is safe, and names the next step. */
class AdviceTest {
    private final Scene scene = new Scene();

    private static String advice(Explanation found, String id) {
        cause(found, id, "web").advises();
        return found.fix().orElseThrow().text();
    }

    private Explanation onlyPodIsKilled(LedgerEvent.Notice afterwards) {
        scene.pod("web-1").killed();
        scene.successor("web", "a").starts(0.2, 14);
        scene.add(new LedgerEvent.ClientNoticed(Scene.at(14.1), "visitor", afterwards, ""));
        return scene.failing(0.1, 14, Scene.REFUSED).outage();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void sessionsThatEndedWithTheirPodAreSharedFirst(boolean autoscaled) {
        scene.workload("web", 1);
        if (autoscaled) {
            scene.object(
                    "{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: web}, spec: "
                            + "{minReplicas: 1, maxReplicas: 3, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}}}");
        }

        assertThat(advice(onlyPodIsKilled(LedgerEvent.Notice.SESSION_ENDED), "single-replica"))
                .contains("sessions", "share");
    }

    @Test
    void sessionsThatOutlivedTheirPodAllowASecondOne() {
        scene.workload("web", 1);

        cause(onlyPodIsKilled(LedgerEvent.Notice.LOGIN_SUCCEEDED), "single-replica", "web")
                .patches("/spec/replicas");
    }

    @Test
    void aPoolOnADemotedPrimaryNeedsItsConnectionsReplaced() {
        scene.workload("web", 1)
                .controller("StatefulSet", "db", 2)
                .calls("web", "db")
                .hits("db-1");
        scene.heldUntil(10, new Undo.ThawPods(new TreeSet<>()));
        scene.pod("db-1").is(3, PodStep.UNREADY).listens(30, "web-1");
        scene.pod("db-2").is(-30, PodStep.UNREADY).is(5, PodStep.READY).listens(30);

        assertThat(advice(scene.failing(0.1, 60, "HTTP 500").outage(), "application-not-recovered"))
                .contains("db-1", "read-only", "lifetime", "socket timeout");
    }

    @ParameterizedTest
    @CsvSource({"2, readinessProbe, readiness-too-shallow", "1, livenessProbe, hung-not-restarted"})
    void aTcpProbeCannotSeeAHungProcess(int replicas, String probe, String id) {
        scene.workload("web", replicas, container(probe + ": {httpGet: null, tcpSocket: {port: 8080}}"))
                .hits("web-1")
                .heldUntil(30, new Undo.ThawPods(new TreeSet<>()));

        assertThat(advice(scene.failing(0.1, 30, "timeout").outage(), id))
                .contains("cannot see a hung process", "httpGet");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "b"})
    void aMetricsPortThatOpensFirstDoesNotHideASlowStart(String revision) {
        scene.workload("web", 2, container("livenessProbe: {tcpSocket: {port: 8080}}"))
                .pod("web-1")
                .killed();
        var pod = scene.successor("web", revision)
                .is(0.2, PodStep.UNREADY)
                .restarts(8, 0, "Completed")
                .event(6, "Unhealthy", "Liveness probe failed: dial tcp 10.0.0.1:8080: connect: connection refused")
                .event(7, "Killing", "Container main failed liveness probe, will be restarted");
        pod.listensOn(5, 9404);

        assertThat(advice(scene.broken("redundancyTime"), "killed-while-starting"))
                .contains("startupProbe");
    }
}
