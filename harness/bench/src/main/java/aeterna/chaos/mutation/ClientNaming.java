package aeterna.chaos.mutation;

import aeterna.chaos.model.ClientOrigin;
import aeterna.chaos.model.Op;

/** How the clients of simulated stores are named and placed. No ruling may depend on it. */
public enum ClientNaming {
    /** As on a testbed: {@code db write new}. */
    TESTBED,
    /** As in an existing cluster, where each of two pods sees only a part of the requests: {@code db from zone-a write new}. */
    CLIENT_PODS,
    /** The same pods, with names that no checker can parse. */
    OPAQUE;

    ClientOrigin origin(String endpoint, Op.Connection connection) {
        var zone = connection == Op.Connection.NEW ? "zone-a" : "zone-b";
        return new ClientOrigin(endpoint, this == TESTBED ? "" : zone);
    }

    String clientName(ClientOrigin origin, Op.Kind kind, Op.Connection connection) {
        var usual = origin.clientName(kind, connection);
        return this == OPAQUE ? Integer.toHexString(usual.hashCode()) : usual;
    }
}
