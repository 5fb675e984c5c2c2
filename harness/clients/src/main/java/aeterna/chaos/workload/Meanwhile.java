package aeterna.chaos.workload;

import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.STABLE;

import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Recorder;
import aeterna.chaos.time.Timekeeper;
import java.time.Duration;
import java.util.List;
import org.apiguardian.api.API;

/**
 * A background action that repeats while the clients run. The first call must succeed, or the experiment would not test what it claims. A
 * {@link Problem} in a later call is ignored.
 *
 * @param what the description for reports
 */
@API(status = STABLE)
public record Meanwhile(String what, Duration interval, Runnable act) implements Workload {
    @Override
    @API(status = INTERNAL)
    public Running start(Timekeeper time, Recorder recorder) {
        act.run();
        return new Recurring(time.every(interval, interval, this::once));
    }

    private void once() {
        try {
            act.run();
        } catch (Problem notThisTime) {
            // The fault may have disrupted the action's dependencies.
        }
    }

    @Override
    public String toString() {
        return what;
    }

    private record Recurring(Timekeeper.Repeating acts) implements Running {
        @Override
        public void stop() {
            acts.close();
        }

        @Override
        public boolean idle() {
            return true;
        }

        @Override
        public List<Entry.ReadBack> readBack() {
            return List.of();
        }

        @Override
        public void close() {
            stop();
        }
    }
}
