package aeterna.chaos.client;

import aeterna.chaos.model.Op;
import java.util.Map;

/**
 * An address that clients use.
 *
 * @deprecated use {@link Endpoint}
 */
@Deprecated
public interface Entrance {
    /** Opens a session; see {@link Endpoint#open}. */
    Session open(Op.Connection connection) throws Exception;

    /** Use {@link Endpoint#storedKeys}. */
    default Map<String, Integer> kept(String prefix) throws Exception {
        return ((Endpoint) this).storedKeys(prefix);
    }

    /** Use {@link Endpoint#ping}. */
    default Reply ask() {
        return ((Endpoint) this).ping();
    }

    /** The same as an endpoint: itself, unless a program made it under the old name. */
    default Endpoint endpoint() {
        return this instanceof Endpoint endpoint ? endpoint : new ProgramsEntrance(this);
    }
}
