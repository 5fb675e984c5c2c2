package aeterna.chaos.cluster.state;

import java.util.List;

/**
 * What one EndpointSlice contributes to the DNS records of its Service.
 *
 * @param ready its ready endpoints; with {@code publishNotReadyAddresses}, Kubernetes marks all of them as ready
 */
public record EndpointSliceStatus(String name, String service, List<ReadyEndpoint> ready) {
    public EndpointSliceStatus {
        ready = List.copyOf(ready);
    }

    /**
     * An address, and its DNS label below the Service's name.
     *
     * @param hostname the pod's host name if the Service is its subdomain, and otherwise the address with dashes
     */
    public record ReadyEndpoint(String address, String hostname) {}
}
