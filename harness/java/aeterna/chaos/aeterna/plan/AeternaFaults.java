package aeterna.chaos.aeterna.plan;

import static aeterna.chaos.check.Promises.noAcknowledgedWriteLost;
import static aeterna.chaos.check.Promises.redundantAgainWithin;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;

import aeterna.chaos.aeterna.AeternaStack;
import aeterna.chaos.aeterna.Postgres;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.fault.FaultKind;
import aeterna.chaos.fault.HeldFault;
import aeterna.chaos.fault.OneShotFault;
import aeterna.chaos.fault.Targets;
import aeterna.chaos.fault.spec.FaultSpec;
import aeterna.chaos.model.Topology;
import aeterna.chaos.model.Zone;
import aeterna.chaos.plan.AimedFault;
import aeterna.chaos.plan.PodGroup;
import aeterna.chaos.plan.StackFaults;
import aeterna.chaos.run.Experiment;
import aeterna.chaos.stack.ComponentStack;
import aeterna.chaos.workload.AckedWrites;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Aims every fault of the catalogue at Aeterna's stack. Each experiment checks that the stack recovers without data loss. */
public final class AeternaFaults implements StackFaults {
    /** An API pod, a PostgreSQL standby and its node, and the last and the first zone of the topology. */
    public static FaultKind.Aims aims(Testbed testbed, AeternaStack stack) {
        var targets = Targets.on(testbed);
        var zones = testbed.topology().zones().stream().map(Zone::name).toList();
        return new FaultKind.Aims(
                stack.api().anyPod(),
                stack.postgres().anyStandby(),
                targets.nodeOf(stack.postgres().anyStandby()),
                targets.zone(zones.get(zones.size() - 1)),
                targets.zone(zones.get(0)),
                Postgres.DATABASE,
                "/var/lib/postgresql/data",
                "postgres");
    }

    @Override
    public StackFaults.Procedure procedure() {
        return new StackFaults.Procedure("EveryFault", "three-zones", false, true);
    }

    @Override
    public Set<FaultKind.Aim> targets(Topology topology) {
        return EnumSet.allOf(FaultKind.Aim.class);
    }

    @Override
    public Optional<List<AimedFault>> planned(Topology topology) {
        return Optional.of(all());
    }

    @Override
    public List<AimedFault> on(Testbed testbed) {
        return all();
    }

    private static List<AimedFault> all() {
        return Stream.of(FaultKind.values())
                .map(kind -> new AimedFault(
                        kind.toString(),
                        true,
                        kind::on,
                        stack -> aims(stack.settings().testbed(), (AeternaStack) stack)))
                .toList();
    }

    @Override
    public List<PodGroup> groups(ComponentStack stack) {
        return AeternaExperiments.NONE.groups(stack);
    }

    @Override
    public Experiment experiment(String name, FaultSpec fault, ComponentStack stack) {
        return AeternaExperiments.NONE.experiment(name, fault, stack);
    }

    @Override
    public Experiment experiment(AimedFault aimed, ComponentStack stack) {
        var experiment = Experiment.that("the stack recovers from " + aimed.name())
                .steadyWhen(stack.everythingReady())
                .under(AckedWrites.through(((AeternaStack) stack).api()))
                .promise(redundantAgainWithin(ofMinutes(4)), noAcknowledgedWriteLost())
                .linger(ofSeconds(1));
        var fault = aimed.on(stack);
        return fault instanceof HeldFault held
                ? experiment.inject(held.holdFor(ofSeconds(10)))
                : experiment.inject((OneShotFault) fault);
    }
}
