package aeterna.chaos.trials;

import static aeterna.chaos.trials.StackVersion.REFERENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.fakes.JudgedTrials;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Problem;
import aeterna.chaos.verdict.trial.Repetition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class TrialLoopTest implements TrialStage {
    private final List<String> steps = new ArrayList<>();
    private final JudgedTrials judged = new JudgedTrials("run", "a");
    private final TrialLoop loop =
            new TrialLoop(this, new TrialLog(() -> Duration.ZERO, Optional.empty(), version -> List.of()));

    /** The example of the architecture page. */
    record OnNewReference(String name, Scenario scenario) implements TrialSource {
        @Override
        public Optional<PlannedTrial> next(TrialLog soFar) {
            var stack = WantedStack.of(REFERENCE, WantedStack.Wear.NONE);
            return Repetition.single(soFar.attempts(name, REFERENCE), 1, 1, true)
                    .map(attempts -> new PlannedTrial(name, scenario, attempts, stack, REFERENCE, "new reference"));
        }
    }

    @Override
    public void install(WantedStack stack, TrialLog soFar) {
        steps.add("install");
    }

    /** The host starves the first attempt. */
    @Override
    public void run(PlannedTrial trial, TrialLog soFar, Consumer<History> stored) throws Throwable {
        trial.scenario().run(null);
        judged.as(trial.attempt());
        if (trial.attempt().attempt() == 1) {
            judged.starved();
        } else {
            judged.recovered(1_000);
        }
        stored.accept(judged.histories().getLast());
    }

    @Test
    void eachAttemptOnANewStackGetsItsOwnInstallation() {
        loop.run(new OnNewReference("a", runner -> steps.add("run")));

        assertThat(steps).containsExactly("install", "run", "install", "run", "install", "run");
        assertThat(loop.log().attempts("a", REFERENCE)).hasSize(3);
    }

    @Test
    void aScenarioCannotChangeTheStackOfItsTrial() {
        assertThatThrownBy(() -> loop.run(new OnNewReference("a", runner -> loop.install(WantedStack.RELEASE))))
                .isInstanceOf(Problem.class);
        assertThat(steps).containsExactly("install");
    }
}
