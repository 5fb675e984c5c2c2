package aeterna.chaos.time;

import java.time.Duration;

/** A task that reschedules itself after each run. */
final class Repeated implements Timekeeper.Repeating, Runnable {
    private final Timekeeper time;
    private final Duration interval;
    private final Runnable work;
    private volatile boolean over;

    Repeated(Timekeeper time, Duration interval, Runnable work) {
        this.time = time;
        this.interval = interval;
        this.work = work;
    }

    @Override
    public void run() {
        if (over) {
            return;
        }
        work.run();
        if (!Thread.currentThread().isInterrupted()) {
            time.at(time.nanos() + interval.toNanos(), this);
        }
    }

    @Override
    public void close() {
        over = true;
    }
}
