package aeterna.chaos.report;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.fakes.Histories;
import aeterna.chaos.model.MigrationEvent;
import aeterna.chaos.model.ReleaseEvent;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MigrationNotesTest {
    @Test
    void aResultHasTheSeedTheLocksAndTheLossesOfEachStep() {
        var history = new Histories()
                .add(new MigrationEvent.DataSeeded(1, Duration.ofSeconds(9), Map.of("orders", 2_000L, "buyers", 1L)))
                .add(new MigrationEvent.RowsLost(2, "orders", 1_500, false))
                .add(new ReleaseEvent.RollbackBegan(3))
                .add(new MigrationEvent.RowsLost(4, "buyers", 1, false))
                .add(new MigrationEvent.TableLocked(
                        5, 2, 11_000_000_002L, "orders", "ShareLock", "", false, "", MigrationEvent.TableData.SEEDED))
                .history();

        assertThat(VerdictConditions.notes(history))
                .satisfiesExactly(
                        seed -> assertThat(seed).contains("2,001 rows: orders (2,000 rows), buyers (1 row)"),
                        lock -> assertThat(lock).contains("upgrade", "orders for 11 s", "ShareLock"),
                        loss -> assertThat(loss).contains("upgrade: orders (1,500 rows)"),
                        loss -> assertThat(loss).contains("rollback: buyers (1 row)"));
    }
}
