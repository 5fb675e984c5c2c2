package aeterna.chaos.aeterna;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.aeterna.deploy.StackManifests;
import aeterna.chaos.audit.cause.CauseRules;
import aeterna.chaos.fakes.Histories;
import aeterna.chaos.model.Client;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Explanation;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Outage;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.stack.Profile;
import aeterna.chaos.topology.TopologyFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** After a failover, the new primary has one standby, and its commits wait for two. */
class DocumentedFailoverCauseTest {
    private static final Path FOLDER = Path.of("stack");

    private static long at(int seconds) {
        return Duration.ofSeconds(seconds).toNanos();
    }

    private static Explanation explain(String profile) {
        var outage = new Outage("api write", at(10), at(60), Duration.ofSeconds(50), Duration.ZERO, true, false);
        var history = new Histories()
                .client(new Client(
                        "api write", Op.Kind.WRITE, Op.Connection.NEW, Duration.ofSeconds(1), Duration.ofSeconds(2), 5))
                .pod(1, "aeterna/aeterna-postgres-1", "u1", 0, "Cluster/aeterna-postgres", true, false)
                .ok(0, 10)
                .act(10_000)
                .fail(10, 60);
        PostgresWaits.read("aeterna-postgres-2", "primary|ANY 2 (a,b)|1\nwaiting|SyncRep|91")
                .forEach(wait -> history.add(
                        new Entry.Waiting(at(40), "postgres", wait.telling(), wait.what(), wait.confirms())));
        history.end(60_000)
                .add(new Finding(
                        "recovery",
                        Verdict.BROKEN,
                        Optional.empty(),
                        Optional.empty(),
                        Duration.ZERO,
                        "",
                        List.of(outage),
                        "recoveryTime",
                        Reason.NEVER_RECOVERED));
        var objects = StackManifests.of(
                        AeternaStack.DEFINITION, FOLDER, Profile.read(FOLDER, profile), StackImages.of())
                .objects();
        return new CauseRules()
                .explain(history.history(), objects, new TopologyFile(Path.of("kind-config")).read("three-zones"));
    }

    @Test
    void theDocumentedSynchronousReplicationIsTheCause() {
        var found = explain("as-documented");
        assertThat(found.cause().orElseThrow().id()).isEqualTo("synchronous-replication");
        assertThat(found.fix().orElseThrow().text()).startsWith("Require fewer confirmations");
    }

    @Test
    void aProfileThatCanSpareAStandbyIsNotBlamedForItsSetting() {
        assertThat(explain("recommended").cause().orElseThrow().id()).isEqualTo("reported");
    }
}
