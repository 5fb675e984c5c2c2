package aeterna.chaos.workload.checks;

import aeterna.chaos.cluster.UserProgram;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.Recorder;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.workload.Workload;
import aeterna.chaos.workload.process.ProgramOutput;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/** The user's load generator. Its requests are not measured, but the experiment is VOID unless it runs until the clients stop. */
public record BackgroundLoad(String name, UserProgram program) implements Workload {
    @Override
    public Running start(Timekeeper time, Recorder recorder) {
        var stopped = new AtomicBoolean();
        var output = new ProgramOutput(program, (code, how) -> {
            if (!stopped.get()) {
                recorder.record(new Entry.Voided(
                        time.nanos(),
                        "the load '" + name + "' ended before the experiment: it " + how,
                        Reason.LOAD_FAILED));
            }
        });
        var running = program.start(output);
        recorder.record(new Entry.Observed(time.nanos(), "load", name, "started"));
        return new Running() {
            private volatile boolean gone;

            @Override
            public void stop() {
                if (!stopped.getAndSet(true)) {
                    recorder.record(new Entry.Observed(time.nanos(), "load", name, "stopped" + output.tail()));
                    time.at(time.nanos(), this::remove);
                }
            }

            private void remove() {
                try {
                    running.close();
                } catch (Problem stays) {
                    recorder.record(new Entry.Trouble(time.nanos(), "load " + name, stays.getMessage()));
                }
                gone = true;
            }

            @Override
            public boolean idle() {
                return gone;
            }

            @Override
            public List<Entry.ReadBack> readBack() {
                return List.of();
            }

            @Override
            public void close() {
                stopped.set(true);
                running.close();
            }
        };
    }

    @Override
    public String toString() {
        return "load " + name;
    }
}
