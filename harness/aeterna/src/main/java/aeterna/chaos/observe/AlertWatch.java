package aeterna.chaos.observe;

import aeterna.chaos.client.Alertmanager;
import aeterna.chaos.client.Alertmanager.Raised;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Observer;
import aeterna.chaos.model.Recorder;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.time.Timekeeper;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;

/**
 * Records when each Alertmanager alert fires and resolves, polling once per second.
 *
 * @param raised the active alerts, as {@link Alertmanager#raised} returns them
 */
public record AlertWatch(Callable<List<Raised>> raised, Timekeeper time) implements Observer {
    private static final Duration LIMIT = Duration.ofSeconds(5);
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    @Override
    public Watch watch(Recorder recorder) {
        var alertState = new AlertState(recorder);
        return time.poll(INTERVAL, LIMIT, raised, alertState::tell, alertState::trouble)::close;
    }

    private final class AlertState {
        private final Recorder recorder;
        private boolean lost;
        private Set<Raised> known = Set.of();
        private boolean answered;

        AlertState(Recorder recorder) {
            this.recorder = recorder;
        }

        void tell(List<Raised> raisedNow) {
            if (lost) {
                lost = false;
                recorder.record(new RunEvent.WatchResumed(time.nanos(), RunEvent.WatchLost.ALERTS));
            }
            var now = new LinkedHashSet<>(raisedNow);
            if (!answered) {
                answered = true;
                recorder.record(new Entry.AlertsWatched(time.nanos()));
            }
            now.stream()
                    .filter(alert -> !known.contains(alert))
                    .forEach(
                            alert -> recorder.record(new Entry.AlertFired(time.nanos(), alert.name(), alert.labels())));
            known.stream()
                    .filter(alert -> !now.contains(alert))
                    .forEach(alert ->
                            recorder.record(new Entry.AlertResolved(time.nanos(), alert.name(), alert.labels())));
            known = now;
        }

        /** Records only the first of consecutive failures. */
        void trouble(String why, boolean first) {
            if (first) {
                lost = true;
                recorder.record(new RunEvent.WatchLost(time.nanos(), RunEvent.WatchLost.ALERTS, why));
            }
        }
    }
}
