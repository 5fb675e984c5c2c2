package aeterna.chaos.aeterna.plan;

import static aeterna.chaos.check.Promises.noAcknowledgedWriteLost;
import static aeterna.chaos.check.Promises.redundantAgainWithin;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;

import aeterna.chaos.aeterna.AeternaStack;
import aeterna.chaos.aeterna.Api;
import aeterna.chaos.aeterna.Postgres;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.fault.Fault;
import aeterna.chaos.fault.HeldFault;
import aeterna.chaos.fault.OneShotFault;
import aeterna.chaos.fault.catalog.FaultCatalog;
import aeterna.chaos.fault.catalog.FaultDescriptor;
import aeterna.chaos.fault.spec.FaultForm;
import aeterna.chaos.fault.spec.FaultSpec;
import aeterna.chaos.fault.spec.TargetSpec;
import aeterna.chaos.fault.spec.TargetSpec.TargetLevel;
import aeterna.chaos.fault.spec.TargetSpec.TargetRole;
import aeterna.chaos.model.Target;
import aeterna.chaos.model.Topology;
import aeterna.chaos.plan.AimedFault;
import aeterna.chaos.plan.DefaultTargets;
import aeterna.chaos.plan.FaultSelection;
import aeterna.chaos.plan.PodGroup;
import aeterna.chaos.plan.StackFaults;
import aeterna.chaos.run.Experiment;
import aeterna.chaos.stack.ComponentStack;
import aeterna.chaos.workload.AckedWrites;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Aims every fault of the catalogue at Aeterna's stack. Each experiment checks that the stack recovers without data loss. */
public final class AeternaFaults implements StackFaults {
    private static final TargetSpec API_POD = TargetSpec.pod(TargetRole.WORKLOAD, Api.CONTROLLER);
    private static final TargetSpec STANDBY = TargetSpec.pod(TargetRole.FOLLOWERS, Postgres.ID);
    private static final Map<String, String> VALUES =
            Map.of("container", Postgres.DATABASE, "path", "/var/lib/postgresql/data", "process", "postgres");

    @Override
    public StackFaults.Procedure procedure() {
        return new StackFaults.Procedure("EveryFault", "three-zones", false, true);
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
        return FaultCatalog.load().all().stream()
                .filter(fault -> targets(fault).missing(fault).isEmpty())
                .map(fault -> new AimedFault(
                        fault.name(),
                        targets(fault).spec(fault.name()),
                        FaultCatalog.standard().contains(fault)
                                ? AimedFault.Inclusion.DEFAULT
                                : AimedFault.Inclusion.BY_NAME,
                        Optional.empty(),
                        stack -> List.of(),
                        stack -> DefaultTargets.builder(stack, target -> pods((AeternaStack) stack, target))))
                .toList();
    }

    private static DefaultTargets targets(FaultDescriptor fault) {
        var database = fault.needsVolume()
                || fault.name().equals("freeze-process")
                || fault.targets() == FaultForm.LEADER
                || fault.targets() == FaultForm.GROUP;
        return new DefaultTargets(
                database ? STANDBY : API_POD,
                STANDBY.at(TargetLevel.NODE),
                DefaultTargets.LAST_ZONE,
                FaultCatalog.isBuiltIn(fault) ? VALUES : Map.of());
    }

    /** The components' own targets know their minimum recovery times. */
    private static Target pods(AeternaStack stack, TargetSpec target) {
        if (target.equals(API_POD)) {
            return stack.api().anyPod();
        }
        return target.at(TargetLevel.POD).equals(STANDBY)
                ? stack.postgres().anyStandby()
                : AeternaExperiments.roles(stack).of(target);
    }

    /** The fault with that name or alias, aimed at the stack. */
    public static Fault fault(String name, AeternaStack stack) {
        return new FaultSelection(List.of(name), false)
                .on(new AeternaFaults(), stack.settings().testbed())
                .get(0)
                .on(stack);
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

    @Override
    public Set<String> uncheckedGroups() {
        return AeternaExperiments.NONE.uncheckedGroups();
    }

    @Override
    public List<String> dataCoverage() {
        return AeternaExperiments.NONE.dataCoverage();
    }
}
