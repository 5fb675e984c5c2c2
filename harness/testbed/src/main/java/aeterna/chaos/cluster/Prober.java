package aeterna.chaos.cluster;

import aeterna.chaos.cluster.state.Subscription;
import aeterna.chaos.model.Place;
import aeterna.chaos.model.Problem;
import java.time.Duration;
import java.util.List;

/** Tests connections from inside nodes and pods. Thread-safe. */
public interface Prober {
    /** Runs the attempts concurrently with a 500 ms timeout. The results are in the same order. */
    List<ProbeResult> reach(List<Dial> attempts);

    /** As {@link #reach(List)}, but waits that long for each answer. A prober that cannot wait longer reports a timeout earlier. */
    default List<ProbeResult> reach(List<Dial> attempts, Duration timeout) {
        return reach(attempts);
    }

    /** Opens a TCP connection for each attempt, and keeps it open. It returns when each has connected or failed. */
    default HeldConnections hold(List<Dial> attempts) {
        throw new Problem("connections cannot be held open in this cluster", "Use a testbed created by `./chaos up`.");
    }

    /** Connections that send a keepalive probe every second. Only a FIN, a reset or an ICMP error ends one. */
    interface HeldConnections extends Subscription {
        /** In the order of the attempts: {@code CONNECTED} while it is open, and otherwise why it failed or ended. */
        List<Reached> states();
    }

    /**
     * One TCP connection attempt or DNS query.
     *
     * @param address an IPv4 address
     * @param name the name to resolve at that address; empty for a TCP connection
     */
    record Dial(Place from, String address, int port, String name) {
        public static Dial connect(Place from, String address, int port) {
            return new Dial(from, address, port, "");
        }
    }

    /** The outcome and duration of an attempt. */
    record ProbeResult(Reached outcome, Duration took) {
        /** Whether a response arrived. A refusal counts, because it proves a round trip. */
        public boolean answered() {
            return outcome == Reached.CONNECTED || outcome == Reached.REFUSED;
        }
    }

    /** The outcome of an attempt. */
    enum Reached {
        CONNECTED,
        REFUSED,
        TIMEOUT,
        UNREACHABLE,
        /** The peer closed or reset a held connection. */
        CLOSED,
        /** The source pod is gone, or its node is powered off. */
        ABSENT,
        ERROR
    }
}
