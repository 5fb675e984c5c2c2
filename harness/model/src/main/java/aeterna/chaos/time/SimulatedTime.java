package aeterna.chaos.time;

import java.time.Duration;
import java.time.Instant;
import java.util.PriorityQueue;
import java.util.concurrent.Callable;

/** A single-threaded clock for simulations. Scheduled tasks run in time order whenever a pause advances it. */
public class SimulatedTime implements Timekeeper {
    private final PriorityQueue<Scheduled> events = new PriorityQueue<>();
    private long now;
    private long count;

    private record Scheduled(long nanos, long number, Runnable act) implements Comparable<Scheduled> {
        @Override
        public int compareTo(Scheduled other) {
            return nanos == other.nanos ? Long.compare(number, other.number) : Long.compare(nanos, other.nanos);
        }
    }

    /** Simulates a process stall: advances the time without running any task. */
    public void stall(Duration time) {
        now += time.toNanos();
    }

    @Override
    public long nanos() {
        return now;
    }

    @Override
    public Instant wallTime() {
        return Instant.parse("2026-01-01T00:00:00Z").plusNanos(now);
    }

    @Override
    public void at(long nanos, Runnable act) {
        events.add(new Scheduled(nanos, count++, act));
    }

    @Override
    public void pause(Duration time) throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        pass(time);
    }

    /** Lets that much time pass. */
    public void pass(Duration time) {
        var end = now + time.toNanos();
        while (!events.isEmpty() && events.peek().nanos() <= end) {
            var event = events.poll();
            now = Math.max(now, event.nanos());
            event.act().run();
        }
        now = Math.max(now, end);
    }

    @Override
    public <T> T within(Duration limit, Callable<T> work) throws Exception {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        return work.call();
    }
}
