package aeterna.chaos.aeterna;

import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Observer;
import aeterna.chaos.model.Probed;
import aeterna.chaos.model.Recorder;
import aeterna.chaos.time.Timekeeper;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;

/**
 * Tries to connect where a network policy forbids it, again and again, and records each time which pods accepted.
 *
 * @param probing one attempt; empty when there is no pod to probe from, or none to probe
 */
record NetworkPolicyProbe(Callable<Optional<Probed>> probing, Timekeeper time) implements Observer {
    /** Allows one second for each unreachable pod, plus a margin. */
    private static final Duration LIMIT = Duration.ofSeconds(15);

    private static final Duration INTERVAL = Duration.ofSeconds(2);

    @Override
    public Watch watch(Recorder recorder) {
        return time.poll(
                INTERVAL,
                LIMIT,
                probing,
                answer -> answer.ifPresent(probed -> recorder.record(new Entry.PolicyProbed(time.nanos(), probed))),
                (why, first) -> recorder.record(new Entry.Trouble(time.nanos(), "policy", why)))::close;
    }
}
