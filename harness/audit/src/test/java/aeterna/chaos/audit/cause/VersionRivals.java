package aeterna.chaos.audit.cause;

import static aeterna.chaos.audit.cause.Scene.container;

import aeterna.chaos.model.ClientOrigin;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Explanation;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.LedgerEvent;
import aeterna.chaos.model.OperationResult;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.Verdict;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The rivals of the causes that lie in the difference between two versions. */
final class VersionRivals {
    static final String NEW_IMAGE = container("image: 'shop:2'");
    static final String ERROR = "ERROR column fax does not exist";

    private VersionRivals() {}

    /** Returns the new pod, which serves beside the old one from 5 s to 17 s. */
    static Scene.ScenePod rollOut(Scene scene, String... patches) {
        scene.workload("web", 1).upgrading(patches).pod("web-1").stops(17, 19, 0);
        return scene.successor("web", "b").starts(1, 5);
    }

    private static Scene withOperation(Scene scene, OperationResult.CallOutcome outcome) {
        return scene.add(new LedgerEvent.OperationsCalled(
                Scene.at(50),
                ClientOrigin.of("web"),
                OperationResult.CallPass.BEFORE_REMOVAL,
                List.of(new OperationResult("GET /report", "", outcome, "its error")),
                List.of()));
    }

    private static Explanation failedOperation(Scene scene, OperationResult.CallOutcome outcome) {
        return withOperation(scene, outcome).rolledBack(51).broken("operations");
    }

    private static Scene withBrokenOperation(Scene scene, OperationResult.CallOutcome outcome) {
        return withOperation(scene, outcome)
                .add(new Finding(
                        "operations",
                        Verdict.BROKEN,
                        Optional.empty(),
                        Optional.empty(),
                        Duration.ZERO,
                        "",
                        List.of(),
                        "operations",
                        Reason.ERRORS));
    }

    static void addTo(Rivals rivals) {
        rivals.add("old-version-fails", "new pods that are Ready too early", (scene, rival) -> {
            var fresh = rollOut(scene, NEW_IMAGE);
            (rival ? fresh : scene.pod("web-1")).logs(5, 16, ERROR);
            return scene.failing(5, 16, "HTTP 500").outage();
        });
        rivals.add("new-version-fails", "an exception of the new pods at their start", (scene, rival) -> {
            rollOut(scene, NEW_IMAGE).logs(rival ? 2 : 40, rival ? 4 : 50, "TypeError: cannot compare None");
            return failedOperation(scene, OperationResult.CallOutcome.FAILED);
        });
        rivals.add("new-version-fails", "a constraint that other requests violate", (scene, rival) -> {
            rollOut(scene, NEW_IMAGE);
            scene.workload("db", 1)
                    .pod("db-1")
                    .logs(
                            rival ? 10 : 40,
                            50,
                            "[19] ERROR:  delete on table \"a\" violates foreign key constraint \"b\"");
            return failedOperation(scene, OperationResult.CallOutcome.FAILED);
        });
        rivals.add("new-version-fails", "an outage that ended while the operation kept failing", (scene, rival) -> {
            rollOut(scene, NEW_IMAGE).logs(25, 60, "TypeError: cannot compare None");
            return withBrokenOperation(scene, OperationResult.CallOutcome.FAILED)
                    .failing(25, rival ? 35 : 61, "HTTP 500")
                    .outage();
        });
        rivals.add("answer-changed", "a server error that no log explains", (scene, rival) -> {
            rollOut(scene, NEW_IMAGE);
            return failedOperation(
                    scene, rival ? OperationResult.CallOutcome.FAILED : OperationResult.CallOutcome.WRONG);
        });
        rivals.add("answer-changed", "server errors of the load beside a changed answer", (scene, rival) -> {
            rollOut(scene, NEW_IMAGE);
            return withBrokenOperation(scene, OperationResult.CallOutcome.WRONG)
                    .failing(25, 61, rival ? "HTTP 500" : "HTTP 200 does not match 'expect'")
                    .outage();
        });
        rivals.add("mixed-versions", "a new version that fails alone too", (scene, rival) -> {
            rollOut(scene, NEW_IMAGE).logs(5, rival ? 26 : 16, ERROR);
            scene.pod("web-1").logs(5, 16, ERROR);
            return scene.rolledBack(27).failing(5, rival ? 26 : 16, "HTTP 401").outage();
        });
        rivals.add("rollback-fails", "errors of the release's pods while they stop", (scene, rival) -> {
            rollOut(scene, NEW_IMAGE).stops(35, 37, 0);
            scene.successor("web", "a").starts(31, 35).logs(35, rival ? 36 : 60, ERROR);
            return scene.rolledBack(30).failing(35, rival ? 37 : 61, "HTTP 500").outage();
        });
        rivals.add("service-drops-running-pods", "endpoints that are missing for another reason", (scene, rival) -> {
            rollOut(scene, NEW_IMAGE);
            if (!rival) {
                scene.object("{apiVersion: v1, kind: Service, metadata: {name: web},"
                        + " spec: {selector: {app: web, version: two}, ports: [{port: 80}]}}");
            }
            return scene.add(new Entry.RouteSeen(Scene.at(0.1), "web", List.of(), true))
                    .failing(0.2, 5, Scene.REFUSED)
                    .outage();
        });
        rivals.add("workload-pruned", "a workload that both versions have, and whose pod stopped", (scene, rival) -> {
            scene.workload("web", 1)
                    .upgrading()
                    .without(rival ? "" : "Deployment/web")
                    .pod("web-1")
                    .stops(0.5, 2, 0);
            scene.stranger("web", "ReplicaSet/shop-b").starts(0.3, 9);
            return scene.failing(0.6, 9, Scene.REFUSED).outage();
        });
        rivals.add("immutable-field", "a webhook that refuses the object", (scene, rival) -> {
            scene.workload("web", 1).upgrading(NEW_IMAGE, "selector: {matchLabels: {version: two}}");
            return scene.stuck("the upgrade failed: Deployment.apps \"web\" is invalid: "
                    + (rival ? "spec.selector: denied by the policy" : "spec.selector: field is immutable"));
        });
        rivals.add("changed-setting", "errors that any restart has", (scene, rival) -> {
            scene.workload("web", 1).upgrading(container("env: [{name: MODE, value: strict}]"));
            return scene.rolledBack(30).failing(5, rival ? 16 : 33, "HTTP 500").outage();
        });
    }
}
