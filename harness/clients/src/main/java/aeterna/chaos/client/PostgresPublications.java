package aeterna.chaos.client;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds the publications that include every new table. DDL is not replicated, so its first row stops their subscribers. */
final class PostgresPublications {
    private PostgresPublications() {}

    public static Optional<String> risk(Connection database) throws SQLException {
        // Schema publications exist since PostgreSQL 15, and compatible servers may have neither catalog.
        var catalogs = column(database, "select relname from pg_catalog.pg_class where relname like 'pg_publication%'");
        var names = new ArrayList<String>();
        if (catalogs.contains("pg_publication")) {
            names.addAll(column(database, "select pubname from pg_catalog.pg_publication where puballtables"));
        }
        if (catalogs.contains("pg_publication_namespace")) {
            names.addAll(column(
                    database,
                    "select pubname from pg_catalog.pg_publication p"
                            + " join pg_catalog.pg_publication_namespace on pnpubid = p.oid"
                            + " join pg_catalog.pg_namespace n on n.oid = pnnspid where nspname = current_schema()"));
        }
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "the publication " + String.join(", ", names) + " would include the table " + SqlEndpoint.TABLE
                                + ", and subscribers without that table stop at its first row. Use a database without such a publication");
    }

    private static List<String> column(Connection database, String sql) throws SQLException {
        try (var statement = database.createStatement();
                var rows = statement.executeQuery(sql)) {
            var values = new ArrayList<String>();
            while (rows.next()) {
                values.add(rows.getString(1));
            }
            return values;
        }
    }
}
