package aeterna.chaos.session;

import aeterna.chaos.custom.deploy.ImageOverrides;
import aeterna.chaos.custom.deploy.LocalBuilds;
import aeterna.chaos.custom.plan.CustomPlan;
import aeterna.chaos.model.Problem;
import aeterna.chaos.plan.BuiltInStack;
import aeterna.chaos.plan.FlavourChoice;
import aeterna.chaos.plan.PlanContext;
import aeterna.chaos.plan.StackPlan;
import aeterna.chaos.stack.ComponentStack;
import aeterna.chaos.stackfile.ExperimentsFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.function.Function;

/** Chooses between a custom stack and the built-in stack, which is optional. */
public final class Stacks {
    private Stacks() {}

    /** The built-in stack; empty if the class path has none. */
    public static Optional<BuiltInStack> builtIn() {
        try {
            var found = ServiceLoader.load(BuiltInStack.class).stream().toList();
            if (found.size() > 1) {
                throw new Problem(
                        "the class path has several built-in stacks: "
                                + found.stream()
                                        .map(one -> one.type().getName())
                                        .toList(),
                        "Remove all but one from the class path.");
            }
            return found.stream().findFirst().map(ServiceLoader.Provider::get);
        } catch (ServiceConfigurationError failed) {
            throw new Problem(
                    "cannot load the built-in stack: " + failed.getMessage(),
                    "Use the same version of all the harness's jars.",
                    failed);
        }
    }

    /** The built-in stack, for a run that specifies no stack file. */
    public static BuiltInStack requireBuiltIn() {
        return builtIn()
                .orElseThrow(() -> new Problem(
                        "no stack file was specified, and the class path has no built-in stack",
                        "Specify your stack file with -Dchaos.stack=FILE (docs/guides/your-application.md)."));
    }

    static StackPlan plan(
            PlanContext context,
            FlavourChoice flavours,
            Optional<CustomRequest> own,
            Optional<ExperimentsFile> experiments) {
        return own.<StackPlan>map(custom -> new CustomPlan(
                        context,
                        new LocalBuilds(context.images(), context.mode(), localBuilds(context.home())),
                        custom.file(),
                        custom.existingCluster().map(CustomRequest.ClusterRequest::probeImage),
                        new ImageOverrides(flavours.images())))
                .orElseGet(() -> requireBuiltIn().plan(context, flavours, experiments));
    }

    /** Finds the built-in stack's recipe for an upstream image or operator. Custom stacks can use these recipes too. */
    public static Function<String, Optional<String>> localBuilds(Path home) {
        return upstream -> builtIn().flatMap(stack -> stack.recipeFor(home, upstream));
    }

    /** The texts of the requirements that a scenario lists by number. */
    public static List<String> requirementTexts(String... numbers) {
        return numbers.length == 0
                ? List.of()
                : builtIn()
                        .orElseThrow(() -> new Problem(
                                "@FromPage refers to the requirements of the built-in stack, but the class path has none",
                                "Remove @FromPage from the scenario."))
                        .requirementTexts(numbers);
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
        return ComponentStack.class.isAssignableFrom(type);
    }
}
