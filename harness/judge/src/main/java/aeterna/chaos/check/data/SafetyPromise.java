package aeterna.chaos.check.data;

import aeterna.chaos.model.Promise;

/** A promise whose violation stands even if the rest of the experiment proves nothing. */
public interface SafetyPromise extends Promise {
    @Override
    default boolean safety() {
        return true;
    }
}
