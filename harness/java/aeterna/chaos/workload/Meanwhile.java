package aeterna.chaos.workload;

import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Recorder;
import aeterna.chaos.time.Timekeeper;
import java.time.Duration;
import java.util.List;

/**
 * What else happens in the cluster while the clients work, again and again. The first time has to succeed, or the run would prove another
 * case than it names. A later one that fails changes nothing: the next is due soon.
 *
 * @param what as in reports
 */
public record Meanwhile(String what, Duration interval, Runnable act) implements Workload {
    @Override
    public Running start(Timekeeper time, Recorder recorder) {
        act.run();
        return new Recurring(time.every(interval, interval, this::once));
    }

    private void once() {
        try {
            act.run();
        } catch (Problem notThisTime) {
            // The fault may have taken away what it needs.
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
