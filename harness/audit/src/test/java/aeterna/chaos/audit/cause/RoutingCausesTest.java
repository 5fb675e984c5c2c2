package aeterna.chaos.audit.cause;

import static aeterna.chaos.audit.cause.Expected.cause;
import static aeterna.chaos.audit.cause.Scene.REFUSED;

import aeterna.chaos.model.PodState.PodStep;
import aeterna.chaos.model.Undo;
import org.junit.jupiter.api.Test;

/** The causes of requests that failed while another pod was Ready. */
class RoutingCausesTest {
    private final Scene scene = new Scene();

    private void service(String name, String spec) {
        scene.object("{apiVersion: v1, kind: Service, metadata: {name: %s}, spec: {%s, ports: [{port: 8080}]}}"
                .formatted(name, spec));
    }

    private Scene theOnlyEndpointIsKilled(String selector) {
        scene.controller("StatefulSet", "web", 2).pod("web-2").unselected();
        service("web", "selector: {app: web, " + selector + "}");
        scene.pod("web-1").killed();
        scene.successor("web", "a").starts(0.2, 20);
        return scene.failing(0.1, 20, REFUSED);
    }

    private Scene aPodLosesItsNetwork() {
        return scene.workload("web", 2).hits("web-1").heldUntil(30, new Undo.ClearTraffic("tag"));
    }

    @Test
    void aServiceSelectsAPodByItsName() {
        cause(
                        theOnlyEndpointIsKilled("statefulset.kubernetes.io/pod-name: web-1")
                                .outage(),
                        "service-selects-one-pod",
                        "web")
                .advises();
    }

    @Test
    void noPodTakesOverTheSelectedRole() {
        cause(theOnlyEndpointIsKilled("role: primary").outage(), "no-leader", "web")
                .noPatch();
    }

    @Test
    void aPodStaysReadyDuringANetworkFault() {
        cause(
                        aPodLosesItsNetwork().failing(0.1, 30, "timeout").outage(),
                        "unreachable-endpoint",
                        "web, which did not serve them")
                .advises();
    }

    @Test
    void aProbeNoticesANetworkFaultLate() {
        aPodLosesItsNetwork().pod("web-1").is(3, PodStep.UNREADY).is(31, PodStep.READY);

        cause(scene.failing(0.1, 3, "timeout").outage(), "readiness-too-slow", "web");
    }

    @Test
    void aServiceRoutesOnlyWithinTheCallersNode() {
        scene.workload("web", 1)
                .workload("db", 2)
                .calls("web", "db")
                .pod("db-1")
                .killed();
        service("db", "selector: {app: db}, internalTrafficPolicy: Local");
        scene.successor("db", "a").starts(0.2, 2);

        cause(scene.failing(0.1, 60, "HTTP 503").outage(), "local-traffic-only", "db")
                .advises();
    }
}
