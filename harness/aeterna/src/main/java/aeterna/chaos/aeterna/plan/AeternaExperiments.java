package aeterna.chaos.aeterna.plan;

import static java.time.Duration.ofMillis;

import aeterna.chaos.aeterna.AeternaStack;
import aeterna.chaos.aeterna.Api;
import aeterna.chaos.aeterna.Cache;
import aeterna.chaos.aeterna.Opal;
import aeterna.chaos.aeterna.Postgres;
import aeterna.chaos.aeterna.Qdrant;
import aeterna.chaos.check.Promises;
import aeterna.chaos.client.Endpoint;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.fault.spec.FaultSpec;
import aeterna.chaos.model.Hold;
import aeterna.chaos.model.Promise;
import aeterna.chaos.model.SteadyCheck;
import aeterna.chaos.model.Topology;
import aeterna.chaos.plan.AimedFault;
import aeterna.chaos.plan.DeclaredExperiments;
import aeterna.chaos.plan.LeaderGroup;
import aeterna.chaos.plan.PodGroup;
import aeterna.chaos.plan.RoleTargets;
import aeterna.chaos.plan.StackFaults;
import aeterna.chaos.run.Experiment;
import aeterna.chaos.stack.ComponentStack;
import aeterna.chaos.stackfile.ExperimentSpec;
import aeterna.chaos.stackfile.ServiceObjectives;
import aeterna.chaos.stackfile.StackFile;
import aeterna.chaos.workload.AckedWrites;
import aeterna.chaos.workload.Clients;
import aeterna.chaos.workload.Overwrites;
import aeterna.chaos.workload.Reads;
import aeterna.chaos.workload.RegisterClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Runs experiments that are given as data on Aeterna's stack, under its clients and with its published limits as default promises. */
record AeternaExperiments(List<ExperimentSpec> specs, String location) implements StackFaults {
    /** The part of an experiment's name before the dot. */
    static final String PREFIX = "aeterna";

    /** The HA requirements promise a failover within 30 s. They give no time for full redundancy, so that is the scenarios' limit. */
    static final StackFile.PromisedTimes LIMITS =
            new StackFile.PromisedTimes(Duration.ofSeconds(30), Duration.ofMinutes(4), List.of());

    static final Set<String> GROUPS = Set.of(Postgres.ID, Qdrant.ID, Cache.ID);

    /** For faults that no file declares. */
    static final AeternaExperiments NONE = new AeternaExperiments(List.of(), "");

    static RoleTargets roles(ComponentStack deployed) {
        var stack = (AeternaStack) deployed;
        return new RoleTargets(
                stack,
                List.of(),
                List.of(
                        new LeaderGroup(Postgres.ID, stack.postgres().primary(), Optional.empty()),
                        new LeaderGroup(Qdrant.ID, stack.qdrant().leader(), Optional.empty()),
                        new LeaderGroup(Cache.ID, stack.cache().primary(), Optional.empty())));
    }

    private DeclaredExperiments declarations() {
        return new DeclaredExperiments(specs, location, Optional.empty(), AeternaExperiments::roles);
    }

    static List<Promise> promises(ExperimentSpec spec) {
        var all = new ArrayList<>(List.of(
                Promises.servedAgainWithin(spec.times().recoveryTime()),
                Promises.redundantAgainWithin(spec.times().redundancyTime()),
                Promises.noAcknowledgedWriteLost(),
                Promises.neverTwoPrimaries()));
        all.addAll(spec.objectives().promises());

        return spec.replaced(all);
    }

    @Override
    public StackFaults.Procedure procedure() {
        return new StackFaults.Procedure(PREFIX, "three-zones", true, false);
    }

    @Override
    public Optional<List<AimedFault>> planned(Topology topology) {
        return Optional.of(declared());
    }

    @Override
    public List<AimedFault> on(Testbed testbed) {
        return declared();
    }

    @Override
    public List<AimedFault> declared() {
        return declarations().faults();
    }

    @Override
    public List<AimedFault> resolve(List<AimedFault> selected, Supplier<ComponentStack> stack) {
        return declarations().resolve(selected, stack.get());
    }

    /** The HA requirements cover these workloads. They say nothing about the operators, the backup store or the monitoring. */
    @Override
    public List<PodGroup> groups(ComponentStack deployed) {
        var stack = (AeternaStack) deployed;
        var covered = new HashSet<>(List.of(Api.CONTROLLER, Opal.CONTROLLER));
        covered.addAll(stack.pooler().controllers());
        return roles(stack).groups().stream()
                .filter(group -> group.hasLeader() || covered.contains(group.name()))
                .toList();
    }

    @Override
    public Experiment experiment(String name, FaultSpec fault, ComponentStack stack) {
        var spec = ExperimentSpec.inheriting(name, fault, LIMITS, ServiceObjectives.NONE);
        return experiment(spec, declarations().aimed(spec, stack), (AeternaStack) stack);
    }

    @Override
    public Experiment experiment(AimedFault aimed, ComponentStack stack) {
        return experiment(declarations().entry(aimed).orElseThrow(), aimed, (AeternaStack) stack);
    }

    /** The cache and the OPAL servers only get reads, because they replicate asynchronously. */
    private static Experiment experiment(ExperimentSpec spec, AimedFault aimed, AeternaStack stack) {
        var checks = new ArrayList<>(List.of(
                stack.everythingReady(),
                stack.steady(stack.postgres()),
                stack.steady(stack.qdrant()),
                stack.steady(stack.cache())));
        checks.addAll(aimed.checks().apply(stack));
        var experiment = Experiment.that("Aeterna keeps its promises: " + aimed.name())
                .steadyWhen(checks.toArray(SteadyCheck[]::new))
                .injectWhen(stack.postgres().operatorAtRest())
                .under(
                        AckedWrites.to(stack.api()).every(ofMillis(200)).withReads(),
                        AckedWrites.through(stack.memoriesOrPoints(), ofMillis(200)),
                        AckedWrites.through(stack.pooler(), ofMillis(100)),
                        Reads.through(stack.qdrant().anyPeer(), ofMillis(200)),
                        Reads.through(stack.cache().direct(), ofMillis(200)),
                        Reads.through(stack.opal().toCapacity(), ofMillis(500)))
                .promise(promises(spec).toArray(Promise[]::new));
        var whole = DeclaredExperiments.injecting(
                experiment,
                aimed.on(stack),
                Optional.of(spec),
                spec.objectives(),
                stack.settings().testbed());
        if (whole.safetyOnly() && !spec.allowsLoss()) {
            for (var store : List.<Endpoint>of(stack.pooler(), stack.qdrant().anyPeer())) {
                whole = whole.alsoUnder(
                                new Overwrites(RegisterClient.of(store, Clients.DEFAULT_DEADLINE), ofMillis(200)))
                        .alsoPromise(Promises.noRevertedWrites(store.toString()));
            }
        }
        return whole;
    }

    @Override
    public Set<String> uncheckedGroups() {
        return Set.of(Cache.ID);
    }

    @Override
    public List<String> dataCoverage() {
        return List.of(
                "data of the pooler and Qdrant: new and old writes, overwrites and deletes",
                "data of the API: new and old writes; its clients cannot overwrite or delete",
                "data of the cache and OPAL: not checked, because they replicate asynchronously");
    }

    @Override
    public Optional<Hold> hold(AimedFault fault) {
        return declarations().entry(fault).flatMap(ExperimentSpec::hold);
    }
}
