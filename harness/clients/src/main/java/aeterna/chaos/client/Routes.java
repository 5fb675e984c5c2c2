package aeterna.chaos.client;

import static org.apiguardian.api.API.Status.STABLE;

import java.io.IOException;
import java.net.InetSocketAddress;
import org.apiguardian.api.API;

/** Reaches the addresses that the members of a store advertise, which are valid only inside the cluster. Thread-safe. */
@API(status = STABLE)
@FunctionalInterface
public interface Routes {
    /** For a client that resolves and reaches every address itself. */
    Routes DIRECT = InetSocketAddress::new;

    /**
     * The address to connect to. Call it for each connection. A member that is down may accept the connection, and then reset it or
     * stay silent.
     *
     * @param host the IP address or DNS name of a pod or a Service, or the host of {@link EndpointSpec#address}
     * @throws IOException if there is no route; nothing was sent
     */
    InetSocketAddress route(String host, int port) throws IOException;
}
