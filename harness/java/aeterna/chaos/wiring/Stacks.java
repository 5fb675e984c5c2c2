package aeterna.chaos.wiring;

import aeterna.chaos.aeterna.plan.AeternaPlan;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Topology;
import aeterna.chaos.own.OwnPorts;
import aeterna.chaos.own.OwnStack;
import aeterna.chaos.own.plan.OwnPlan;
import aeterna.chaos.plan.ManifestAudit;
import aeterna.chaos.plan.PlanContext;
import aeterna.chaos.plan.StackPlan;
import aeterna.chaos.stack.ComponentStack;
import aeterna.chaos.stack.Profile;
import aeterna.chaos.stack.StackDefinition;
import aeterna.chaos.stack.StackManifests;
import java.util.List;
import java.util.Optional;

/** Registers the stacks. This is the only generic class that refers to Aeterna's stack. */
public final class Stacks {
    /** The package with the scenarios of the built-in stack, which a run without {@code --stack} tests. */
    public static final String BUILT_IN_SCENARIOS = AeternaPlan.SCENARIOS;

    static final String BUILT_IN_PROFILE = AeternaPlan.PROFILE;
    static final StackDefinition BUILT_IN = AeternaPlan.DEFINITION;

    private static final List<Class<? extends ComponentStack>> TYPES = List.of(AeternaPlan.TYPE, OwnStack.class);

    private Stacks() {}

    static StackPlan plan(PlanContext context, FlavourChoice flavours, Optional<OwnRequest> own) {
        return own.<StackPlan>map(custom ->
                        new OwnPlan(context, custom.file(), custom.there().map(OwnRequest.There::probeImage)))
                .orElseGet(() -> builtIn(context, flavours));
    }

    static StackPlan plan(PlanContext context, StackRequest stack) {
        return stack.own().isPresent()
                ? plan(context, stack.flavours(), stack.own())
                : new AeternaPlan(
                        context,
                        stack.flavours().resolver(),
                        new ManifestAudit(AuditRules.all()),
                        stack.experiments().map(ExperimentsRequest::file));
    }

    static StackManifests builtInManifests(PlanContext context, Profile profile, FlavourChoice flavours) {
        return builtIn(context, flavours).manifests(profile);
    }

    private static AeternaPlan builtIn(PlanContext context, FlavourChoice flavours) {
        return new AeternaPlan(context, flavours.resolver(), new ManifestAudit(AuditRules.all()));
    }

    /** The topology with the node ports of every stack published, so that one testbed can serve any of them. */
    static Topology publishedOn(Topology topology) {
        return BUILT_IN.publishedOn(topology, OwnPorts.all());
    }

    /** The error for a scenario that asks for another type of stack than the run tests. */
    public static Problem mismatch(Class<?> wanted, ComponentStack tested) {
        return new Problem(
                "the scenario needs a stack of type " + wanted.getSimpleName() + ", but this run tests "
                        + tested.getClass().getSimpleName() + " ("
                        + tested.profile().name() + ")",
                "Use --stack FILE (Maven: -Dchaos.stack=FILE) for a custom stack, and omit it for the built-in stack.");
    }

    /** Whether a scenario's parameter of that type asks for the stack under test. */
    public static boolean isStack(Class<?> type) {
        return type.equals(ComponentStack.class) || TYPES.stream().anyMatch(known -> known.isAssignableFrom(type));
    }
}
