package aeterna.chaos.session.testbed;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.journal.ResidueAudit;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.model.Words;
import aeterna.chaos.stack.ComponentStack;
import aeterna.chaos.stack.MovesLeader;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.verdict.trial.PodsAtFault;
import aeterna.chaos.verdict.trial.TrialAttempts;
import aeterna.chaos.workload.RunLedger;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Repairs the testbed and the stack between two scenarios. It first waits, then rolls back remaining faults and redeploys the stack, and
 * finally replaces the testbed.
 */
public final class TestbedRepair {
    /** Short, because the previous scenario has already waited for recovery. */
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** Three replicas in one zone need two rounds of evictions. More rounds cannot help if the other zones are full. */
    private static final int ROUNDS = 2;

    private static final Duration LOOK = Duration.ofSeconds(20);
    private static final Duration INTERVAL = Duration.ofSeconds(2);

    private final Repairable setup;
    private final Leftovers leftovers;
    private final Timekeeper time;
    private final Consumer<String> tell;

    /** A testbed with a stack on it. */
    public interface Repairable {
        Testbed testbed();

        /** The latest time at which a step that is not repeated may have changed a container. */
        Instant setUpAt();

        /** Deploys the stack again, and returns it once it is steady. */
        ComponentStack redeploy(ComponentStack stack);

        /** Replaces the testbed with a new one, and returns the stack on it once it is steady. */
        ComponentStack replace();
    }

    /** @param tell receives one line for each repair step */
    public TestbedRepair(Repairable setup, Leftovers leftovers, Timekeeper time, Consumer<String> tell) {
        this.setup = setup;
        this.leftovers = leftovers;
        this.time = time;
        this.tell = tell;
    }

    /**
     * Returns the stack once it is steady, on a new testbed if necessary. A steady stack keeps its data if the ledger has keys to check.
     *
     * @throws Problem if every repair failed
     */
    public ComponentStack repair(ComponentStack stack, RunLedger ledger) {
        var disturbing = tell.andThen(step -> ledger.disturbed());
        var gone = gone(setup.testbed());
        var unsteady = gone.or(() -> unsteadyNow(stack));
        if (gone.isEmpty() && unsteady.isPresent()) {
            if (setup.testbed().disposable()) {
                // Manual repairs come first: waiting cannot fix a standby that is ahead of its primary.
                attempt(() -> stack.repair().forEach(disturbing), "the stack's own repair steps failed");
            }
            unsteady = unsteady(stack);
        }
        if (unsteady.isEmpty()) {
            // Leftover data only slows the next scenario down, so a failure is tolerated.
            if (ledger.size() == 0) {
                attempt(stack::deleteEarlierWrites, "the data of earlier clients was not deleted");
            } else {
                archiveEarlierWrites(stack);
            }
            return even(stack, disturbing);
        }
        tell.accept("the stack is not steady after the previous scenario: " + unsteady.get());
        if (ledger.size() > 0) {
            tell.accept("the repair may delete the data of earlier experiments, so it is no longer checked");
            ledger.clear();
        }
        if (gone.isEmpty()) {
            try {
                return healed(stack);
            } catch (RuntimeException stuck) {
                tell.accept("the repair failed: " + Words.of(stuck));
            }
        }
        tell.accept("replacing the testbed " + setup.testbed().name());
        return setup.replace();
    }

    private void archiveEarlierWrites(ComponentStack stack) {
        attempt(stack::archiveEarlierWrites, "the data of earlier clients was not archived");
    }

    /** Undoes what would make another attempt at an experiment harder or easier than the earlier ones. */
    public void prepareRepeat(ComponentStack stack, TrialAttempts trial, RunLedger ledger) {
        archiveEarlierWrites(stack);
        if (trial.open()) {
            restorePlacement(stack, trial, ledger);
        }
    }

    /** A failure is tolerated, because an attempt that spares those pods or leaders does not count. */
    private void restorePlacement(ComponentStack stack, TrialAttempts trial, RunLedger ledger) {
        var disturbing = tell.andThen(step -> ledger.disturbed());
        even(stack, disturbing);
        trial.placements().forEach(earlier -> returnPods(earlier, disturbing));
        returnLeaders(stack, trial.hitLeaders(), disturbing);
        // A switchover can restart the former leader.
        replaceRestartedPods(stack, ledger);
    }

    /** Keeps the restarts before an attempt from delaying those that its fault causes. */
    public void resetBackOff(ComponentStack stack, RunLedger ledger) {
        if (replaceRestartedPods(stack, ledger)) {
            even(stack);
        }
    }

    private boolean replaceRestartedPods(ComponentStack stack, RunLedger ledger) {
        try {
            return new BackOffReset(setup.testbed().cluster(), time, tell, ledger::disturbed)
                    .carryOut(setup.setUpAt(), () -> unsteady(stack).isEmpty());
        } catch (InterruptedException stopped) {
            throw interrupted(stopped);
        } catch (RuntimeException failed) {
            tell.accept("the restarted pods could not be replaced: " + Words.of(failed));
            return false;
        }
    }

    private void returnPods(PodsAtFault earlier, Consumer<String> disturbing) {
        try {
            new PodReturn(setup.testbed(), leftovers.journal(), time, earlier).carryOut(disturbing);
        } catch (InterruptedException stopped) {
            throw interrupted(stopped);
        } catch (RuntimeException failed) {
            tell.accept("the pods could not be moved back: " + Words.of(failed));
        }
    }

    private void returnLeaders(ComponentStack stack, List<RunEvent.LeaderHit> leaders, Consumer<String> disturbing) {
        for (var component : stack.components()) {
            if (component instanceof MovesLeader movable) {
                leaders.stream()
                        .filter(leader -> leader.component().equals(component.id()))
                        .findFirst()
                        .ifPresent(leader -> returnLeader(movable, leader.pod(), () -> unsteadyNow(stack), disturbing));
            }
        }
    }

    /** An election can have another winner, so the switchover is repeated whenever the stack is steady again. */
    void returnLeader(
            MovesLeader component, String pod, Supplier<Optional<String>> unsteady, Consumer<String> disturbing) {
        Callable<Optional<String>> switchOver = () -> {
            if (Entry.RoleChanged.leads(component.roles().getOrDefault(pod, ""))) {
                return Optional.empty();
            }
            disturbing.accept("making " + pod + " the leader again for the next attempt");
            component.switchOverTo(pod);
            return Optional.of(pod + " is not the leader");
        };
        remaining(unsteady)
                .or(() -> remaining(() -> unsteady.get().or(() -> failure(switchOver))))
                .ifPresent(why -> tell.accept("the switchover failed: " + why));
    }

    /** Spreads the replicas over the zones again, so that a scenario does not inherit the previous one's placement. */
    public ComponentStack even(ComponentStack stack) {
        return even(stack, tell);
    }

    private ComponentStack even(ComponentStack stack, Consumer<String> moves) {
        for (var round = 0; round < ROUNDS; round++) {
            // One failed request must not cause the testbed to be replaced.
            var moving = failure(
                    () -> Optional.of(String.join(", ", stack.evenOut())).filter(names -> !names.isEmpty()));
            if (moving.isEmpty()) {
                return stack;
            }
            moves.accept("rebalancing pods across zones: " + moving.get());
            // The next scenario's steady checks detect a replacement pod that does not start.
            var _ = unsteady(stack);
        }
        return stack;
    }

    private void attempt(Runnable step, String ifFailed) {
        failure(Executors.callable(step, Optional.empty())).ifPresent(why -> tell.accept(ifFailed + ": " + why));
    }

    /** Why the testbed is lost; empty if it is not. */
    private Optional<String> gone(Testbed testbed) {
        return failure(() -> {
            testbed.verifyIdentity();
            testbed.cluster().uid();
            return Optional.empty();
        });
    }

    private Optional<String> unsteady(ComponentStack stack) {
        return remaining(() -> unsteadyNow(stack));
    }

    /** The obstacle that is left at the timeout; empty as soon as there is none. */
    private Optional<String> remaining(Supplier<Optional<String>> obstacle) {
        try {
            return time.until(TIMEOUT, INTERVAL, obstacle::get, Optional::isEmpty);
        } catch (InterruptedException stopped) {
            throw interrupted(stopped);
        }
    }

    private Optional<String> unsteadyNow(ComponentStack stack) {
        return failure(() -> {
            for (var check : stack.usable()) {
                var look = check.look();
                if (!look.steady()) {
                    return Optional.of(check + ": " + look.seen());
                }
            }
            return Optional.empty();
        });
    }

    private ComponentStack healed(ComponentStack stack) {
        tell.accept("rolling back remaining faults and redeploying the stack");
        leftovers.undo(setup.testbed(), tell);
        var residue = new ResidueAudit(setup.testbed()).look();
        if (!residue.isEmpty()) {
            residue.forEach(trace -> tell.accept("left behind by a fault: " + trace));
            throw new Problem(
                    "faults left " + residue.size() + " changes that have no rollback step", "Recreate the testbed.");
        }
        return setup.redeploy(stack);
    }

    /** The failure, if any. Exceptions and timeouts count as failures. */
    private Optional<String> failure(Callable<Optional<String>> look) {
        try {
            return time.within(LOOK, look);
        } catch (InterruptedException stopped) {
            throw interrupted(stopped);
        } catch (TimeoutException silent) {
            return Optional.of("no response within " + LOOK.toSeconds() + " s");
        } catch (Exception failed) {
            return Optional.of(Words.of(failed));
        }
    }

    private static Problem interrupted(InterruptedException stopped) {
        Thread.currentThread().interrupt();
        return new Problem(
                "interrupted before the next scenario", "Run the command again. The testbed was kept.", stopped);
    }
}
