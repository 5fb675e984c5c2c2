package aeterna.chaos.probe;

import aeterna.chaos.client.ApiSource;
import aeterna.chaos.client.EndpointSpec;
import aeterna.chaos.workload.ClientWork;
import java.util.Optional;

/**
 * A client that runs in every probe.
 *
 * @param protocol the name of a built-in protocol
 * @param endpoint its settings, with the address that a pod uses
 * @param api its OpenAPI document, if it has one
 */
public record PlannedClient(String protocol, EndpointSpec endpoint, ClientWork work, Optional<ApiSource> api) {
    public PlannedClient(String protocol, EndpointSpec endpoint, ClientWork work) {
        this(protocol, endpoint, work, Optional.empty());
    }
}
