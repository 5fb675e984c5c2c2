package aeterna.chaos.scenarios;

import static aeterna.chaos.check.Promises.promotionsAtMost;
import static aeterna.chaos.check.Promises.restoredExactly;
import static aeterna.chaos.check.Promises.servedAgainWithin;
import static aeterna.chaos.junit.Verdicts.assertHeld;
import static java.time.Duration.ofSeconds;

import aeterna.chaos.aeterna.AeternaStack;
import aeterna.chaos.aeterna.Backup;
import aeterna.chaos.aeterna.Postgres;
import aeterna.chaos.client.SqlEndpoint;
import aeterna.chaos.fault.TruncateTable;
import aeterna.chaos.junit.ChaosScenario;
import aeterna.chaos.junit.FromPage;
import aeterna.chaos.junit.Uses;
import aeterna.chaos.run.Experiment;
import aeterna.chaos.run.Runner;
import aeterna.chaos.workload.RestoredWrites;
import org.junit.jupiter.api.Test;

/**
 * Hypothesis: after a table is truncated, point-in-time recovery restores every write that was acknowledged before the recovery
 * target, and no later write (HA requirements, "PostgreSQL High Availability", 3.6, and checklist item 10.8).
 */
@ChaosScenario(topology = "three-zones", usually = "65s")
@FromPage({"3.6", "10.8"})
@Uses({Postgres.ID, Backup.ID})
class BackupRestoreScenario {
    @Test
    void everyWriteBeforeThePointIsBackAndNoneAfter(AeternaStack stack, Runner runner) {
        var postgres = stack.postgres();
        assertHeld(
                runner.run(Experiment.that("point-in-time recovery restores exactly the writes before the target time")
                        .steadyWhen(
                                stack.everythingReady(),
                                stack.backup().archiving(),
                                stack.backup().fullBackup())
                        .beginWhen(stack.backup().recentBackup())
                        .under(RestoredWrites.through(postgres.direct(), ofSeconds(4), stack.backup()::asOf))
                        .warmUp(80)
                        .inject(TruncateTable.of(postgres.primary(), Postgres.DATABASE, SqlEndpoint.TABLE))
                        .promise(restoredExactly(), servedAgainWithin(ofSeconds(30)), promotionsAtMost(0))));
    }
}
