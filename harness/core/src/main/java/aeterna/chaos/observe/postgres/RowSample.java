package aeterna.chaos.observe.postgres;

import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Some rows of each table of a database, as they were before the clients started. Not thread-safe. */
final class RowSample {
    private final Database database;
    private Set<Column> routine = Set.of();
    private Map<Column, Long> latest = Map.of();

    /** @param name empty for the row as a whole */
    record Column(long table, boolean keyed, String name) {}

    /** A column that has other values in that many more sampled rows. */
    record Change(Column column, long rows) {}

    RowSample(Database database) {
        this.database = database;
        database.query(Database.script("sample-rows.sql"));
    }

    /**
     * What has changed so far is the application's ordinary work, and says nothing about a release. Without a key, a change has no column,
     * so ignoring it would hide every later change of that table.
     */
    void ignoreRoutine() {
        routine = read().keySet().stream().filter(Column::keyed).collect(Collectors.toSet());
    }

    /** The changes since the last call. */
    Stream<Change> changes() {
        var before = latest;
        latest = read();
        return latest.entrySet().stream()
                .filter(column -> !routine.contains(column.getKey()))
                .map(column ->
                        new Change(column.getKey(), column.getValue() - before.getOrDefault(column.getKey(), 0L)))
                .filter(change -> change.rows() > 0);
    }

    private Map<Column, Long> read() {
        return database.query("select coalesce(json_agg(c), '[]') from information_schema.chaos_changes() c")
                .valueStream()
                .collect(Collectors.toMap(
                        row -> new Column(
                                row.path("relation").asLong(),
                                row.path("keyed").asBoolean(),
                                row.path("column").asString()),
                        row -> row.path("rows").asLong()));
    }
}
