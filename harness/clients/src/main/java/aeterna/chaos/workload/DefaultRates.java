package aeterna.chaos.workload;

import aeterna.chaos.model.Recorder;
import aeterna.chaos.time.Timekeeper;

/** Clients of a stack file that sets no request interval for them. The harness chose their rates, so it may lower them. */
public record DefaultRates(Workload clients) implements Workload {
    @Override
    public Workload.Running start(Timekeeper time, Recorder recorder) {
        return clients.start(time, recorder);
    }

    @Override
    public Workload lowered(RateCut cut) {
        return new DefaultRates(clients.lowered(new RateCut(cut.percent(), cut.longest(), true)));
    }

    @Override
    public String toString() {
        return clients.toString();
    }
}
