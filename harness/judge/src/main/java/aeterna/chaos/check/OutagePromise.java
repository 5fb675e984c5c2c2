package aeterna.chaos.check;

import aeterna.chaos.model.Client;
import aeterna.chaos.model.JudgeSettings;
import aeterna.chaos.model.Promise;
import java.time.Duration;
import java.util.Optional;

/** A limit on the outages of clients. They must be observed for that long, and send often enough to measure it. */
interface OutagePromise extends Promise {
    /** Why a result is VOID if a stall leaves open on which side of the limit it is. */
    String STALLED_NEAR_LIMIT = "the load generator stalled, and the limit is within the measurement error";

    Duration within();

    @Override
    default Optional<Duration> limit() {
        return Optional.of(within());
    }

    @Override
    default Duration observation(Client client, JudgeSettings settings) {
        return within();
    }

    @Override
    default Optional<String> unjudgeable(Client client, JudgeSettings settings, Duration timeout) {
        return RequestRate.tooLowFor(within(), client);
    }

    @Override
    default boolean limitsOutages() {
        return true;
    }
}
