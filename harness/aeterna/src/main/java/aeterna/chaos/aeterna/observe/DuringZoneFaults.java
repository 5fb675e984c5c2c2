package aeterna.chaos.aeterna.observe;

import aeterna.chaos.model.BlastRadius;
import aeterna.chaos.model.Observer;
import aeterna.chaos.model.Recorder;
import java.util.Optional;

/** Starts an observer of the zones only when a fault hits a zone. Otherwise its requests would use CPU time, and show nothing. */
public record DuringZoneFaults(Observer observer) implements Observer {
    @Override
    public boolean addsLoad() {
        return true;
    }

    @Override
    public Observer.Watch watch(Recorder recorder) {
        return new Observer.Watch() {
            private Optional<Observer.Watch> started = Optional.empty();

            @Override
            public synchronized void beforeFault(BlastRadius hit) {
                if (started.isEmpty() && !hit.zones().isEmpty()) {
                    started = Optional.of(observer.watch(recorder));
                }
            }

            @Override
            public synchronized void close() {
                started.ifPresent(Observer.Watch::close);
            }
        };
    }
}
