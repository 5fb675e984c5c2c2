package aeterna.chaos.probe;

import aeterna.chaos.time.Clock;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;

/**
 * The result of a connection attempt from a probe pod.
 *
 * @param outcome the name of a {@code Prober.Reached} constant
 */
record ConnectionAttempt(String outcome, Duration took) {
    private static final int LONGEST_MILLIS = 500;

    /** @param address an IP address, a colon and a port */
    static ConnectionAttempt connect(String address, Clock clock) {
        var port = address.lastIndexOf(':');
        var to = new InetSocketAddress(address.substring(0, port), Integer.parseInt(address.substring(port + 1)));
        var began = clock.nanos();
        var outcome = connect(to);
        return new ConnectionAttempt(outcome, clock.since(began));
    }

    private static String connect(InetSocketAddress to) {
        try (var socket = new Socket()) {
            socket.connect(to, LONGEST_MILLIS);
            return "CONNECTED";
        } catch (SocketTimeoutException silent) {
            return "TIMEOUT";
        } catch (NoRouteToHostException away) {
            return "UNREACHABLE";
        } catch (ConnectException refused) {
            return "REFUSED";
        } catch (IOException other) {
            return "ERROR";
        }
    }
}
