package aeterna.chaos.fakes;

import aeterna.chaos.time.SimulatedTime;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeoutException;

/** Simulated time in which calls can hang. */
public final class FakeTime extends SimulatedTime {
    /** What a call that never returns throws in its stead; an Error, so that it is not taken for a failure. */
    private static final class Hanging extends Error {
        private static final long serialVersionUID = 1L;
    }

    /** Thrown in the place of never returning, until the limit of {@link #within} passes. */
    public static Error hanging() {
        return new Hanging();
    }

    @Override
    public <T> T within(Duration limit, Callable<T> work) throws Exception {
        try {
            return super.within(limit, work);
        } catch (Hanging hanging) {
            pass(limit);
            throw new TimeoutException();
        }
    }
}
