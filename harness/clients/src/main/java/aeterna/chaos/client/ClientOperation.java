package aeterna.chaos.client;

import aeterna.chaos.model.Op;

/** The requests of a {@link ClientSession}. */
public enum ClientOperation {
    /** Reads a value that always exists. */
    READ,
    /** Reads a key that was written. */
    READ_KEY,
    /** Writes a new key. */
    WRITE,
    /** Writes a key that is never read back. */
    UNCHECKED_WRITE;

    /** Only the writes that enter the ledger are recorded as writes. */
    public Op.Kind kind() {
        return this == WRITE ? Op.Kind.WRITE : Op.Kind.READ;
    }
}
