package aeterna.chaos.model;

import java.time.Duration;
import java.util.Collections;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** The data under an upgrade, and what its steps did to the tables of PostgreSQL. */
public sealed interface MigrationEvent extends Entry {
    /**
     * The seed was loaded before the attempt.
     *
     * @param rows those that it added, by table
     */
    record DataSeeded(long at, Duration took, Map<String, Long> rows) implements MigrationEvent {
        public DataSeeded {
            rows = Collections.unmodifiableMap(new TreeMap<>(rows));
        }
    }

    /** What is known about a table's size in production. */
    enum TableData {
        /** The seed has added rows to it. */
        SEEDED,
        /** The stack file says that it is small. */
        SMALL,
        UNKNOWN
    }

    /**
     * A transaction read or rewrote a whole table of the reference while it blocked the table's writes. It is recorded when the attempt
     * ends.
     *
     * @param mode as in {@code pg_locks}, such as {@code ShareLock}
     * @param command such as {@code ALTER TABLE}; empty for a query that followed the command which took the lock
     * @param pod the one that it came from, as {@code namespace/name}; empty if unknown
     */
    record TableLocked(
            long at,
            long from,
            long until,
            String table,
            String mode,
            String command,
            boolean rewrote,
            String pod,
            TableData data)
            implements MigrationEvent {
        /** Whether the run cannot show how long the lock would last in production. */
        public boolean unproven() {
            return data == TableData.UNKNOWN;
        }

        public Duration length() {
            return Duration.ofNanos(until - from);
        }

        /** Such as {@code CREATE INDEX read the whole table under its ShareLock}. */
        public String work() {
            return (command.isEmpty() ? "a query" : command) + (rewrote ? " rewrote" : " read")
                    + " the whole table under " + (command.isEmpty() ? "the transaction's " : "its ") + mode;
        }
    }

    /**
     * A table lost rows in the step that has just ended.
     *
     * @param unproven whether they may be seeded rows, and the release does not declare the loss
     */
    record RowsLost(long at, String table, long rows, boolean unproven) implements MigrationEvent {}

    /**
     * Sampled rows of the seed have changed in the step that has just ended.
     *
     * @param column empty if the rows are gone, or have no primary key
     * @param unproven whether the release does not declare the change
     */
    record SampleChanged(long at, String table, String column, long rows, boolean unproven) implements MigrationEvent {
        /** Such as {@code orders.total}. */
        public String subject() {
            return column.isEmpty() ? table : table + "." + column;
        }
    }

    /** The server did not say whether the step changed a seeded table, for which the release declares no change. */
    record SeedNotCompared(long at, String table) implements MigrationEvent {}

    /** The step that a moment belongs to: {@code the upgrade} or {@code the rollback}. */
    static String step(History history, long moment) {
        return history.first(ReleaseEvent.RollbackBegan.class)
                        .filter(rollback -> rollback.at() < moment)
                        .isPresent()
                ? "the rollback"
                : "the upgrade";
    }

    /** Such as {@code 1,000 rows}. */
    static String rows(long count) {
        return String.format(Locale.ROOT, "%,d %s", count, count == 1 ? "row" : "rows");
    }
}
