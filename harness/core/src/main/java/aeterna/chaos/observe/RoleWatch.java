package aeterna.chaos.observe;

import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Observer;
import aeterna.chaos.model.Recorder;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.time.Timekeeper;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;

/**
 * Records the role of each pod of a component, such as primary or follower, polling once per second.
 *
 * @param component the component's id
 * @param roles returns the current role of each pod, by pod name
 * @param time the runner's clock
 */
public record RoleWatch(String component, Callable<Map<String, String>> roles, Timekeeper time) implements Observer {
    /** The answer of a component whose leader is frozen may never come. */
    private static final Duration LIMIT = Duration.ofSeconds(5);

    private static final Duration INTERVAL = Duration.ofSeconds(1);

    /** The maximum delay until a change is seen: one interval, plus 0.5 s for the response on a busy host. */
    private static final Duration LAG = INTERVAL.plusMillis(500);

    @Override
    public Watch watch(Recorder recorder) {
        var roleState = new RoleState(recorder);
        return time.poll(INTERVAL, LIMIT, roles, roleState::tell, roleState::trouble)::close;
    }

    private final class RoleState {
        private final Recorder recorder;
        private boolean lost;
        private Map<String, String> known = Map.of();

        RoleState(Recorder recorder) {
            this.recorder = recorder;
        }

        void tell(Map<String, String> now) {
            if (lost) {
                lost = false;
                recorder.record(new RunEvent.WatchResumed(time.nanos(), RunEvent.WatchLost.roles(component)));
            }
            var pods = new TreeSet<>(known.keySet());
            pods.addAll(now.keySet());
            for (var pod : pods) {
                var before = known.getOrDefault(pod, "");
                var role = now.getOrDefault(pod, "");
                if (!role.equals(before)) {
                    recorder.record(new Entry.RoleChanged(time.nanos(), component, pod, role, before, LAG));
                }
            }
            known = new TreeMap<>(now);
        }

        /** Records only the first of consecutive failures. */
        void trouble(String why, boolean first) {
            if (first) {
                lost = true;
                recorder.record(new RunEvent.WatchLost(time.nanos(), RunEvent.WatchLost.roles(component), why));
            }
        }
    }
}
