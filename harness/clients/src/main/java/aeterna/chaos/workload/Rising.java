package aeterna.chaos.workload;

import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Recorder;
import aeterna.chaos.model.SteadyCheck;
import aeterna.chaos.time.Timekeeper;
import java.time.Duration;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntFunction;

/**
 * Adds clients in waves until the load has an effect. The cost of a request depends on the host and the image, so no fixed number of
 * clients crosses an autoscaler's threshold everywhere.
 *
 * @param waves the clients of each wave, starting at 1; their names must be unique
 * @param most the maximum number of waves, at least 1
 * @param untouched passes until the load has had its effect
 */
public record Rising(IntFunction<Workload> waves, int most, SteadyCheck untouched) implements Workload {
    /**
     * An autoscaler's worst-case reaction time: 15 s each for its sync period, the scrape interval and the metric's window. Adding clients
     * sooner would overshoot, and could overload the host.
     */
    private static final Duration BETWEEN = Duration.ofSeconds(45);

    @Override
    public Running start(Timekeeper time, Recorder recorder) {
        var load = new RisingLoad(time, recorder);
        load.addWave();
        return load;
    }

    @Override
    public Workload atRate(int percent) {
        return new Rising(wave -> waves.apply(wave).atRate(percent), most, untouched);
    }

    @Override
    public String toString() {
        return waves.apply(1) + ", with rising load";
    }

    private final class RisingLoad extends RunningTogether {
        private final Timekeeper time;
        private final Recorder recorder;
        private boolean stopped;

        RisingLoad(Timekeeper time, Recorder recorder) {
            super(new CopyOnWriteArrayList<>());
            this.time = time;
            this.recorder = recorder;
        }

        private synchronized void addWave() {
            if (!stopped) {
                members.add(waves.apply(members.size() + 1).start(time, recorder));
                lookLater();
            }
        }

        private void lookLater() {
            if (members.size() < most) {
                time.at(time.nanos() + BETWEEN.toNanos(), this::look);
            }
        }

        private void look() {
            try {
                if (untouched.look().steady()) {
                    addWave();
                    return;
                }
            } catch (RuntimeException unseen) {
                // The check or the new clients may fail during the fault. The next poll retries.
                recorder.record(new Entry.Trouble(
                        time.nanos(), "workload", "could not add clients yet: " + unseen.getMessage()));
            }
            synchronized (this) {
                if (!stopped) {
                    lookLater();
                }
            }
        }

        @Override
        public synchronized void stop() {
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
