package aeterna.chaos.probe;

import aeterna.chaos.client.EndpointSpec;
import aeterna.chaos.client.Routes;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.regex.Pattern;

/**
 * Resolves short advertised names as a pod in the store's namespace does. A probe runs in another namespace, so its own search path does
 * not find them. That path still completes {@code NAME.NAMESPACE.svc}, whatever the cluster's domain is.
 */
record NamespaceRoutes(String namespace, Routes resolver) implements Routes {
    private static final Pattern SERVICE = Pattern.compile("[^.]+\\.([^.]+)\\.svc:\\d+");

    /** Only {@code SERVICE} and {@code POD.SERVICE} depend on the namespace. */
    private static final Pattern SHORT = Pattern.compile("[\\w-]+(\\.[\\w-]+)?");

    /** The client with the routes of its Service's namespace; unchanged if its address is not a Service's. */
    static EndpointSpec appliedTo(EndpointSpec client) {
        var service = SERVICE.matcher(client.address());
        return service.matches() ? client.through(new NamespaceRoutes(service.group(1), client.routes())) : client;
    }

    @Override
    public InetSocketAddress route(String host, int port) throws IOException {
        if (!SHORT.matcher(host).matches()) {
            return resolver.route(host, port);
        }
        var qualified = resolver.route(host + "." + namespace + ".svc", port);
        // Two labels may also be SERVICE.NAMESPACE. One label must not lead to the probe's own namespace, or to itself.
        return qualified.isUnresolved() && host.contains(".") ? resolver.route(host, port) : qualified;
    }
}
