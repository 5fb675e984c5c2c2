package aeterna.chaos.client;

import aeterna.chaos.model.KeyOp;
import aeterna.chaos.model.KeyOp.KeyFunction;

/**
 * One operation on a key that holds a number.
 *
 * @param expected the value that a compare-and-set requires, at least 1; otherwise 0
 * @param value the value to store, at least 1; 0 for a read or a delete
 */
public record RegisterRequest(KeyFunction function, String key, long expected, long value) {
    public static RegisterRequest read(String key) {
        return new RegisterRequest(KeyFunction.READ, key, 0, 0);
    }

    /** Stores the value, whether or not the key exists. */
    public static RegisterRequest write(String key, long value) {
        return new RegisterRequest(KeyFunction.WRITE, key, 0, value);
    }

    /** Stores the value only if the key has the expected one. */
    public static RegisterRequest cas(String key, long expected, long value) {
        return new RegisterRequest(KeyFunction.CAS, key, expected, value);
    }

    /**
     * Removes the key: a write of {@link KeyOp#ABSENT}. A store that finds no key and logs nothing must answer with a mismatch. It may have
     * looked at stale or unreplicated data, so its answer says nothing about durability.
     */
    public static RegisterRequest delete(String key) {
        return write(key, KeyOp.ABSENT);
    }

    /** Whether it removes the key. */
    public boolean deletes() {
        return function == KeyFunction.WRITE && value == KeyOp.ABSENT;
    }

    /** Whether it cannot change the key. */
    public boolean reads() {
        return function == KeyFunction.READ || function == KeyFunction.FINAL_READ;
    }
}
