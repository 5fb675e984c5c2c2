package aeterna.chaos.cluster.state;

import java.util.List;

/**
 * The ready endpoints of a Service.
 *
 * @param ready the sorted pod names; the address for an endpoint without a pod
 */
public record EndpointsStatus(String name, List<String> ready) {
    public EndpointsStatus {
        ready = List.copyOf(ready);
    }
}
