package aeterna.chaos.simulation.truth;

import aeterna.chaos.simulation.truth.Trait.ErrorRateLimit;
import aeterna.chaos.simulation.truth.Trait.ExplicitTimeout;
import aeterna.chaos.simulation.truth.Trait.RaisedLatency;
import aeterna.chaos.simulation.truth.Trait.RecoveryLimit;
import aeterna.chaos.simulation.truth.Trait.RedundancyLimit;
import aeterna.chaos.simulation.truth.Trait.StrayError;
import aeterna.chaos.simulation.truth.Trait.Unhealthy;
import aeterna.chaos.simulation.truth.Trait.WitnessFailure;
import aeterna.chaos.simulation.truth.World.FaultPlan;
import aeterna.chaos.simulation.truth.World.PlanStep;
import aeterna.chaos.simulation.truth.World.PlanType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/**
 * Applies the rules about availability to a world's true outages. Each rule is evaluated twice: with every measurement error in the
 * service's favour ("certainly"), and with every error against it ("possibly").
 */
final class AvailabilityTruth {
    static final double QUIET = 15;

    /** The runner polls, so an event may be that much later than planned. */
    private static final double EVENT_DELAY = 0.5;

    private static final double WITNESS_INTERVAL = 3;
    private static final double HEALTH_CHECK_ERROR = 2;
    private static final double BLIP = 1;
    private static final double EFFECT_OF_REMOVAL = 2;
    private static final double ERROR_RATE_PERIOD = 30;
    private static final double DEFAULT_TIMEOUT = 300;

    private final World world;
    private final FaultPlan fault;
    private final Optional<WitnessFailure> witness;
    private final double limit;

    /** For each stream, the outages that it cannot miss. */
    private final List<List<TrueOutage>> certain;

    private final List<List<TrueOutage>> possible;

    AvailabilityTruth(World world) {
        this.world = world;
        fault = world.fault();
        witness = world.first(WitnessFailure.class);
        limit = world.first(RecoveryLimit.class).map(RecoveryLimit::seconds).orElse(0.0);
        var end = witness.map(WitnessFailure::at).orElse(Double.MAX_VALUE);
        var deadline = world.client().deadline();
        certain = TrueOutage.byStream(world, true).stream()
                .map(stream -> observed(endingBy(stream, end)))
                .toList();
        possible = TrueOutage.byStream(world, false).stream()
                .map(stream -> endingBy(stream, end + WITNESS_INTERVAL + EVENT_DELAY + deadline))
                .toList();
    }

    Stream<GroundTruth> rules() {
        var rules = new ArrayList<GroundTruth>();
        var recovery = world.first(RecoveryLimit.class);
        var duringFault = recovery.filter(promise -> !promise.afterHealing()).isPresent();
        if (duringFault) {
            rules.add(recoveryTime());
        }
        world.first(ErrorRateLimit.class).ifPresent(promise -> rules.add(errorRate(promise.share())));
        // A failed witness ends the attempt, so the rules about the removal and the final state do not apply.
        if (witness.isEmpty()) {
            if (duringFault) {
                fault.steps().stream().filter(step -> step.duration() > 0).forEach(step -> rules.add(removal(step)));
            } else {
                rules.add(
                        recovery.isPresent()
                                ? endsAfter(fault.lastEvent() + limit, "recovery after the removal is late")
                                : endsAfter(fault.lastEvent() + timeout(), "the service never recovers"));
            }
            world.first(RaisedLatency.class).ifPresent(slow -> rules.add(latency(slow)));
            world.first(Unhealthy.class).ifPresent(unhealthy -> rules.add(redundancy(unhealthy.seconds())));
        }
        return rules.stream();
    }

    /** What no promise limits must still end within this time. */
    private double timeout() {
        return world.first(ExplicitTimeout.class).map(ExplicitTimeout::seconds).orElse(DEFAULT_TIMEOUT);
    }

    private static List<TrueOutage> endingBy(List<TrueOutage> stream, double end) {
        return stream.stream()
                .filter(outage -> outage.from() < end)
                .map(outage -> outage.endingBy(end))
                .toList();
    }

    /** The evident outages that begin before the observation may end. */
    private List<TrueOutage> observed(List<TrueOutage> stream) {
        var observed = new ArrayList<TrueOutage>();
        var quietAt = 0.0;
        for (var outage : stream) {
            if (outage.evident()
                    && outage.latestStart() + world.client().spacing()
                            < Math.max(quietAt, watchedUntil(outage.from()))) {
                observed.add(outage);
                quietAt = Math.max(quietAt, outage.earliestEnd() + QUIET);
            }
        }
        return observed;
    }

    /** The earliest end of the observation that is under way at that time. */
    private double watchedUntil(double time) {
        var beforeRemoval = fault.type() == PlanType.UNTIL_SERVED && time < fault.lastEvent();
        return (beforeRemoval ? 0 : fault.lastEvent()) + Math.max(limit, QUIET);
    }

    private static Stream<TrueOutage> merged(List<List<TrueOutage>> streams) {
        return streams.stream().flatMap(List::stream).sorted(Comparator.comparingDouble(TrueOutage::from));
    }

    private GroundTruth recoveryTime() {
        return GroundTruth.broken(
                certain.stream()
                        .anyMatch(stream -> longestRecovery(
                                        stream,
                                        TrueOutage::latestStart,
                                        TrueOutage::earliestEnd,
                                        AvailabilityTruth::earliestClean)
                                > limit),
                longestRecovery(
                                        merged(possible).toList(),
                                        TrueOutage::earliestStart,
                                        TrueOutage::latestEnd,
                                        AvailabilityTruth::latestClean)
                                + EVENT_DELAY
                        > limit,
                "recovery is late");
    }

    private static double earliestClean(TrueOutage outage) {
        return Math.max(outage.earliestEnd(), outage.latestStart()) + TrueOutage.WINDOW - EVENT_DELAY;
    }

    /** It takes a whole window of the client to show that sparse errors have ended. */
    private static double latestClean(TrueOutage outage) {
        return outage.latestEnd() + (outage.share() < 1 ? outage.window() : TrueOutage.WINDOW) + EVENT_DELAY;
    }

    /** The clock starts with an outage, and restarts only at an event that follows a clean window. */
    private double longestRecovery(
            List<TrueOutage> outages,
            ToDoubleFunction<TrueOutage> start,
            ToDoubleFunction<TrueOutage> end,
            ToDoubleFunction<TrueOutage> clean) {
        var longest = 0.0;
        var began = 0.0;
        var cleanAt = 0.0;
        for (var outage : outages) {
            var first = start.applyAsDouble(outage);
            began = eventBetween(cleanAt, Math.max(first, outage.from())) ? first : Math.min(began, first);
            longest = Math.max(longest, end.applyAsDouble(outage) - began);
            cleanAt = Math.max(cleanAt, clean.applyAsDouble(outage));
        }
        return longest;
    }

    private boolean eventBetween(double from, double until) {
        return fault.events().anyMatch(event -> event >= from && event <= until);
    }

    private GroundTruth removal(PlanStep step) {
        var removal = fault.end(step);
        var close = merged(possible)
                .filter(outage -> outage.from() < removal && latestClean(outage) > removal)
                .toList();
        var blip = close.stream()
                .allMatch(outage ->
                        outage.latestEnd() < Math.min(removal, close.get(0).earliestStart() + BLIP));
        var independent = step.unrelated()
                && close.stream()
                        .allMatch(outage -> outage.latestStart() < step.at()
                                && (outage.latestEnd() < removal
                                        || outage.earliestEnd() > removal + EFFECT_OF_REMOVAL + EVENT_DELAY));
        return GroundTruth.unproven(
                !step.unrelated()
                        && merged(certain)
                                .anyMatch(outage -> outage.endingBy(removal).evident()
                                        && Math.min(removal, outage.earliestEnd()) - outage.latestStart() > BLIP
                                        && earliestClean(outage) > removal),
                !blip && !independent,
                "the fault is removed before recovery is confirmed");
    }

    private GroundTruth endsAfter(double time, String because) {
        return GroundTruth.broken(
                merged(certain).anyMatch(outage -> outage.earliestEnd() > time + EVENT_DELAY),
                merged(possible).anyMatch(outage -> outage.latestEnd() > time - EVENT_DELAY),
                because);
    }

    private GroundTruth errorRate(double share) {
        var period = fault.length() + Math.max(ERROR_RATE_PERIOD, world.client().spacing() / share);
        var requests = period * world.client().rate();
        var allowed = share * requests;
        var margin = 1 + share * world.client().rate() * EVENT_DELAY;
        var background = SamplingError.most(requests, world.noise())
                + world.all(StrayError.class).size();
        // The time of such a removal is unknown, so the outages before and after it may be in one period.
        var reach = fault.type() == PlanType.UNTIL_SERVED ? fault.lastEvent() + period : period;
        return GroundTruth.broken(
                certain.stream()
                        .anyMatch(stream -> starts(stream, period)
                                .anyMatch(start -> fewestErrors(stream, start, start + period) > allowed + margin)),
                possible.stream()
                        .anyMatch(stream -> starts(stream, reach)
                                .anyMatch(start -> background
                                                + stream.stream()
                                                        .mapToDouble(outage -> outage.mostErrors(start, start + reach))
                                                        .sum()
                                        > Math.max(0, allowed - margin))),
                "the error rate is too high");
    }

    /** The worst period starts or ends with an outage. */
    private static DoubleStream starts(List<TrueOutage> stream, double period) {
        return DoubleStream.concat(
                DoubleStream.of(0),
                stream.stream().flatMapToDouble(outage -> DoubleStream.of(outage.from(), outage.until() - period)));
    }

    private static double fewestErrors(List<TrueOutage> stream, double start, double end) {
        var errors = 0.0;
        var counted = start;
        var idleAt = Double.NEGATIVE_INFINITY;
        for (var outage : stream) {
            errors += outage.fewestErrors(counted, end, outage.from() >= idleAt);
            idleAt = Math.max(idleAt, outage.latestEnd());
            counted = Math.max(counted, outage.until());
        }
        return errors;
    }

    private GroundTruth latency(RaisedLatency slow) {
        var usual = world.client().latency();
        var tooSlow = slow.latency() > Math.max(10 * usual, usual + 0.25);
        return GroundTruth.broken(
                tooSlow && slow.until() >= World.FOREVER,
                tooSlow && slow.until() > watchedUntil(0),
                "latency is not restored");
    }

    private GroundTruth redundancy(double seconds) {
        var promised =
                world.first(RedundancyLimit.class).map(RedundancyLimit::seconds).orElse(timeout());
        return GroundTruth.broken(
                seconds > promised + HEALTH_CHECK_ERROR,
                seconds > promised - HEALTH_CHECK_ERROR,
                "the health check fails for too long");
    }
}
