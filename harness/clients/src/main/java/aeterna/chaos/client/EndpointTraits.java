package aeterna.chaos.client;

import aeterna.chaos.model.Op;

/**
 * What an endpoint's protocol means for the clients that use it.
 *
 * @param maxInFlight the most requests that one client may have in flight, whatever its deadline
 * @param reusesConnections whether a connection can carry more than one request
 * @param caveat what limits the meaning of the results, for the report; usually empty
 * @param reportsDisconnects whether a session reports each end of its held connection
 */
public record EndpointTraits(int maxInFlight, boolean reusesConnections, String caveat, boolean reportsDisconnects) {
    /** Every request in flight takes a thread, so even a server without a connection limit gets no more than this. */
    public static final EndpointTraits DEFAULT = new EndpointTraits(512, true, "");

    /** Every request in flight takes one of PostgreSQL's connections, 100 by default, and the application needs some too. */
    public static final EndpointTraits DATABASE = new EndpointTraits(28, true, "");

    /** The limit for a database client in a probe: two probes with two clients each share the server's connections. */
    public static final int DATABASE_IN_PROBE = 20;

    public EndpointTraits(int maxInFlight, boolean reusesConnections, String caveat) {
        this(maxInFlight, reusesConnections, caveat, false);
    }

    /** The same for a client in one of several probes. */
    public EndpointTraits inProbe() {
        return equals(DATABASE) ? new EndpointTraits(DATABASE_IN_PROBE, reusesConnections, caveat) : this;
    }

    /**
     * The limits for the writes or the reads of a client that does both. Together, all its streams take at most 84 database
     * connections.
     */
    public EndpointTraits shareOf(Op.Kind kind) {
        if (maxInFlight > DATABASE.maxInFlight) {
            return this;
        }
        var writes = maxInFlight == DATABASE_IN_PROBE ? DATABASE.maxInFlight / 2 : maxInFlight;
        return new EndpointTraits(
                kind == Op.Kind.WRITE ? writes : Math.max(1, writes / 2),
                reusesConnections,
                caveat,
                reportsDisconnects);
    }
}
