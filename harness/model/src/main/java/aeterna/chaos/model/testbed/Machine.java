package aeterna.chaos.model.testbed;

/**
 * The current state of a node's container and network link.
 *
 * @param node the node's name
 * @param address the node's fixed address in the testbed's network
 * @param power whether it runs
 * @param network whether it is connected; {@link Network#UNKNOWN} while it does not run
 */
public record Machine(String node, String address, Power power, Network network) {
    /** Whether a machine runs. */
    public enum Power {
        ON,
        FROZEN,
        OFF
    }

    /** Whether a machine is connected. */
    public enum Network {
        CONNECTED,
        CUT_OFF,
        UNKNOWN
    }

    /** Whether the machine is running and not isolated. */
    public boolean available() {
        return power == Power.ON && network != Network.CUT_OFF;
    }
}
