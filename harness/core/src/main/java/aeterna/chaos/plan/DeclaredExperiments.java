package aeterna.chaos.plan;

import aeterna.chaos.cluster.EffectiveNodeTimers;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.custom.deploy.CustomManifests;
import aeterna.chaos.fault.Fault;
import aeterna.chaos.fault.HeldFault;
import aeterna.chaos.fault.OneShotFault;
import aeterna.chaos.fault.catalog.FaultBuilder;
import aeterna.chaos.fault.catalog.FaultCatalog;
import aeterna.chaos.fault.spec.TargetSpec;
import aeterna.chaos.floor.LostZone;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.model.BlastRadiusLimit;
import aeterna.chaos.model.FailureMode;
import aeterna.chaos.model.Hold;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.SteadyCheck;
import aeterna.chaos.model.Topology;
import aeterna.chaos.model.WorkloadKinds;
import aeterna.chaos.model.testbed.NodeTimers;
import aeterna.chaos.own.OwnStack;
import aeterna.chaos.run.Experiment;
import aeterna.chaos.stack.ComponentStack;
import aeterna.chaos.stackfile.ExperimentSpec;
import aeterna.chaos.stackfile.ServiceObjectives;
import aeterna.chaos.yaml.ValidationErrors;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.lang3.compare.ComparableUtils;

/**
 * Turns experiments that are given as data into faults that a run can select and inject.
 *
 * @param location the name of their file, for messages
 * @param existingNamespace the stack's namespace in an existing cluster; empty on a testbed
 * @param roles finds targets in the deployed stack
 */
public record DeclaredExperiments(
        List<ExperimentSpec> specs,
        String location,
        Optional<String> existingNamespace,
        Function<ComponentStack, RoleTargets> roles) {
    /** The default duration of a fault, unless {@link #usualHold} needs longer. */
    public static final Hold USUAL_HOLD = Hold.untilServed(Duration.ofSeconds(30));

    private static final Duration REACTION = Duration.ofSeconds(10);

    /** The entry that defines the fault; empty for a default fault. */
    public Optional<ExperimentSpec> entry(AimedFault fault) {
        return named(fault.kind()).filter(spec -> fault.declared());
    }

    private Optional<ExperimentSpec> named(String name) {
        return specs.stream().filter(spec -> spec.name().equals(name)).findFirst();
    }

    /** The experiment with the fault, and with the duration, blast radius and observation settings of its entry, if it has one. */
    public static Experiment injecting(
            Experiment base, Fault fault, Optional<ExperimentSpec> spec, ServiceObjectives objectives) {
        return injecting(base, fault, spec, objectives, USUAL_HOLD);
    }

    /** The same on a testbed, whose node timers decide the default duration of a node fault. */
    public static Experiment injecting(
            Experiment base,
            Fault fault,
            Optional<ExperimentSpec> spec,
            ServiceObjectives objectives,
            Testbed testbed) {
        var usual = testbed.disposable() && fault.nodeDetection(testbed).isPresent()
                ? usualHold(new EffectiveNodeTimers(testbed.cluster()).read())
                : USUAL_HOLD;
        return injecting(base, fault, spec, objectives, usual);
    }

    /** The default duration of a node fault. The node must become NotReady, and the stack needs time to react to that. */
    public static Hold usualHold(NodeTimers timers) {
        var noticed = LostZone.after(FailureMode.SILENT, timers).most().total();
        return Hold.untilServed(ComparableUtils.max(USUAL_HOLD.minimum(), noticed.plus(REACTION)));
    }

    private static Experiment injecting(
            Experiment base, Fault fault, Optional<ExperimentSpec> spec, ServiceObjectives objectives, Hold usual) {
        var experiment = objectives
                .timeout()
                .map(base::timeout)
                .orElse(base)
                .waive(objectives.waived().toArray(String[]::new))
                .judgedBy(objectives.judging())
                .bound(spec.flatMap(ExperimentSpec::blastRadius).orElse(BlastRadiusLimit.USUAL));
        return fault instanceof HeldFault held
                ? experiment.inject(new HeldFault.Held(
                        held, spec.flatMap(ExperimentSpec::hold).orElse(usual)))
                : experiment.inject((OneShotFault) fault);
    }

    /** The fault of an experiment that need not be among these, aimed at the deployed stack; its first turn if it has several. */
    public AimedFault aimed(ExperimentSpec spec, ComponentStack stack) {
        return turns(spec, spec.name(), roles.apply(stack)).get(0);
    }

    /** One fault for each entry, in file order. */
    public List<AimedFault> faults() {
        return specs.stream()
                .map(spec -> aimed(spec, spec.name(), stack -> List.of(), stack -> new FaultBuilder(stack::of)))
                .toList();
    }

    private AimedFault aimed(
            ExperimentSpec spec,
            String name,
            Function<ComponentStack, List<SteadyCheck>> checks,
            Function<RoleTargets, FaultBuilder> builder) {
        return new AimedFault(
                name,
                spec.fault(),
                AimedFault.Inclusion.DECLARED,
                existingNamespace.flatMap(spec::obstacleInExistingCluster),
                checks,
                stack -> {
                    var aimed = builder.apply(roles.apply(stack));
                    return stack instanceof OwnStack custom
                            ? new FaultBuilder(aimed.targets(), fault -> custom.change(spec.name(), fault))
                            : aimed;
                });
    }

    /** The experiments, followed by the other faults. Those run only on request, unless an experiment has taken their name. */
    public List<AimedFault> before(List<AimedFault> others) {
        if (specs.isEmpty()) {
            return others;
        }
        return Stream.concat(
                        faults().stream(),
                        others.stream()
                                .filter(fault -> named(FaultCatalog.kind(fault.earlierName()))
                                        .isEmpty())
                                .map(fault ->
                                        fault.byDefault() ? fault.as(fault.name(), AimedFault.Inclusion.ALL) : fault))
                .toList();
    }

    /** Refuses the experiments that cannot run on what the manifests deploy. */
    public void checkAgainst(CustomManifests manifests, String namespace, Topology topology) {
        var known = manifests.objects().stream()
                .filter(object -> WorkloadKinds.ALL.contains(KubeObjects.kind(object)))
                .map(KubeObjects::name)
                .toList();
        var errors = new ValidationErrors();
        var targets = new ManifestTargets(manifests, namespace, errors);
        for (var spec : specs) {
            if (!manifests.mayCreateOthers()) {
                spec.checkWorkloads(known, errors);
            }
            if (existingNamespace.isEmpty()) {
                spec.checkNodes(topology, errors);
            }
            targets.check(spec);
        }
        errors.throwIfAny(location, "does not match its manifests", "Fix the stack file or the manifests.");
    }

    /**
     * Checks the targets against the deployed stack, and gives each turn of {@code pick: each} its own experiment.
     *
     * @throws Problem with every target that the stack does not have
     */
    public List<AimedFault> resolve(List<AimedFault> selected, ComponentStack stack) {
        var targets = roles.apply(stack);
        var errors = new ValidationErrors();
        selected.stream()
                .flatMap(fault -> entry(fault).stream())
                .distinct()
                .forEach(spec -> spec.fault()
                        .allTargets()
                        .distinct()
                        .forEach(target -> errors.attempt(() -> requirePresent(spec, target, targets))));
        errors.throwIfAny(location, "has targets that the stack lacks", "No fault was injected.");
        var resolved = new ArrayList<AimedFault>();
        for (var fault : selected) {
            entry(fault).map(spec -> turns(spec, fault.name(), targets)).orElse(List.of(fault)).stream()
                    .filter(turn ->
                            resolved.stream().noneMatch(other -> other.name().equals(turn.name())))
                    .forEach(resolved::add);
        }
        return resolved;
    }

    private static void requirePresent(ExperimentSpec spec, TargetSpec target, RoleTargets targets) {
        try {
            targets.requirePresent(target);
            if (spec.fault().is("partition-leader")) {
                targets.requirePresent(target.as(TargetSpec.TargetRole.FOLLOWERS));
            }
        } catch (Problem missing) {
            throw spec.places().get(target).problem(missing.getMessage(), missing.remedy());
        }
    }

    /** @param wanted the experiment's name, or that of one turn */
    private List<AimedFault> turns(ExperimentSpec spec, String wanted, RoleTargets now) {
        var checks = now.health(spec.fault().allTargets());
        var turns = spec.inTurn()
                .map(each -> {
                    var original = now.candidates(each);
                    return IntStream.range(0, original.size())
                            .mapToObj(index -> aimed(
                                    spec,
                                    spec.name() + "[" + (index + 1) + "]",
                                    checks,
                                    stack -> new FaultBuilder(target -> target.equals(each)
                                            ? stack.turn(each, original, index)
                                            : stack.of(target))))
                            .toList();
                })
                .orElseGet(() -> List.of(aimed(spec, spec.name(), checks, stack -> new FaultBuilder(stack::of))));
        var chosen = turns.stream()
                .filter(turn -> wanted.equals(spec.name()) || wanted.equals(turn.name()))
                .toList();
        if (chosen.isEmpty()) {
            throw new Problem(
                    "unknown experiment '" + wanted + "' for this stack",
                    "Use one of: "
                            + String.join(
                                    ", ", turns.stream().map(AimedFault::name).toList()) + ".");
        }
        return chosen;
    }
}
