package aeterna.chaos.aeterna.plan;

import aeterna.chaos.aeterna.AeternaStack;
import aeterna.chaos.aeterna.deploy.ManifestChange;
import aeterna.chaos.aeterna.deploy.RealFlavours;
import aeterna.chaos.audit.rules.AuditRules;
import aeterna.chaos.expect.Expectations;
import aeterna.chaos.model.Issue;
import aeterna.chaos.plan.BuiltInStack;
import aeterna.chaos.plan.FlavourChoice;
import aeterna.chaos.plan.PlanContext;
import aeterna.chaos.plan.StackPlan;
import aeterna.chaos.report.RequirementsFile;
import aeterna.chaos.stack.Profile;
import aeterna.chaos.stack.StackDefinition;
import aeterna.chaos.stackfile.ExperimentsFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;

/** Registers Aeterna's stack as the built-in stack, and locates its files. */
public final class AeternaProvider implements BuiltInStack {
    /** The directory with the stack's manifests, profiles and flavours. */
    public static Path directory(Path home) {
        return home.resolve("stack");
    }

    @Override
    public StackDefinition definition() {
        return AeternaStack.DEFINITION;
    }

    @Override
    public String scenarioPackage() {
        return AeternaPlan.SCENARIOS;
    }

    @Override
    public Profile profile(Path home, Optional<String> name) {
        return Profile.read(directory(home), name.orElse(AeternaPlan.PROFILE));
    }

    @Override
    public void validate(Profile profile) {
        profile.changes().forEach(ManifestChange::read);
        var kinds = new HashSet<>(Issue.Kind.detectedOnStacks());
        AuditRules.all().forEach(rule -> kinds.add(rule.about().kind()));
        profile.expected().requireKinds(kinds);
    }

    @Override
    public StackPlan plan(PlanContext context, FlavourChoice flavours, Optional<ExperimentsFile> experiments) {
        return new AeternaPlan(context, flavours, experiments);
    }

    @Override
    public Expectations expectations(Path home) {
        var file = home.resolve("scenarios/expected.yaml");
        return Files.exists(file) ? Expectations.read(file) : Expectations.none();
    }

    @Override
    public RequirementsFile requirements(Path home) {
        return RequirementsFile.read(home.resolve("scenarios/requirements.yaml"));
    }

    @Override
    public List<String> requirementTexts(String... numbers) {
        return HaRequirements.load().named(numbers).stream()
                .map(Object::toString)
                .toList();
    }

    @Override
    public Optional<String> recipeFor(Path home, String upstream) {
        return RealFlavours.read(directory(home)).recipeFor(upstream);
    }
}
