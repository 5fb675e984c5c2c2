package aeterna.chaos.check.cluster;

import aeterna.chaos.model.Promise;

/** A promise that watches pods or alerts. */
interface WatchPromise extends Promise {
    @Override
    default boolean needsRequests() {
        return false;
    }
}
