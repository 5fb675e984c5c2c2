package aeterna.chaos.model;

import java.util.Optional;

/** How a held connection ended. A history has one failed request for each, with this {@linkplain Op#disconnect kind}. */
public enum Disconnect {
    /** The server or the network ended it. */
    CLOSED("disconnected: "),
    /** The client gave it up, because no message arrived within the deadline. */
    SILENT("disconnected after silence: ");

    private final String prefix;

    Disconnect(String prefix) {
        this.prefix = prefix;
    }

    /** The error of the request that reports it. */
    public String error(String cause) {
        return prefix + cause;
    }

    public boolean reportedBy(Op op) {
        return op.disconnect().equals(Optional.of(this));
    }
}
