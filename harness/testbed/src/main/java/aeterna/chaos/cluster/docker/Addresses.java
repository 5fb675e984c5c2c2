package aeterna.chaos.cluster.docker;

import aeterna.chaos.process.EngineAddress;
import com.github.dockerjava.api.model.Ports;

/**
 * The static addresses in a testbed's network. A node keeps its address across a power cycle.
 *
 * @param subnet the first three octets of a /24, such as {@code 172.28.0}
 */
public record Addresses(String subnet, EngineAddress engine) {
    public String cidr() {
        return subnet + ".0/24";
    }

    /** The range for dynamic addresses. It excludes the registry's, because the registry may start later. */
    public String free() {
        return subnet + ".128/25";
    }

    public String gateway() {
        return subnet + ".1";
    }

    /** Where clients outside reach the control plane's published ports. */
    public String outside() {
        return engine.host();
    }

    /** The host address that published ports bind to. */
    public String published() {
        return engine.published();
    }

    /**
     * A host port binding. Podman treats 0.0.0.0 as a single address, so an empty address is used to bind to all.
     *
     * @param port its number; empty for a free one
     */
    public static Ports.Binding binding(EngineAddress engine, String port) {
        return new Ports.Binding(engine.published().equals("0.0.0.0") ? "" : engine.published(), port);
    }

    public String registry() {
        return subnet + ".2";
    }

    /** The node named {@code node-N}, N from 0 to 99. */
    public String of(String node) {
        return subnet + "." + (100 + Integer.parseInt(node.substring(node.lastIndexOf('-') + 1)));
    }
}
