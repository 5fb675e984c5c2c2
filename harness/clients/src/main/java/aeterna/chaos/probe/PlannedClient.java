package aeterna.chaos.probe;

import aeterna.chaos.client.EndpointSpec;
import aeterna.chaos.workload.ClientWork;

/**
 * A client that runs in every probe.
 *
 * @param protocol the name of a built-in protocol
 * @param endpoint its settings, with the address that a pod uses
 */
public record PlannedClient(String protocol, EndpointSpec endpoint, ClientWork work) {}
