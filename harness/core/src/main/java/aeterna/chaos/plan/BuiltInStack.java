package aeterna.chaos.plan;

import aeterna.chaos.expect.Expectations;
import aeterna.chaos.report.RequirementsFile;
import aeterna.chaos.stack.Profile;
import aeterna.chaos.stack.StackDefinition;
import aeterna.chaos.stackfile.ExperimentsFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The stack that a run tests if it specifies no stack file. {@link java.util.ServiceLoader} finds it, and the class path may have none.
 * In all methods, {@code home} is the project directory.
 */
public interface BuiltInStack {

    StackDefinition definition();

    String scenarioPackage();

    /** Reads a profile, or the default profile if the name is empty. */
    Profile profile(Path home, Optional<String> name);

    /** Rejects a profile with a malformed change or an unknown kind of known issue. */
    void validate(Profile profile);

    /** Creates a plan. The experiments of a file, if there is one, replace the stack's scenarios and faults. */
    StackPlan plan(PlanContext context, FlavourChoice flavours, Optional<ExperimentsFile> experiments);

    /** The expected verdicts of scenarios. They also apply to Java scenarios that test a custom stack. */
    Expectations expectations(Path home);

    /** The requirements at the top of a report of the stack's scenarios. */
    RequirementsFile requirements(Path home);

    /** The texts of the requirements that a scenario's {@code @FromPage} lists by number. */
    List<String> requirementTexts(String... numbers);

    /** The recipe that builds an upstream image from source, given the image's reference or the URL of its operator's manifest. */
    Optional<String> recipeFor(Path home, String upstream);
}
