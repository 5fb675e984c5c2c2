package aeterna.chaos.observe.postgres;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;

/** The tables of one database at one moment. */
record TableSizes(List<TableSize> tables) {
    /** The bytes up to which a table is counted before the clients start. That takes about a second. */
    private static final long COUNTED_AT_REST = 256L << 20;

    /** The same while they run. Counting a larger table would disturb the measurement. */
    private static final long COUNTED_UNDER_LOAD = 1L << 20;

    /** One table, with the server's counters of the rows that were ever inserted and deleted. */
    record TableSize(long id, String name, long rows, long inserted, long deleted) {}

    static TableSizes atRest(Database database) {
        return new TableSizes(List.of()).read(database, COUNTED_AT_REST);
    }

    /** The sizes now. That of a large table follows from these, and from its counters. */
    TableSizes underLoad(Database database) {
        return read(database, COUNTED_UNDER_LOAD);
    }

    private TableSizes read(Database database, long countedBytes) {
        return new TableSizes(
                database.query(String.format(Locale.ROOT, Database.script("count-rows.sql"), countedBytes))
                        .valueStream()
                        .map(this::size)
                        .toList());
    }

    private TableSize size(JsonNode table) {
        var id = table.path("id").asLong();
        var inserted = table.path("inserted").asLong();
        var deleted = table.path("deleted").asLong();
        // ANALYZE replaces the server's own estimate by that of a sample, which would look like a loss.
        var rows = table.hasNonNull("counted")
                ? table.path("counted").asLong()
                : withId(id)
                        .map(was -> was.rows + (inserted - was.inserted) - (deleted - was.deleted))
                        .orElseGet(() -> table.path("estimated").asLong());
        return new TableSize(id, table.path("name").asString(), Math.max(0, rows), inserted, deleted);
    }

    Optional<TableSize> withId(long id) {
        return first(table -> table.id == id);
    }

    private Optional<TableSize> first(Predicate<TableSize> which) {
        return tables.stream().filter(which).findFirst();
    }

    /** How many rows of an earlier table have been deleted since. */
    long deletedFrom(TableSize earlier) {
        return withId(earlier.id).map(now -> now.deleted - earlier.deleted).orElse(0L);
    }

    /** How many rows it has fewer now. A migration may rename a table, or replace it by a copy. */
    long shrinkageOf(TableSize earlier) {
        return earlier.rows
                - first(table -> table.name.equals(earlier.name))
                        .or(() -> withId(earlier.id))
                        .map(TableSize::rows)
                        .orElse(0L);
    }
}
