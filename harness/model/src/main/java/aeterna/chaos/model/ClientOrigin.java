package aeterna.chaos.model;

import java.util.Locale;

/**
 * What the clients of one endpoint in one process have in common.
 *
 * @param endpoint the name that the user gave it, such as {@code db}. All its clients use one store, whatever their place is
 * @param place where their pod runs in an existing cluster, such as {@code zone-a}; otherwise empty
 */
public record ClientOrigin(String endpoint, String place) {
    public static ClientOrigin of(String endpoint) {
        return new ClientOrigin(endpoint, "");
    }

    /** The inverse of {@link #clientName}, for a client of which only the name is known. */
    public static ClientOrigin ofClient(String name) {
        var parts = name.replaceFirst(" (read|write) \\w+( \\d+)?$", "").split(" from ", 2);
        return new ClientOrigin(parts[0], parts.length > 1 ? parts[1] : "");
    }

    /** The {@link #clientLabel} of a client of which only the name is known. */
    public static String labelOfClient(String name) {
        return "client " + name.replaceFirst("^(.*) (read|write) (new|reused)\\b(.*)", "$1$4 ($2s, $3 connections)");
    }

    /** Whether the endpoint has that name, or is a further one of that component, such as {@code postgres replicas}. */
    public boolean belongsTo(String name) {
        return endpoint.equals(name) || endpoint.startsWith(name + " ");
    }

    /** The usual name of a client, such as {@code db from zone-a write new}. */
    public String clientName(Op.Kind kind, Op.Connection connection) {
        return this + (" " + kind + " " + connection).toLowerCase(Locale.ROOT);
    }

    /** The usual label of a client, such as {@code client db (writes, new connections)}. */
    public String clientLabel(Op.Kind kind, Op.Connection connection) {
        return "client " + this + (" (" + kind + "s, " + connection + " connections)").toLowerCase(Locale.ROOT);
    }

    @Override
    public String toString() {
        return place.isEmpty() ? endpoint : endpoint + " from " + place;
    }
}
