package aeterna.chaos.wiring;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.journal.ResidueAudit;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Words;
import aeterna.chaos.stack.ComponentStack;
import aeterna.chaos.time.Timekeeper;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/**
 * Makes testbed and stack whole between two scenarios: helps and waits, then undoes what is left and deploys anew, then replaces the
 * testbed.
 */
final class TestbedRepair {
    /** Recovery is over by now: the scenario before waited for it. */
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    /** Three replicas in one zone need two; where there is no room for a better spread, none would help. */
    private static final int ROUNDS = 2;

    private static final Duration LOOK = Duration.ofSeconds(20);
    private static final Duration INTERVAL = Duration.ofSeconds(2);

    private final TestbedSetup setup;
    private final Leftovers leftovers;
    private final Timekeeper time;
    private final Consumer<String> tell;

    /** @param tell what is done, line by line */
    TestbedRepair(TestbedSetup setup, Leftovers leftovers, Timekeeper time, Consumer<String> tell) {
        this.setup = setup;
        this.leftovers = leftovers;
        this.time = time;
        this.tell = tell;
    }

    /**
     * The stack, steady; on another testbed when this one had to be replaced.
     *
     * @throws Problem when nothing helped
     */
    ComponentStack mend(ComponentStack stack) {
        var gone = gone(setup.testbed());
        var unsteady = gone.or(() -> unsteadyNow(stack));
        if (gone.isEmpty() && unsteady.isPresent()) {
            if (setup.testbed().disposable()) {
                help(stack);
            }
            unsteady = unsteady(stack);
        }
        if (unsteady.isEmpty()) {
            empty(stack);
            return even(stack);
        }
        tell.accept("the stack is not steady after the scenario before: " + unsteady.get());
        if (gone.isEmpty()) {
            try {
                return healed(stack);
            } catch (RuntimeException stuck) {
                tell.accept("that did not help: " + Words.of(stuck));
            }
        }
        tell.accept("replacing the testbed " + setup.testbed().name());
        return setup.replace();
    }

    /**
     * The same stack, its replicas spread over the zones again: the next scenario would otherwise find a layout that the one
     * before has left.
     */
    ComponentStack even(ComponentStack stack) {
        for (var round = 0; round < ROUNDS; round++) {
            // One lost answer is no reason to give up the testbed.
            var moving = failure(
                    () -> Optional.of(String.join(", ", stack.evenOut())).filter(names -> !names.isEmpty()));
            if (moving.isEmpty()) {
                return stack;
            }
            tell.accept("spreading over the zones again: " + moving.get());
            // A replacement that hangs is found by the scenario itself, which begins only when all is steady.
            var unused = unsteady(stack);
        }
        return stack;
    }

    /** Before any waiting, which mends no standby that is ahead of its primary. */
    private void help(ComponentStack stack) {
        failure(() -> {
                    stack.help().forEach(tell);
                    return Optional.empty();
                })
                .ifPresent(why -> tell.accept("the stack could not be helped: " + why));
    }

    /** What cannot be deleted makes the next scenario slower, and is no reason to give it up. */
    private void empty(ComponentStack stack) {
        failure(() -> {
                    stack.deleteEarlierWrites();
                    return Optional.empty();
                })
                .ifPresent(refused -> tell.accept("what earlier clients wrote stays: " + refused));
    }

    /** Why the testbed is lost; empty while it is there. */
    private Optional<String> gone(Testbed testbed) {
        return failure(() -> {
            testbed.demandOurs();
            testbed.cluster().uid();
            return Optional.empty();
        });
    }

    private Optional<String> unsteady(ComponentStack stack) {
        try {
            return time.until(PATIENCE, INTERVAL, () -> unsteadyNow(stack), Optional::isEmpty);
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
        tell.accept("undoing what is left, and deploying anew what is missing");
        leftovers.undo(setup.testbed(), tell);
        var residue = new ResidueAudit(setup.testbed()).look();
        if (!residue.isEmpty()) {
            residue.forEach(trace -> tell.accept("a fault has left " + trace));
            throw new Problem("faults have left " + residue.size() + " traces that no undo knows of", "Replace it.");
        }
        return setup.deploy(stack);
    }

    /** What is wrong; an exception counts, and so does no answer. */
    private Optional<String> failure(Callable<Optional<String>> look) {
        try {
            return time.within(LOOK, look);
        } catch (InterruptedException stopped) {
            throw interrupted(stopped);
        } catch (TimeoutException silent) {
            return Optional.of("no answer within " + LOOK.toSeconds() + " s");
        } catch (Exception failed) {
            return Optional.of(Words.of(failed));
        }
    }

    private static Problem interrupted(InterruptedException stopped) {
        Thread.currentThread().interrupt();
        return new Problem("interrupted before the next scenario", "Run again; the testbed stays as it is.", stopped);
    }
}
