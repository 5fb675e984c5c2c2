package aeterna.chaos.cluster;

import aeterna.chaos.model.Topology;
import aeterna.chaos.model.testbed.NodeTimers;

/**
 * The specification of a testbed.
 *
 * @param name unique on this host: lowercase letters, digits and dashes
 * @param provider the provider's name, such as {@code k3s}
 */
public record TestbedRequest(String name, Topology topology, NodeTimers timers, String provider) {
    public TestbedRequest by(String other) {
        return new TestbedRequest(name, topology, timers, other);
    }
}
