package aeterna.chaos.run;

import aeterna.chaos.model.Problem;
import aeterna.chaos.model.SteadyCheck;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

/**
 * Conditions that stop all experiments of a run, to protect an existing cluster. The first failure is remembered, and no experiment
 * starts after it. Thread-safe.
 */
public final class StopConditions {
    /** The consecutive query errors after which the run stops. Fewer are treated as transient. */
    private static final int UNANSWERED = 3;

    private final List<SteadyCheck> checks;
    private final AtomicReference<String> because = new AtomicReference<>();

    /** @param checks the checks that must keep passing; an exception means that a check could not be queried */
    public StopConditions(List<SteadyCheck> checks) {
        this.checks = List.copyOf(checks);
    }

    public static StopConditions none() {
        return new StopConditions(List.of());
    }

    /**
     * Runs every check once.
     *
     * @throws Problem listing each check that fails or cannot be queried
     */
    public void require() {
        var objections = checks.stream().flatMap(StopConditions::objection).toList();
        if (!objections.isEmpty()) {
            throw new Problem(
                    "a stop condition prevents the run:\n  " + String.join("\n  ", objections),
                    "Run the command again when every stop condition can be queried and none is triggered.");
        }
    }

    private static Stream<String> objection(SteadyCheck check) {
        try {
            var look = check.look();
            return look.steady() ? Stream.of() : Stream.of(check + ": " + look.seen());
        } catch (RuntimeException unanswered) {
            return Stream.of(check + ": " + AttemptRecorder.said(unanswered));
        }
    }

    /** Runs every check once, between two experiments. Returns why the run must stop; empty if it may continue. */
    public Optional<String> look() {
        with(List.of()).forEach(SteadyCheck::look);
        return because();
    }

    /** Why the run was stopped; empty if it was not. */
    public Optional<String> because() {
        return Optional.ofNullable(because.get());
    }

    /** These checks and the experiment's, wrapped to record the first failure. */
    List<SteadyCheck> with(List<SteadyCheck> ofExperiment) {
        var all = new ArrayList<>(checks);
        all.addAll(ofExperiment);
        return all.stream().map(this::remembering).toList();
    }

    private SteadyCheck remembering(SteadyCheck check) {
        var unanswered = new AtomicInteger();
        return SteadyCheck.named(check.toString(), () -> {
            SteadyCheck.Look look;
            try {
                look = check.look();
                unanswered.set(0);
            } catch (RuntimeException silent) {
                look = new SteadyCheck.Look(
                        unanswered.incrementAndGet() < UNANSWERED,
                        "can no longer be queried: " + AttemptRecorder.said(silent));
            }
            if (!look.steady()) {
                because.compareAndSet(null, check + ": " + look.seen());
            }
            return look;
        });
    }
}
