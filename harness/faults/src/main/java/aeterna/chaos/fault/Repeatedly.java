package aeterna.chaos.fault;

import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.STABLE;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.fault.parts.PreparedActs;
import aeterna.chaos.fault.parts.PreparedFault;
import aeterna.chaos.fault.parts.StuckFault;
import aeterna.chaos.model.Floor;
import aeterna.chaos.model.Injected;
import aeterna.chaos.model.Observation;
import aeterna.chaos.model.Observation.Extent;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Words;
import aeterna.chaos.model.testbed.Capability;
import aeterna.chaos.time.Timekeeper;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.apiguardian.api.API;

/**
 * Repeats a one-shot fault. The target is resolved again each time, so the fault follows a role such as the primary. Each injection must
 * be verified before the next one starts.
 */
@API(status = STABLE)
public final class Repeatedly implements OneShotFault {
    /** The interval between checks of the witness. */
    private static final Duration LOOK = Duration.ofMillis(100);

    /** The timeout for finding a target, and for verifying an injection, in pauses. */
    private static final int TIMEOUT = 10;

    private final List<OneShotFault> faults;
    private final int times;
    private final Duration every;
    private final TurnOrder order;

    private enum TurnOrder {
        RANDOM,
        ROUNDS,
        LISTED
    }

    private Repeatedly(List<OneShotFault> faults, int times, Duration every, TurnOrder order) {
        if (times < 2 || times > 100 || every.isNegative() || every.isZero()) {
            throw new IllegalArgumentException("a repeated fault needs 2 to 100 injections and a positive pause");
        }
        this.order = order;
        this.faults = List.copyOf(faults);
        this.times = times;
        this.every = every;
    }

    /**
     * Repeats one fault.
     *
     * @param times the number of injections, 2 to 100
     * @param every the pause between injections; must be positive. If no pod has the target's role, up to ten more pauses follow
     * @throws IllegalArgumentException if a number is out of range
     */
    public static Repeatedly of(OneShotFault fault, int times, Duration every) {
        return oneOf(List.of(fault), times, every);
    }

    /** Injects a randomly chosen fault each time. The same seed gives the same sequence. */
    public static Repeatedly oneOf(List<OneShotFault> faults, int times, Duration every) {
        return new Repeatedly(faults, times, every, TurnOrder.RANDOM);
    }

    /** As {@link #oneOf(List, int, Duration)}, but no fault is repeated before all have had their turn, so each occurs at least once. */
    public static Repeatedly eachOf(List<OneShotFault> faults, int times, Duration every) {
        if (times < faults.size()) {
            throw new IllegalArgumentException(faults.size() + " faults cannot each occur in " + times + " injections");
        }
        return new Repeatedly(faults, times, every, TurnOrder.ROUNDS);
    }

    /** Injects each fault once, in the given order. */
    public static Repeatedly inOrder(List<OneShotFault> faults, Duration every) {
        return new Repeatedly(faults, faults.size(), every, TurnOrder.LISTED);
    }

    @Override
    @API(status = INTERNAL)
    public Set<Capability> requires() {
        return faults.stream().flatMap(fault -> fault.requires().stream()).collect(Collectors.toSet());
    }

    @Override
    @API(status = INTERNAL)
    public Optional<Floor> nodeDetection(Testbed testbed) {
        return faults.stream().findFirst().flatMap(first -> first.nodeDetection(testbed));
    }

    /** The lowest floor, because the same fault may be drawn every time. */
    @Override
    @API(status = INTERNAL)
    public Optional<Floor> floor() {
        var floors = faults.stream().flatMap(fault -> fault.floor().stream()).toList();
        return floors.size() < faults.size()
                ? Optional.empty()
                : floors.stream().min(Comparator.comparing(Floor::total));
    }

    @Override
    @API(status = INTERNAL)
    public PreparedFault prepare(Testbed testbed, RandomGenerator random) {
        var turns = turns(random);
        var current = new AtomicReference<>(turns.get().prepare(testbed, random));
        var landed = new AtomicInteger();
        var first = current.get().planned().hit();
        return new PreparedActs(
                new Injected(first, List.of()),
                () -> sight(current.get().witness().look(), landed.get()),
                (time, again) -> {
                    for (int i = 0; i < times; i++) {
                        if (i > 0) {
                            time.pause(every);
                            current.set(next(turns.get(), testbed, random, time));
                            again.accept(current.get().planned());
                        }
                        current.get().inject(time);
                        awaitLanded(current.get(), time);
                        landed.incrementAndGet();
                    }
                },
                () -> {});
    }

    private Supplier<OneShotFault> turns(RandomGenerator random) {
        if (order == TurnOrder.RANDOM) {
            return () -> faults.size() == 1 ? faults.get(0) : faults.get(random.nextInt(faults.size()));
        }
        var round = new ArrayList<OneShotFault>();
        return () -> {
            if (round.isEmpty()) {
                round.addAll(faults);
            }
            return round.remove(order == TurnOrder.LISTED ? 0 : random.nextInt(round.size()));
        };
    }

    private PreparedFault next(OneShotFault fault, Testbed testbed, RandomGenerator random, Timekeeper time) {
        var timeout = every.multipliedBy(TIMEOUT);
        try {
            return time.eventually(timeout, every, () -> fault.prepare(testbed, random), found -> true)
                    .orElseGet(() -> fault.prepare(testbed, random));
        } catch (Problem missing) {
            if (Thread.currentThread().isInterrupted()) {
                throw missing;
            }
            throw new StuckFault(
                    "no target was left after " + Words.of(timeout) + " to " + fault + ": " + missing.getMessage(),
                    missing);
        }
    }

    private void awaitLanded(PreparedFault preparedFault, Timekeeper time) throws InterruptedException {
        var last = time.until(
                every.multipliedBy(TIMEOUT),
                LOOK,
                preparedFault.witness()::look,
                seen -> seen.seen() == Extent.LANDED || seen.seen() == Extent.ELSEWHERE);
        if (last.seen() != Extent.LANDED) {
            throw new Problem(
                    "a repeated injection did not take effect: " + last, "Check the timeline in the run's report.");
        }
    }

    private Observation sight(Observation last, int landed) {
        var words = landed + " of " + times + " injections verified; " + last.what();
        if (last.seen() == Extent.LANDED && landed < times) {
            return new Observation(Extent.PARTLY, words);
        }
        return new Observation(last.seen(), words);
    }

    @Override
    public String toString() {
        if (order == TurnOrder.LISTED) {
            return faults.stream()
                    .map(OneShotFault::toString)
                    .collect(Collectors.joining(", and " + Words.of(every) + " later "));
        }
        return faults.stream().map(OneShotFault::toString).collect(Collectors.joining(", or ")) + ", " + times
                + " times, every " + Words.of(every);
    }
}
