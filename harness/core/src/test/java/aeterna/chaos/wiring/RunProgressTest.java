package aeterna.chaos.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.console.Console;
import aeterna.chaos.console.ConsoleProgress;
import aeterna.chaos.fakes.FakeTime;
import aeterna.chaos.fakes.Histories;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Expectation;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Trial;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.report.output.ConsoleResults;
import aeterna.chaos.trials.PlannedTrial;
import aeterna.chaos.trials.StackVersion;
import aeterna.chaos.trials.WantedStack;
import aeterna.chaos.verdict.trial.Repetition;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RunProgressTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final FakeTime time = new FakeTime();
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();

    private RunProgress progress(boolean terminal, boolean verbose, int trials, Duration... planned) {
        var stream = new PrintStream(out, true, StandardCharsets.UTF_8);
        var console = new Console(stream, stream, terminal, 80, 40, false);
        var results = new ConsoleResults(console.layout(), verbose, stream::println);
        return new RunProgress(new ConsoleProgress(console, time), results, time, List.of(planned), trials, verbose);
    }

    private List<String> lines() {
        return out.toString(StandardCharsets.UTF_8).lines().toList();
    }

    private static PlannedTrial planned(String label) {
        return new PlannedTrial("B.b", runner -> {}, Repetition.NONE, WantedStack.RELEASE, StackVersion.RELEASE, label);
    }

    private static History held(Trial trial) {
        return new History(
                List.of(Histories.began("B.b", trial, Expectation.held()), new Entry.Judged(1, Verdict.HELD, "kept")));
    }

    @Test
    void theEstimateFollowsThePaceOnlyForItsShareOfTheRun() {
        var progress = progress(false, true, 1, MINUTE, MINUTE, Duration.ofMinutes(8));
        // The testbed is created.
        time.pass(Duration.ofMinutes(15));
        progress.next("A.a", MINUTE);
        time.pass(Duration.ofMinutes(2));
        progress.next("B.b", MINUTE);
        time.pass(MINUTE);
        progress.next("C.c", Duration.ofMinutes(8));
        assertThat(lines())
                .containsExactly(
                        "Experiment 1 of 3: A.a (10 min left)",
                        "Experiment 2 of 3: B.b (10 min left)",
                        "Experiment 3 of 3: C.c (9 min left)");
    }

    @Test
    void thereIsNoEstimateWithoutUsualDurations() {
        var progress = progress(false, true, 5);
        progress.next("A.a", MINUTE);
        time.pass(MINUTE);
        progress.next("B.b", MINUTE);
        assertThat(lines()).containsExactly("Experiment 1: A.a", "Experiment 2: B.b");
    }

    @Test
    void aSkippedExperimentSetsNoPace() {
        var progress = progress(false, true, 1, MINUTE, Duration.ofMinutes(8));
        progress.next("A.a", MINUTE);
        progress.skip();
        time.pass(Duration.ofSeconds(2));
        progress.next("B.b", Duration.ofMinutes(8));
        assertThat(lines()).last().asString().endsWith("(8 min left)");
    }

    @Test
    void theLiveLineNamesTheExperimentTheTrialAndThePhase() {
        var progress = progress(true, false, 5, MINUTE, MINUTE);
        progress.next("B.b", MINUTE);
        progress.at(held(new Trial(2, 5, 1)).began().setting());
        progress.beginQuietly("inject fault", "");
        assertThat(lines()).containsExactly("[1/2, 10 min left] inject fault: 0.0 s elapsed | B.b, trial 2 of 5");
    }

    @Test
    void aLogGetsNoLineBeforeTheResultOfAHeldExperiment() {
        var progress = progress(false, false, 1, MINUTE);
        var history = held(Trial.ONLY);
        progress.next("B.b", MINUTE);
        progress.at(history.began().setting());
        var phase = progress.beginQuietly("start clients", "");
        time.pass(Duration.ofSeconds(40));
        phase.close();
        progress.attempted(planned(""), history);
        assertThat(lines()).isEmpty();
    }

    @Test
    void aRoundPrintsItsTrialAndLeavesTheResultToTheEnd() {
        var progress = progress(false, false, 0);
        var history = held(new Trial(2, Trial.OPEN_ENDED, 1));
        var trial = planned("round 2, reference");
        progress.next(trial);
        progress.attempted(trial, history);
        assertThat(lines()).containsExactly("  B.b, round 2, reference: HELD");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"true|✓ HELD    B.b", "false|'  B.b, round 1, release: HELD'"})
    void aFirstTrialIsPrintedOnceAsTheResultOrAsATrial(boolean decided, String line) {
        var progress = progress(false, false, 0);
        var history = held(new Trial(1, Trial.OPEN_ENDED, 1));
        var trial = planned("round 1, release");
        progress.next(trial);
        progress.attempted(trial, history);
        progress.endOfRoundTrial(decided);
        progress.endOfRoundTrial(decided);
        assertThat(lines()).containsExactly(line);
    }

    @Test
    void theTimeLeftFallsDuringAnExperimentUntilThatIsOverdue() {
        var progress = progress(true, false, 1, Duration.ofMinutes(5), Duration.ofMinutes(4));
        progress.next("B.b", Duration.ofMinutes(5));
        progress.at(held(Trial.ONLY).began().setting());

        for (var phase = 0; phase < 3; phase++) {
            time.pass(Duration.ofMinutes(3));
            progress.beginQuietly("wait", "").close();
        }

        assertThat(lines())
                .filteredOn(line -> line.contains("left"))
                .extracting(line -> line.substring(line.indexOf("[1/2"), line.indexOf(']') + 1))
                .containsExactly("[1/2, 6 min left]", "[1/2, 4 min left]", "[1/2, 4 min left]");
    }

    @Test
    void anUnknownNumberOfTrialsIsEstimatedFromThePaceAlone() {
        var progress = progress(false, true, 0, MINUTE, Duration.ofMinutes(4));
        progress.next("A.a", MINUTE);
        time.pass(Duration.ofMinutes(3));
        progress.next("B.b", Duration.ofMinutes(4));

        assertThat(lines()).containsExactly("Experiment 1 of 2: A.a", "Experiment 2 of 2: B.b (12 min left)");
    }
}
