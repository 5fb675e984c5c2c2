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
        this(
                name,
                topology,
                timers,
                provider,
                new Origins(SettingOrigin.OPTION, SettingOrigin.OPTION, SettingOrigin.OPTION));
    }

    /** What decided a setting. */
    public enum SettingOrigin {
        OPTION,
        /** The stack file or the profile. */
        STACK,
        DEFAULT
    }

    /** The origin of each setting. */
    public record Origins(SettingOrigin topology, SettingOrigin timers, SettingOrigin provider) {}

    public TestbedRequest by(String other) {
        return new TestbedRequest(
                name, topology, timers, other, new Origins(origins.topology, origins.timers, SettingOrigin.OPTION));
    }

    /**
     * Takes each setting that nobody chose from the request of the running testbed. A topology that a profile asked for belongs to that
     * profile, and is not taken.
     */
    public TestbedRequest inheriting(TestbedRequest running) {
        var ofTopology = origins.topology == SettingOrigin.DEFAULT && running.origins.topology == SettingOrigin.OPTION
                ? running
                : this;
        var ofTimers = origins.timers == SettingOrigin.DEFAULT ? running : this;
        var ofProvider = origins.provider == SettingOrigin.DEFAULT ? running : this;
        return new TestbedRequest(
                name,
                ofTopology.topology,
                ofTimers.timers,
                ofProvider.provider,
                new Origins(ofTopology.origins.topology, ofTimers.origins.timers, ofProvider.origins.provider));
    }
}
