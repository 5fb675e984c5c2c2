package aeterna.chaos.observe;

import aeterna.chaos.cluster.CpuWaitListener;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.model.Diagnostic;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Observer;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Recorder;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.time.Clock;
import java.time.Duration;

/**
 * Records steal time and how long pods and node daemons waited for a CPU. Without these entries no late recovery is excused. It also
 * records intervals without idle time, which delay the fault and excuse nothing.
 */
public record CpuWaitWatch(Testbed testbed, Clock clock) implements Observer {
    @Override
    public Watch watch(Recorder recorder) {
        var listener = new CpuWaitListener() {
            @Override
            public void measured(RunEvent.CpuWaited waited, Duration stolen, boolean saturated) {
                if (saturated) {
                    recorder.record(new Entry.Saturated(waited.began(), waited.at()));
                }
                if (waited.host().isPresent()
                        || !waited.pods().isEmpty()
                        || !waited.daemons().isEmpty()) {
                    recorder.record(waited);
                }
                if (!stolen.isZero()) {
                    recorder.record(new Entry.Stolen(waited.began(), waited.at(), stolen));
                }
            }

            @Override
            public void throttled(Diagnostic.CpuThrottled pods) {
                recorder.record(pods);
            }

            @Override
            public void lost(String why) {
                recorder.record(new Entry.Trouble(clock.nanos(), "CPU starvation watch", why));
            }
        };
        try {
            return testbed.watchCpuWaits(clock, listener)::close;
        } catch (Problem unavailable) {
            listener.lost(unavailable.getMessage());
            return () -> {};
        }
    }
}
