package aeterna.chaos.workload;

import aeterna.chaos.model.Entry;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Recorder;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.time.Timekeeper;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/**
 * Adds clients until a workload's autoscaler has to add a replica. {@link SurgeSizing} decides on their rates, and on when they
 * leave to make room for a failover.
 *
 * @param first the clients that start at once
 * @param further creates the client with that number, from 2, and that request interval
 */
record ScaleOutSurge(String workload, Workload first, BiFunction<Integer, Duration, Workload> further)
        implements Workload {
    /** In requests per second. The history keeps every request in memory. */
    private static final double HIGHEST_RATE = 2000;

    /** A smaller increase is not worth another client. */
    private static final double SMALLEST_STEP = 1.1;

    private static final Duration INTERVAL = Duration.ofSeconds(5);

    private static final double NANOS_PER_SECOND = 1e9;

    @Override
    public Running start(Timekeeper time, Recorder recorder) {
        var surge = new RunningSurge(time, recorder);
        surge.add(first);
        return surge;
    }

    @Override
    public Workload atRate(int percent) {
        return new ScaleOutSurge(workload, first.atRate(percent), further);
    }

    @Override
    public String toString() {
        return first + ", with rising load";
    }

    private final class RunningSurge extends RunningTogether {
        private final Timekeeper time;
        private final Recorder recorder;
        private final NavigableMap<Long, Double> rates = new TreeMap<>();
        private final List<Surge> added = new ArrayList<>();
        private volatile boolean stopped;
        private boolean eased;

        /** The rate whose limit is on record. */
        private double limited;

        RunningSurge(Timekeeper time, Recorder recorder) {
            super(new CopyOnWriteArrayList<>());
            this.time = time;
            this.recorder = recorder;
        }

        private void add(Workload clients) {
            var running = clients.start(time, entry -> {
                recorder.record(entry);
                if (entry instanceof Entry.ClientBegan began) {
                    rates.put(
                            began.at(),
                            rate() + NANOS_PER_SECOND / began.client().spacing().toNanos());
                }
            });
            members.add(running);
            // A client can take seconds to connect, and stop() must not wait for it.
            if (stopped) {
                running.close();
            }
        }

        private double rate() {
            return rates.isEmpty() ? 0 : rates.lastEntry().getValue();
        }

        @Override
        public void follow(Supplier<History> soFar) {
            time.at(time.nanos() + INTERVAL.toNanos(), () -> {
                if (stopped || eased) {
                    return;
                }
                try {
                    adjust(soFar.get());
                } catch (RuntimeException failed) {
                    // A new client may fail to connect during the fault. The next poll retries.
                    recorder.record(new Entry.Trouble(
                            time.nanos(), "workload", "could not add clients yet: " + failed.getMessage()));
                }
                follow(soFar);
            });
        }

        private void adjust(History history) {
            var sizing = new SurgeSizing(history, workload, rates);
            var rate = rate();
            if (!added.isEmpty() && sizing.shouldEase(time.nanos(), limited >= rate)) {
                added.forEach(clients -> clients.leave(time, recorder));
                eased = true;
                return;
            }
            var needed = sizing.needed().orElse(0.0);
            if (needed < SMALLEST_STEP * rate) {
                return;
            }
            var affordable = sizing.affordable();
            var next = Math.min(needed, Math.min(affordable, HIGHEST_RATE));
            if (next >= SMALLEST_STEP * rate) {
                var clients = new Surge(
                        further.apply(members.size() + 1, Duration.ofNanos((long) (NANOS_PER_SECOND / (next - rate)))));
                add(clients);
                added.add(clients);
            } else if (limited < rate) {
                limited = rate;
                recorder.record(new RunEvent.SurgeLimited(
                        time.nanos(),
                        workload,
                        (int) Math.round(rate),
                        (int) Math.round(needed),
                        affordable < HIGHEST_RATE));
            }
        }

        @Override
        public void stop() {
            stopped = true;
            super.stop();
        }

        @Override
        public void close() {
            stop();
            super.close();
        }
    }
}
