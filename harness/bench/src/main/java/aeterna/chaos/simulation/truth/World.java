package aeterna.chaos.simulation.truth;

import aeterna.chaos.simulation.truth.Trait.BackgroundErrors;
import aeterna.chaos.simulation.truth.Trait.WitnessFailure;
import java.util.List;
import java.util.Optional;
import java.util.stream.DoubleStream;

/**
 * A service, its client, a fault and the promises. All times are in seconds.
 *
 * @param seed decides which requests the random errors hit, and which replica a new connection reaches
 * @param traits the promises, and everything in which the service differs from a perfect one
 */
public record World(long seed, int replicas, WorldClient client, FaultPlan fault, List<Trait> traits) {
    /** A time beyond the end of any run. */
    public static final double FOREVER = 10_000;

    public World {
        traits = List.copyOf(traits);
    }

    /** How the client is implemented. */
    public enum ClientType {
        BUILT_IN,
        CONCURRENT_CONTAINER,
        SERIAL_CONTAINER
    }

    /**
     * The client. It always reads.
     *
     * @param rate requests per second, for each operation and connection type
     * @param latency the response time of the healthy service
     */
    public record WorldClient(
            ClientType type, boolean writes, int rate, double deadline, double latencyLimit, double latency) {
        double spacing() {
            return 1.0 / rate;
        }

        boolean serial() {
            return type == ClientType.SERIAL_CONTAINER;
        }
    }

    /** How the steps are injected. {@code KILLS} is a one-shot fault, repeated if it has several steps. */
    public enum PlanType {
        KILLS,
        FIXED,
        UNTIL_SERVED,
        SCHEDULE
    }

    /**
     * One injection.
     *
     * @param duration 0 if it is never removed; the minimum for {@code UNTIL_SERVED}
     * @param unrelated whether it hits a pod that the service does not need
     */
    public record PlanStep(double at, double duration, boolean unrelated) {}

    /** The injections in order. The first is at second 0. */
    public record FaultPlan(PlanType type, List<PlanStep> steps) {
        /** Stands for a removal whose time the runner chooses: it comes after every outage that ends by itself. */
        private static final double AFTER_RECOVERY = 1000;

        public FaultPlan {
            steps = List.copyOf(steps);
        }

        /** The planned time of the last injection or removal. */
        public double length() {
            return steps.stream()
                    .mapToDouble(step -> step.at() + step.duration())
                    .max()
                    .orElseThrow();
        }

        double end(PlanStep step) {
            return type == PlanType.UNTIL_SERVED ? AFTER_RECOVERY : step.at() + step.duration();
        }

        /** Whether no further injection or removal comes before the service has recovered. */
        boolean awaitsOneRecovery() {
            return steps.size() == 1 && (type == PlanType.KILLS || type == PlanType.UNTIL_SERVED);
        }

        double lastEvent() {
            return events().max().orElseThrow();
        }

        DoubleStream events() {
            return steps.stream().flatMapToDouble(step -> DoubleStream.of(step.at(), end(step)));
        }
    }

    /** The traits of one type. */
    public <T extends Trait> List<T> all(Class<T> type) {
        return traits.stream().filter(type::isInstance).map(type::cast).toList();
    }

    /** The first trait of one type. */
    public <T extends Trait> Optional<T> first(Class<T> type) {
        return all(type).stream().findFirst();
    }

    /** The share of requests that fail at random, before and after the fault. */
    public double noise() {
        return first(BackgroundErrors.class).map(BackgroundErrors::share).orElse(0.0);
    }

    /** The world that a repeated attempt meets. After a witness that fails once, the defects are gone, so that a repeat would hide them. */
    public World repeated() {
        var passing = first(Trait.PassingShortage.class);
        if (passing.isPresent()) {
            var left = passing.get().attempts() - 1;
            return left == 0 ? onIdleHost() : replacing(passing.get(), new Trait.PassingShortage(left));
        }
        return first(WitnessFailure.class).filter(WitnessFailure::once).isEmpty()
                ? new World(seed + 1, replicas, client, fault, traits)
                : with(traits.stream()
                        .flatMap(trait -> trait.withoutDefect().stream())
                        .toList());
    }

    /** The same world without the host's shortage and its effects. */
    public World onIdleHost() {
        var contention = first(Trait.HostContention.class);
        var overloaded = first(Trait.HostOverload.class).isPresent();
        return with(traits.stream()
                .filter(trait -> !(trait instanceof Trait.HostContention
                        || trait instanceof Trait.HostOverload
                        || trait instanceof Trait.PassingShortage))
                .filter(trait -> !(overloaded && trait.equals(Trait.HostOverload.backlog())))
                .map(trait -> contention.map(host -> host.removedFrom(trait)).orElse(trait))
                .toList());
    }

    World with(List<Trait> others) {
        return new World(seed, replicas, client, fault, others);
    }

    World replacing(Trait old, Trait other) {
        return with(
                traits.stream().map(trait -> trait.equals(old) ? other : trait).toList());
    }

    /** A Java expression that creates this world. */
    @Override
    public String toString() {
        return JavaSource.of(this);
    }
}
