package aeterna.chaos.own.plan;

import aeterna.chaos.fault.Fault;
import aeterna.chaos.fault.FaultBuilder;
import aeterna.chaos.fault.FaultKind;
import aeterna.chaos.fault.spec.FaultType;
import aeterna.chaos.fault.spec.TargetSpec;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.SteadyCheck;
import aeterna.chaos.own.ExperimentSpec;
import aeterna.chaos.own.OwnManifests;
import aeterna.chaos.own.OwnStack;
import aeterna.chaos.own.StackFile;
import aeterna.chaos.plan.AimedFault;
import aeterna.chaos.stack.ComponentStack;
import aeterna.chaos.yaml.Objections;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Turns the {@code experiments} of a stack file into faults that a run can select and inject. */
record DeclaredExperiments(StackFile file, boolean existingCluster) {
    /** One fault for each entry, in file order. */
    List<AimedFault> faults() {
        return file.experiments().stream()
                .map(spec -> aimed(spec, spec.name(), stack -> List.of(), stack -> new FaultBuilder(stack::of)))
                .toList();
    }

    private AimedFault aimed(
            ExperimentSpec spec,
            String name,
            Function<ComponentStack, List<SteadyCheck>> checks,
            Function<RoleTargets, FaultBuilder> builder) {
        Fault unaimed = FaultBuilder.unaimed().build(spec.fault());
        return new AimedFault(
                name,
                true,
                aims -> unaimed,
                stack -> FaultKind.Aims.none(),
                Optional.of(new AimedFault.Declaration(
                        spec.existingClusterFault().orElse(spec.fault().type().toString()),
                        existingCluster ? spec.obstacleInExistingCluster(file.namespace()) : Optional.empty(),
                        checks,
                        stack ->
                                builder.apply(new RoleTargets((OwnStack) stack)).build(spec.fault()))));
    }

    /** The experiments, followed by the other faults. Those run only on request, unless an experiment has taken their name. */
    List<AimedFault> before(List<AimedFault> others) {
        if (file.experiments().isEmpty()) {
            return others;
        }
        return Stream.concat(
                        faults().stream(),
                        others.stream()
                                .filter(fault -> file.experiment(fault.kind()).isEmpty())
                                .map(fault -> new AimedFault(
                                        fault.name(), false, fault.fault(), fault.aims(), fault.declaration())))
                .toList();
    }

    /** Refuses workloads that the manifests do not have. */
    void checkAgainst(OwnManifests manifests) {
        var objections = new Objections();
        file.experiments().forEach(spec -> spec.checkWorkloads(manifests, objections));
        objections.raise(file.location(), "does not match its manifests", "Fix the stack file or the manifests.");
    }

    /**
     * Checks the targets against the deployed stack, and gives each turn of {@code pick: each} its own experiment.
     *
     * @throws Problem with every target that the stack does not have
     */
    List<AimedFault> resolve(List<AimedFault> selected, OwnStack stack) {
        var targets = new RoleTargets(stack);
        var objections = new Objections();
        selected.stream()
                .flatMap(fault -> file.experiment(fault.kind()).stream())
                .distinct()
                .forEach(spec -> spec.fault()
                        .allTargets()
                        .forEach(target -> objections.attempt(() -> demandPresent(spec, target, targets))));
        objections.raise(file.location(), "has targets that the stack lacks", "No fault was injected.");
        var resolved = new ArrayList<AimedFault>();
        for (var fault : selected) {
            file
                    .experiment(fault.kind())
                    .map(spec -> turns(spec, fault.name(), targets))
                    .orElse(List.of(fault))
                    .stream()
                    .filter(turn ->
                            resolved.stream().noneMatch(other -> other.name().equals(turn.name())))
                    .forEach(resolved::add);
        }
        return resolved;
    }

    private static void demandPresent(ExperimentSpec spec, TargetSpec target, RoleTargets targets) {
        try {
            targets.demandPresent(target);
            if (spec.fault().type() == FaultType.PARTITION_LEADER) {
                targets.demandPresent(target.as(TargetSpec.TargetRole.FOLLOWERS));
            }
        } catch (Problem missing) {
            throw spec.places().get(target).problem(missing.getMessage(), missing.remedy());
        }
    }

    /** @param wanted the experiment's name, or that of one turn */
    private List<AimedFault> turns(ExperimentSpec spec, String wanted, RoleTargets now) {
        var pods = spec.fault()
                .allTargets()
                .flatMap(target -> now.pods(target).stream())
                .toList();
        var checks = TargetHealth.of(now.stack(), pods);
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
