package aeterna.chaos.observe;

import aeterna.chaos.cluster.RejectedConnection;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.model.Observer;
import aeterna.chaos.model.Recorder;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.time.Clock;

/** Records the outside destinations that the stack could not reach since its deployment began, because no verdict covers those calls. */
public record EgressWatch(Testbed testbed, Clock clock) implements Observer {

    @Override
    public Watch watch(Recorder recorder) {
        return () -> RejectedConnection.statements(testbed.rejectedEgress())
                .forEach(what -> recorder.record(new RunEvent.NotTested(clock.nanos(), what)));
    }
}
