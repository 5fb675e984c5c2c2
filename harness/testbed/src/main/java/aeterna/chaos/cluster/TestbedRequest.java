package aeterna.chaos.cluster;

import aeterna.chaos.model.Topology;
import aeterna.chaos.model.testbed.NodeTimers;

/**
 * The specification of a testbed.
 *
 * @param name unique on this host: lowercase letters, digits and dashes
 * @param provider the provider's name, such as {@code k3s}
 */
public record TestbedRequest(String name, Topology topology, NodeTimers timers, String provider, Origins origins) {
    /** A request in which every setting was chosen. */
    public TestbedRequest(String name, Topology topology, NodeTimers timers, String provider) {
        this(name, topology, timers, provider, new Origins(Origin.OPTION, Origin.OPTION, Origin.OPTION));
    }

    /** What decided a setting. */
    public enum Origin {
        OPTION,
        /** The stack file or the profile. */
        STACK,
        DEFAULT
    }

    /** The origin of each setting. */
    public record Origins(Origin topology, Origin timers, Origin provider) {}

    public TestbedRequest by(String other) {
        return new TestbedRequest(
                name, topology, timers, other, new Origins(origins.topology, origins.timers, Origin.OPTION));
    }

    /**
     * Takes each setting that nobody chose from the request of the running testbed. A topology that a profile asked for belongs to that
     * profile, and is not taken.
     */
    public TestbedRequest inheriting(TestbedRequest running) {
        var ofTopology =
                origins.topology == Origin.DEFAULT && running.origins.topology == Origin.OPTION ? running : this;
        var ofTimers = origins.timers == Origin.DEFAULT ? running : this;
        var ofProvider = origins.provider == Origin.DEFAULT ? running : this;
        return new TestbedRequest(
                name,
                ofTopology.topology,
                ofTimers.timers,
                ofProvider.provider,
                new Origins(ofTopology.origins.topology, ofTimers.origins.timers, ofProvider.origins.provider));
    }
}
