package aeterna.chaos.simulation;

import static aeterna.chaos.simulation.WorldExperiment.seconds;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.fault.StepTargets;
import aeterna.chaos.fault.SteppedFault;
import aeterna.chaos.fault.parts.PreparedActs;
import aeterna.chaos.fault.parts.PreparedFault;
import aeterna.chaos.fault.spec.FaultForm;
import aeterna.chaos.fault.spec.FaultSpec;
import aeterna.chaos.fault.spec.StepSpec;
import aeterna.chaos.model.BlastRadius;
import aeterna.chaos.model.Hold;
import aeterna.chaos.model.Injected;
import aeterna.chaos.model.Observation;
import aeterna.chaos.model.testbed.Capability;
import aeterna.chaos.mutation.FaultTimeline;
import aeterna.chaos.run.Experiment;
import aeterna.chaos.simulation.truth.Trait.ActivePeriod;
import aeterna.chaos.simulation.truth.Trait.Anchor;
import aeterna.chaos.simulation.truth.Trait.WitnessFailure;
import aeterna.chaos.simulation.truth.World;
import aeterna.chaos.simulation.truth.World.FaultPlan;
import aeterna.chaos.simulation.truth.World.PlanStep;
import aeterna.chaos.time.Timekeeper;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/** Carries out a world's fault plan, and tells the service when each step was injected and removed. */
final class WorldFault extends FaultTimeline {

    private final List<PlanStep> steps;
    private final FaultPlan plan;
    private final double witnessFails;

    WorldFault(World world, Timekeeper time) {
        super(world.fault().steps().size(), time);
        plan = world.fault();
        steps = plan.steps();
        witnessFails = world.first(WitnessFailure.class).map(WitnessFailure::at).orElse(World.FOREVER);
    }

    Experiment injectedInto(Experiment experiment) {
        return switch (plan.type()) {
            case KILLS -> experiment.inject(this);
            case FIXED -> experiment.inject(holdFor(seconds(plan.length())));
            case UNTIL_SERVED -> experiment.inject(untilServed(seconds(plan.length())));
            case SCHEDULE -> {
                var schedule = new WorldSchedule();
                yield experiment.inject(new Held(schedule, schedule.hold()));
            }
        };
    }

    /** Runs an action that many seconds after the first injection. */
    void at(double second, Runnable action) {
        onInjection(step -> {
            if (step == 0) {
                time.at(time.nanos() + seconds(second).toNanos(), action);
            }
        });
    }

    /** Seconds since the first injection; negative before it. */
    double now() {
        return sinceInjection(0);
    }

    /** Seconds since the last injection or removal of the plan; negative before it. */
    double sinceLastEvent() {
        return IntStream.range(0, steps.size())
                .mapToDouble(step -> steps.get(step).duration() > 0 ? sinceRemoval(step) : sinceInjection(step))
                .min()
                .orElseThrow();
    }

    boolean within(ActivePeriod period) {
        var step = period.step();
        var elapsed = (period.anchor() == Anchor.REMOVAL ? sinceRemoval(step) : sinceInjection(step)) - period.from();
        return elapsed >= 0
                && (period.anchor() == Anchor.INJECTION ? sinceInjection(step) : sinceRemoval(step)) < period.until()
                && (period.on() == 0 || elapsed % (period.on() + period.off()) < period.on());
    }

    @Override
    public PreparedFault prepare(Testbed testbed, RandomGenerator random) {
        return prepare(0, steps.size());
    }

    private PreparedFault prepare(int first, int end) {
        var step = steps.get(first);
        var pod = WorldPods.NAMESPACE + "/" + (step.unrelated() ? WorldPods.UNRELATED : WorldPods.replica(0));

        var planned =
                new Injected(BlastRadius.of(List.of(pod), List.of(), List.of()), rollback(first, step.duration() > 0));
        PreparedActs.SerialActs acts = (clock, again) -> {
            inject(first);
            if (witnessFails == 0) {
                // The run ends at once. On a real clock, its final checks would still be later than the fault.
                clock.pause(seconds(0.001));
            }
            for (var next = first + 1; next < end; next++) {
                clock.pause(seconds(steps.get(next).at() - now()));
                again.accept(planned);
                inject(next);
            }
        };
        return new PreparedActs(planned, () -> new Observation(seen(first), pod), acts, () -> {});
    }

    private void inject(int step) {
        injectStep(step, !steps.get(step).unrelated());
    }

    private Observation.Extent seen(int step) {
        if (!active(step)) {
            return Observation.Extent.NOTHING;
        }
        if (witnessFails == 0) {
            return Observation.Extent.ELSEWHERE;
        }
        return now() < witnessFails ? Observation.Extent.LANDED : Observation.Extent.NOTHING;
    }

    private final class WorldSchedule implements SteppedFault {
        @Override
        public List<StepSpec> steps() {
            return steps.stream()
                    .map(step -> new StepSpec(
                            seconds(step.at()),
                            Optional.of(seconds(step.duration())).filter(length -> !length.isZero()),
                            false,
                            new FaultSpec(
                                    step.duration() > 0 ? "freeze-pod" : "kill-pod-abruptly",
                                    FaultForm.PODS,
                                    List.of(),
                                    Map.of(),
                                    List.of(),
                                    List.of())))
                    .toList();
        }

        @Override
        public Hold hold() {
            return Hold.holdFor(seconds(Math.max(1, plan.length())));
        }

        @Override
        public String describe(StepSpec step) {
            return "a simulated step";
        }

        @Override
        public StepTargets targets(Testbed testbed, long seed) {
            return step -> WorldFault.this.prepare(step, step + 1);
        }

        @Override
        public Set<Capability> requires() {
            return Set.of();
        }

        @Override
        public PreparedFault prepare(Testbed testbed, RandomGenerator random) {
            throw new UnsupportedOperationException("the runner prepares each step");
        }

        @Override
        public String toString() {
            return "a simulated schedule";
        }
    }
}
