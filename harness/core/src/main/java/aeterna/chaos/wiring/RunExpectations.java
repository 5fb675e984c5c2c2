package aeterna.chaos.wiring;

import aeterna.chaos.check.ImplicitChecks;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.expect.CeilingWarnings;
import aeterna.chaos.expect.Expectations;
import aeterna.chaos.model.Expectation;
import aeterna.chaos.model.Promise;
import aeterna.chaos.plan.StackPlan;
import aeterna.chaos.session.Stacks;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The expected verdicts of a run: those for Java scenarios, and those of the stack file or experiments file, which take precedence. */
public final class RunExpectations {
    private final Expectations expectations;
    private final CeilingWarnings ceilings;

    RunExpectations(Path home, StackPlan plan) {
        var builtIn = Stacks.builtIn();
        expectations = builtIn.map(stack -> stack.expectations(home))
                .orElseGet(Expectations::none)
                .and(plan.expectations());
        ceilings = new CeilingWarnings(
                expectations,
                builtIn.map(stack -> stack.requirements(home).profilesWithoutCeilings())
                        .orElse(List.of()));
    }

    public Expectation of(String scenario, String profile, Testbed testbed) {
        return expectations.of(scenario, profile, testbed.variant(), testbed.provider());
    }

    /** Rejects an expectation that names an unknown promise. Returns a warning if it accepts a time of any length. */
    Optional<String> check(Expectation expectation, List<Promise> promises) {
        expectations.requireNamed(expectation, promises, ImplicitChecks.IDS);
        return ceilings.of(expectation, promises);
    }
}
