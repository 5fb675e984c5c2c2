package aeterna.chaos.trials;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.fakes.JudgedTrials;
import aeterna.chaos.gate.GatePolicy;
import aeterna.chaos.gate.GateScope;
import aeterna.chaos.gate.ReferenceTrials;
import aeterna.chaos.gate.SlowdownTolerance;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.History;
import aeterna.chaos.model.MigrationEvent;
import aeterna.chaos.model.results.GateResult;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which trials an upgrade gets, and what the gate makes of them. C is a control, and ? an attempt without a new installation. */
class UpgradeTrialsTest implements TrialStage {
    private static final String NAME = "shop.upgrade";

    private final JudgedTrials upgrades = new JudgedTrials("run", NAME);
    private final JudgedTrials controls = new JudgedTrials("run", NAME);
    private final StringBuilder order = new StringBuilder();
    private final Deque<String> nextUpgrades = new ArrayDeque<>();
    private final Deque<String> nextControls = new ArrayDeque<>();
    private final List<Entry> migrations = new ArrayList<>();
    private String kind = "Deployment";
    private long waitedMillis;
    private long controlWaitedMillis;
    private boolean installed;

    @Override
    public void install(WantedStack stack, TrialLog soFar) {
        installed = true;
    }

    @Override
    public void run(PlannedTrial trial, TrialLog soFar, Consumer<History> stored) {
        order.append(!installed ? '?' : trial.isUpgrade() ? 'U' : 'C');
        installed = false;
        stored.accept(
                trial.isUpgrade()
                        ? attempt(
                                upgrades,
                                trial,
                                nextUpgrades,
                                (length, down) -> upgrades.upgraded(length, down, waitedMillis, kind)
                                        .with(migrations.toArray(Entry[]::new)))
                        : attempt(
                                controls,
                                trial,
                                nextControls,
                                (length, down) ->
                                        controls.disrupted(length, down, Math.min(down, controlWaitedMillis))));
    }

    /** An outcome is the seconds of disruption and of downtime, such as 9/1. The last one repeats. */
    private static History attempt(
            JudgedTrials trials, PlannedTrial trial, Deque<String> outcomes, BiConsumer<Long, Long> disrupt) {

        var outcome = outcomes.size() > 1 ? outcomes.remove() : outcomes.element();
        trials.as(trial.attempt());
        if (outcome.equals("starved")) {
            trials.starved();
        } else {
            var seconds = outcome.split("/", 2);
            disrupt.accept(Long.parseLong(seconds[0]) * 1_000, Long.parseLong(seconds[1]) * 1_000);
        }
        return trials.histories().getLast();
    }

    private GateResult run(int minutes) {
        var policy = new GatePolicy(Optional.empty(), false, SlowdownTolerance.DEFAULT);
        var trials = new UpgradeTrials(
                NAME,
                new RoundRules(policy, 1, Optional.empty(), true),
                runner -> {},
                workloads -> runner -> {},
                decided -> {});
        var log = new TrialLog(
                () -> Duration.ofMinutes(order.length()),
                Optional.of(Duration.ofMinutes(minutes)),
                version -> (version == StackVersion.RELEASE ? upgrades : controls).histories());
        new TrialLoop(this, log).run(trials);
        var result = policy.against(
                        new ReferenceTrials("main", controls.histories(), Optional.of(NAME), Set.of(), false))
                .compare(upgrades.histories(), GateScope.ALL);
        assertThat(trials.failed(log)).isEqualTo(result.exitCode() == 1);
        return result;
    }

    @ParameterizedTest
    @CsvSource({"UNKNOWN, 0/0, 3", "SMALL, 0/0, 0", "SEEDED, 2/2, 0", "SEEDED, 12/12, 1", "UNKNOWN, 12/12, 1"})
    void aLockedTableNeedsASeedUnlessItIsSmall(MigrationEvent.TableData data, String outcome, int exitCode) {
        migrations.add(new MigrationEvent.TableLocked(9, 1, 2, "orders", "ShareLock", "CREATE INDEX", false, "", data));
        nextUpgrades.add(outcome);
        nextControls.add("0/0");

        var result = run(99);

        assertThat(result.exitCode()).isEqualTo(exitCode);
        assertThat(result.unproven().toString().contains("orders")).isEqualTo(data == MigrationEvent.TableData.UNKNOWN);
    }

    @ParameterizedTest
    @CsvSource({"true, 3", "false, 0"})
    void anUndeclaredLossOfSeededRowsDoesNotPass(boolean undeclared, int exitCode) {
        migrations.add(new MigrationEvent.RowsLost(9, "orders", 18_561, undeclared));
        nextUpgrades.add("0/0");

        var result = run(99);

        assertThat(result.exitCode()).isEqualTo(exitCode);
        assertThat(result.unproven().toString().contains("removed or changed in orders."))
                .isEqualTo(undeclared);
    }

    @ParameterizedTest
    @CsvSource({"true, 3", "false, 0"})
    void anUndeclaredChangeOfSeededValuesDoesNotPass(boolean undeclared, int exitCode) {
        migrations.add(new MigrationEvent.SampleChanged(9, "orders", "total", 7, undeclared));
        nextUpgrades.add("0/0");

        var result = run(99);

        assertThat(result.exitCode()).isEqualTo(exitCode);
        assertThat(result.unproven().toString().contains("orders.total")).isEqualTo(undeclared);
    }

    @Test
    void aSeedThatWasNotComparedDoesNotPass() {
        migrations.add(new MigrationEvent.SeedNotCompared(9, "orders"));
        nextUpgrades.add("0/0");

        var result = run(99);

        assertThat(result.exitCode()).isEqualTo(3);
        assertThat(result.unproven().toString()).contains("old data in orders could not be compared");
    }

    @Test
    void aDowntimeThatTheHostMayHaveCausedIsMeasuredAgain() {
        nextUpgrades.addAll(List.of("12/12", "0/0"));
        nextControls.add("0/0");
        waitedMillis = 8_000;

        assertThat(run(99).exitCode()).isZero();
        assertThat(order).hasToString("UCU");
    }

    @ParameterizedTest
    @CsvSource({"20/20 0/0, UCUCUC, 1", "20/20 12/12, UCUC, 0"})
    void aControlThatTheHostMayHaveStalledMustBeConfirmed(String ofControls, String trials, int exitCode) {
        nextUpgrades.add("12/12");
        nextControls.addAll(List.of(ofControls.split(" ")));
        waitedMillis = 12_000;
        controlWaitedMillis = 15_000;

        assertThat(run(99).exitCode()).isEqualTo(exitCode);
        assertThat(order).hasToString(trials);
    }

    /** The promise is 30 s, so the margin is 3 s. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        0/0           |          | Deployment | U      | 0 |
        2/2           |          | Deployment | U      | 0 |
        12/12         | 11/11    | Deployment | UC     | 0 |
        12/12         | 0/0      | Deployment | UC     | 1 | the upgrade had a downtime of 12 s, a restart of the reference 0 s
        12/12 7/7     | 6/6      | Deployment | UCU    | 0 |
        12/12         | 6/6      | Deployment | UCUCUC | 1 | The margin is 3 s
        20/1          | 0/0 19/1 | Deployment | UCUC   | 0 |
        20/1          | 0/0      | Deployment | UCUCUC | 1 | the upgrade disrupted requests for 20 s
        12/12         |          | ''         | U      | 1 | it replaced no pod
        12/12         |          | Cluster    | U      | 0 | Cluster web cannot be restarted
        40/40         |          | Deployment | U      | 1 | BROKEN
        starved       |          | Deployment | UUUUU  | 3 | VOID
        12/12         | starved  | Deployment | UCCCCC | 3 | a restart of the reference was not measured
        """)
    void anUpgradeFailsOnlyIfItIsWorseThanARestart(
            String ofUpgrades, String ofControls, String replaced, String trials, int exitCode, String said) {
        nextUpgrades.addAll(List.of(ofUpgrades.split(" ")));
        nextControls.addAll(ofControls == null ? List.of() : List.of(ofControls.split(" ")));
        kind = replaced;

        var result = run(99);

        assertThat(order).hasToString(trials);
        assertThat(result.exitCode()).isEqualTo(exitCode);
        assertThat(List.of(result.worse(), result.unproven(), result.notCompared())
                        .toString())
                .contains(said == null ? "[[], [], []]" : said);
    }

    @Test
    void aDoubtThatTheBudgetCutsShortIsUnprovenUntilTheRunIsResumed() {
        nextUpgrades.add("12/12");
        nextControls.add("11/11");

        assertThat(run(1).exitCode()).isEqualTo(3);
        assertThat(run(1).exitCode()).isZero();
        assertThat(order).hasToString("UC");
    }

    @Test
    void noSelectionLeavesTheUpgradeOut() {
        var other =
                new JudgedTrials("run", "shop.crash").recovered(1_000, 1_000).histories();

        assertThat(new GatePolicy(Optional.empty(), false, SlowdownTolerance.DEFAULT)
                        .against(new ReferenceTrials("main", other, Optional.of(NAME), Set.of(), false))
                        .compare(other, GateScope.only(List.of("shop.crash")))
                        .unproven())
                .containsExactly("1 of 2 required experiments were not run: " + NAME);
    }
}
