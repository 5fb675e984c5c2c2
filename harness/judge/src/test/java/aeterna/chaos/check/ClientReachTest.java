package aeterna.chaos.check;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.check.ClientReach.UnreachedTargets;
import aeterna.chaos.fakes.Histories;
import aeterna.chaos.model.BlastRadius;
import aeterna.chaos.model.Client;
import aeterna.chaos.model.Diagnostic;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Injected;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Promise;
import aeterna.chaos.model.RunEvent.ConnectionsSeen;
import aeterna.chaos.model.RunEvent.WorkloadsHit;
import aeterna.chaos.model.StepEvent;
import aeterna.chaos.model.Undo;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClientReachTest {
    private static final String DNS = "kube-system/coredns";
    private static final ConnectionsSeen SHOP = new ConnectionsSeen(
            1,
            true,
            Set.of("shop/proxy"),
            Map.of(
                    "shop/proxy", Set.of("shop/web"),
                    "shop/web", Set.of("shop/db", "shop/queue", DNS),
                    "shop/worker", Set.of("shop/queue", "shop/archive"),
                    "shop/edge", Set.of(DNS, "shop/admin")),
            List.of(Set.of("shop/db", "shop/standby")));

    private final List<Entry> entries = new ArrayList<>(List.of(Histories.began(), SHOP));
    private final List<Promise> promises = new ArrayList<>();

    private void hitPods(String... workloads) {
        entries.add(new WorkloadsHit(2, Set.of(workloads), Set.of(), false));
        entries.add(new Entry.Injecting(3, new Injected(BlastRadius.none(), List.of())));
    }

    private void hitNode(boolean entryNode, String... workloads) {
        entries.add(new WorkloadsHit(2, Set.of(), Set.of(workloads), entryNode));
        entries.add(new Entry.Injecting(
                3, new Injected(BlastRadius.of(List.of(), List.of("node-2"), List.of()), List.of())));
    }

    private Optional<UnreachedTargets> unreached() {
        return ClientReach.unreached(new History(entries), promises, List.of());
    }

    private String outcome() {
        return unreached()
                .map(found -> found.provesNothing() ? "void" : "noted")
                .orElse("reached");
    }

    @ParameterizedTest
    @CsvSource({
        "shop/proxy, reached",
        "shop/db, reached",
        "kube-system/coredns, reached",
        "shop/worker, void",
        "shop/archive, void",
        "shop/standby, noted",
        "shop/edge, void",
        "shop/admin, void",
        "shop/toolbox, void",
        "other/web, void"
    })
    void followsConnectionsFromTheClients(String target, String expected) {
        hitPods(target);

        assertThat(outcome()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "shop/db, false, reached",
        "shop/worker, false, void",
        "shop/edge, false, void",
        "shop/edge, true, reached"
    })
    void aNodeCountsByItsPods(String workload, boolean entryNode, String expected) {
        hitNode(entryNode, workload, "shop/toolbox");

        assertThat(outcome()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"shop/worker, noted", "shop/archive, noted", "shop/edge, void"})
    void aWorkerTakesPartInWrites(String target, String expected) {
        entries.add(new Op("w", Op.Kind.WRITE, Op.Connection.NEW, 1, 1, 2, Op.Outcome.OK, "", "", "", 0));
        hitPods(target);

        assertThat(outcome()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"node-1, void", "node-2, reached"})
    void aNodeWithOnlyIdleReplicasProvesNothing(String nodeOfUsedPod, String expected) {
        entries.add(new Diagnostic.PodsUnused(1, List.of("shop/db-1")));
        entries.add(new Entry.PodSeen(1, "shop/db-0", "a", 0, "StatefulSet/db", nodeOfUsedPod, true, false));
        entries.add(new Entry.PodSeen(1, "shop/db-1", "b", 0, "StatefulSet/db", "node-2", true, false));
        hitNode(false, "shop/db", "shop/toolbox");

        assertThat(outcome()).isEqualTo(expected);
    }

    @Test
    void namesOnlyTheUnreachedOfSeveralTargets() {
        hitPods("shop/web", "shop/edge");

        assertThat(outcome()).isEqualTo("noted");
        assertThat(unreached().orElseThrow().because()).contains("edge").doesNotContain("web");
    }

    @Test
    void aConnectionAtTheEndCounts() {
        hitPods("shop/edge");
        entries.add(new ConnectionsSeen(9, true, Set.of(), Map.of("shop/web", Set.of("shop/edge")), List.of()));

        assertThat(outcome()).isEqualTo("reached");
    }

    @ParameterizedTest
    @CsvSource({"shop/web, reached", "shop/db, noted"})
    void withoutConnectionsNothingIsVoid(String target, String expected) {
        entries.set(1, new ConnectionsSeen(1, false, Set.of("shop/web"), Map.of(), List.of()));
        hitPods(target);

        assertThat(outcome()).isEqualTo(expected);
    }

    @Test
    void aHistoryWithoutTargetsIsNotJudged() {
        entries.set(1, Histories.injecting(3));

        assertThat(unreached()).isEmpty();
    }

    @Test
    void aStepWithUnknownTargetsMayHaveBeenNoticed() {
        hitPods("shop/edge");
        for (var step = 1; step <= 2; step++) {
            entries.add(new StepEvent.StepBegan(3, step, "kill", new Injected(BlastRadius.none(), List.of()), false));
        }

        assertThat(outcome()).isEqualTo("noted");
    }

    @Test
    void aRepeatedFaultMayHaveMovedOnToAReachedWorkload() {
        hitPods("shop/edge");
        entries.add(new Entry.PodSeen(5, "shop/web-5d-x", "u", 0, "ReplicaSet/web-5d", "node-1", false, true));

        assertThat(outcome()).isEqualTo("noted");
    }

    @ParameterizedTest
    @CsvSource({"ReplicaSet/web-5d, reached", "Job/migration, reached", "ReplicaSet/edge-5d, noted"})
    void aChangeHitsThePodsThatItReplaces(String owner, String expected) {
        entries.add(new WorkloadsHit(2, Set.of(), Set.of(), false));
        entries.add(new Entry.Injecting(3, new Injected(BlastRadius.none(), List.of(new Undo.RestoreObjects("tag")))));
        entries.add(new Entry.PodSeen(5, "shop/pod", "u", 0, owner, "node-1", false, true));

        assertThat(outcome()).isEqualTo(expected);
    }

    @Test
    void aPromiseAboutPodsNeedsNoRequest() {
        hitPods("shop/edge");
        promises.add(Promises.noCollateralRestarts());

        assertThat(outcome()).isEqualTo("noted");
    }

    @ParameterizedTest
    @CsvSource({"1, OK, true", "2, OK, false", "1, FAIL, false"})
    void aDatabaseThatWasDownUnnoticedIsNamed(int replicas, Op.Outcome outcome, boolean named) {
        var client = new Client(
                "web read new", Op.Kind.READ, Op.Connection.NEW, Duration.ofSeconds(1), Duration.ofSeconds(1), 1);
        entries.add(new Entry.ClientBegan(1, client));
        for (var number = 0; number < replicas; number++) {
            entries.add(new Entry.PodSeen(
                    1, "shop/db-" + number, "uid-" + number, 0, "StatefulSet/db", "node-2", true, false));
        }
        hitPods("shop/db");
        entries.add(new Entry.PodSeen(4, "shop/db-0", "uid-0", 0, "StatefulSet/db", "node-2", false, false));
        entries.add(new Op(client.name(), client.kind(), client.connection(), 5, 5, 6, outcome, "", "", "", 0));

        assertThat(UnusedDependencies.note(new History(entries)).orElse(""))
                .isEqualTo(named ? "no request failed while db had no Ready pod, so the clients may not use it" : "");
    }

    @ParameterizedTest
    @CsvSource({"shop/db-0, false, reached", "shop/db-1, false, void", "shop/db-1, true, reached"})
    void aReplicaWithoutTrafficProvesNothingUnlessItIsAStandby(String pod, boolean peers, String expected) {
        if (peers) {
            entries.add(new ConnectionsSeen(1, true, Set.of(), Map.of("shop/db", Set.of("shop/db")), List.of()));
        }
        entries.add(new Diagnostic.PodsUnused(1, List.of("shop/db-1", "shop/db-2")));
        entries.add(new WorkloadsHit(2, Set.of("shop/db"), Set.of(), false));
        entries.add(
                new Entry.Injecting(3, new Injected(BlastRadius.of(List.of(pod), List.of(), List.of()), List.of())));
        assertThat(outcome()).isEqualTo(expected);
    }
}
