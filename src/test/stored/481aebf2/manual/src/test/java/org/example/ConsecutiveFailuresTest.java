package org.example;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import aeterna.chaos.check.PromiseDescriptor;
import aeterna.chaos.extension.testing.PromiseContract;
import aeterna.chaos.extension.testing.SampleHistory;

/** The example allows 20 failures in a row, which is 2 s of requests. */
class ConsecutiveFailuresTest implements PromiseContract {
    @Override
    public PromiseDescriptor<?> descriptor() {
        return new ConsecutiveFailures();
    }

    @Override
    public SampleHistory conforming() {
        return SampleHistory.healthy().failing(ofSeconds(1), ofSeconds(3)).failing(ofSeconds(4), ofSeconds(6));
    }

    @Override
    public SampleHistory violating() {
        return SampleHistory.healthy().failing(ofSeconds(1), ofMillis(3100));
    }
}
