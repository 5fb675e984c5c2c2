package aeterna.chaos.run;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.check.Promises;
import aeterna.chaos.client.KeyLookup;
import aeterna.chaos.fakes.FakeFault;
import aeterna.chaos.fakes.FakeTestbed;
import aeterna.chaos.fakes.Histories;
import aeterna.chaos.fakes.Reasons;
import aeterna.chaos.fakes.Rig;
import aeterna.chaos.fault.OneShotFault;
import aeterna.chaos.model.Ledger;
import aeterna.chaos.model.LedgerEvent;
import aeterna.chaos.model.Phase;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.model.testbed.Capability;
import aeterna.chaos.workload.Connector;
import aeterna.chaos.workload.LedgerReader;
import aeterna.chaos.workload.OpenLoop;
import aeterna.chaos.workload.Reader;
import aeterna.chaos.workload.Workload;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Several experiments on one store, through the real runner. */
class OldDataTest {
    private final TreeMap<String, Integer> rows = new TreeMap<>();
    private final Set<String> hidden = new HashSet<>();
    private final Set<String> failing = new HashSet<>();
    private Duration perKey = Duration.ZERO;
    private Optional<Duration> life = Optional.empty();
    private Optional<Duration> declared = Optional.empty();
    private Rig rig;

    @BeforeEach
    void createRig(@TempDir Path folder) {
        rig = new Rig(folder);
    }

    @AfterEach
    void release() {
        rig.ledger.release();
    }

    private Workload writer(String store) {
        Connector connector = (key, deadline) -> {
            rows.put(key, 1);
            life.ifPresent(time -> rig.time.at(rig.time.nanos() + time.toNanos(), () -> rows.remove(key)));
            return Connector.Answer.ok().now();
        };
        return new OpenLoop(
                Histories.writer(store + " write new", ofMillis(100)).expiring(declared),
                () -> connector,
                new Reader() {
                    @Override
                    public List<Found> read(String prefix) {
                        return List.of(new Found(store, true, rows.subMap(prefix, prefix + "z")));
                    }

                    @Override
                    public Optional<KeyLookup> lookup() {
                        return Optional.of(OldDataTest.this::find);
                    }
                });
    }

    private Map<String, Boolean> find(List<String> keys) throws IOException, InterruptedException {
        rig.time.pause(perKey.multipliedBy(keys.size()));
        var answers = new HashMap<String, Boolean>();
        keys.stream()
                .filter(key -> !failing.contains(key))
                .forEach(key -> answers.put(key, rows.containsKey(key) && !hidden.contains(key)));
        if (answers.isEmpty()) {
            throw new IOException("table is corrupt");
        }
        return answers;
    }

    private Experiment experiment() {
        return rig.experiment()
                .under(writer("db"))
                .promise(Promises.servedAgainWithin(ofSeconds(5)), Promises.noAcknowledgedWriteLost());
    }

    private Result run(Experiment experiment, FakeFault.Act damage) {
        return rig.runner().run(experiment.inject((OneShotFault) new FakeFault().doing(damage)));
    }

    private Result run(FakeFault.Act damage) {
        return run(experiment(), damage);
    }

    /** Runs a sound experiment, and returns its keys in their order. */
    private List<String> sound() {
        var before = new HashSet<>(rows.keySet());
        var result = run(() -> {});
        assertThat(result.verdict()).as(result.because()).isEqualTo(Verdict.HELD);
        return rows.keySet().stream().filter(key -> !before.contains(key)).toList();
    }

    private void delete(List<String> keys) {
        keys.forEach(rows::remove);
    }

    private static Reason reason(Result result) {
        return result.history().judged().reason();
    }

    @Test
    void eachLossIsChargedOnceToTheExperimentThatCausedIt() {
        var first = sound();
        var second = sound();

        assertThat(reason(run(() -> delete(first)))).isEqualTo(Reason.OLD_DATA_LOST);
        sound();
        var one = run(() -> rows.remove(second.get(77)));
        assertThat(Reasons.full(one.findings()))
                .contains("; 1 of ", second.get(77))
                .doesNotContain("may be older", "expiry");
        sound();
    }

    @Test
    void aLossOfEverythingIsChargedOnce() {
        sound();

        assertThat(reason(run(rows::clear))).isEqualTo(Reason.DATA_LOST);
        sound();
    }

    @Test
    void aLossBetweenTwoExperimentsIsNotOverlooked() {
        delete(sound());

        assertThat(reason(run(() -> {}))).isEqualTo(Reason.OLD_DATA_LOST);
    }

    @Test
    void aSlowStoreIsSampledAndTheResultSaysSo() {
        perKey = ofMillis(20);
        var first = sound();
        sound();

        var sampled = run(() -> {});
        var history = sampled.history();
        assertThat(history.began(Phase.EVIDENCE).orElseThrow()
                        - history.last(LedgerEvent.ReplicaRead.class)
                                .orElseThrow()
                                .at())
                .isLessThan(ofSeconds(5).toNanos());
        assertThat(sampled.findings()).anyMatch(finding -> Reasons.full(finding).endsWith(" were not read"));
        assertThat(Reasons.full(run(() -> delete(first)).findings())).contains("may be older");
        sound();
    }

    @Test
    void oldKeysThatOnlyReturnErrorsDoNotPass() {
        var first = sound();

        assertThat(reason(run(() -> failing.add(first.get(50))))).isEqualTo(Reason.UNREADABLE);
    }

    @Test
    void aLossWindowCoversOnlyOldKeysThatAreWithinIt() {
        var first = sound();
        var second = sound();

        assertThat(run(experiment().promise(Promises.lossWindowWithin(ofHours(1))), () -> delete(first))
                        .verdict())
                .isEqualTo(Verdict.HELD);
        assertThat(reason(run(experiment().promise(Promises.lossWindowWithin(ofSeconds(1))), () -> delete(second))))
                .isEqualTo(Reason.OLD_DATA_LOST);
        sound();
    }

    @Test
    void anExperimentThatMayDestroyDataIsNotChargedToTheNext() {
        sound();
        var destructive =
                experiment().promise(Promises.servedAgainWithin(ofSeconds(5))).waive("noDataLoss");

        assertThat(run(destructive, rows::clear).verdict()).isEqualTo(Verdict.HELD);
        sound();
    }

    @Test
    void anExperimentWithOtherClientsIsNotChargedToTheNext() {
        var first = sound();
        run(experiment().under(writer("cache")), () -> {});
        assertThat(reason(run(() -> delete(first)))).isEqualTo(Reason.OLD_DATA_LOST);

        var all = List.copyOf(rows.keySet());
        run(experiment().under(writer("queue")), () -> delete(all));
        sound();
    }

    @Test
    void keysThatVanishWhenPodsAreMovedAreLostOnce() {
        sound();
        rig.ledger.disturbed();
        rig.ledger.userCodeRan();
        rows.clear();

        assertThat(reason(run(() -> {}))).isEqualTo(Reason.OLD_DATA_LOST);
        sound();
    }

    @Test
    void aScenarioMayDeleteItsDataBetweenExperiments() {
        sound();
        rig.ledger.userCodeRan();
        rows.clear();

        var next = run(() -> {});
        assertThat(next.verdict()).isEqualTo(Verdict.HELD);
        assertThat(next.history().all(RunEvent.NotTested.class))
                .anyMatch(note -> note.what().contains("missing before the fault"));
    }

    @Test
    void aReleaseThatCannotFindTheDataIsBrokenEvenInTheFirstExperiment() {
        var broken = change(() -> hidden.addAll(rows.keySet()));

        assertThat(reason(broken)).isEqualTo(Reason.OLD_DATA_LOST);
        assertThat(broken.because()).contains("before the rollback");
        var sound = change(() -> {});
        assertThat(sound.verdict()).as(sound.because()).isEqualTo(Verdict.HELD);
        assertThat(sound.history().all(LedgerEvent.OldKeysRead.class).map(LedgerEvent.OldKeysRead::rollback))
                .contains(0, 1);
    }

    @ParameterizedTest
    @ValueSource(ints = {22, 45})
    void dataThatExpiresIsBrokenWithAHintUntilItIsDeclared(int seconds) {
        life = Optional.of(ofSeconds(seconds));
        run(() -> {});
        var undeclared = run(() -> {});
        assertThat(undeclared.verdict()).isEqualTo(Verdict.BROKEN);
        assertThat(Reasons.full(undeclared.findings())).contains("set 'expiry'");

        declared = life;
        sound();
        sound();
        var written = sound();
        assertThat(run(() -> rows.remove(seconds > 30 ? written.getLast() : rows.lastKey()))
                        .verdict())
                .isEqualTo(Verdict.BROKEN);
    }

    @Test
    void anExpiryThatHidesEveryLossIsVoid() {
        life = Optional.of(ofSeconds(8));
        declared = life;

        assertThat(reason(run(rows::clear))).isEqualTo(Reason.NO_EVIDENCE);
    }

    private Result change(FakeFault.Act release) {
        var fault = new FakeFault()
                .requires(Capability.CHANGES)
                .freezing(rig.machines, "node-1")
                .doing(release);
        rig.onStep = step -> {
            if (step.endsWith(Phase.HEAL.label())) {
                hidden.clear();
            }
        };
        return rig.runner(new FakeTestbed(rig.machines, Set.of(Capability.CHANGES, Capability.MACHINE_FREEZE)))
                .run(experiment().inject(fault.holdFor(ofSeconds(5))));
    }

    @Test
    void oldKeysThatOnlyReturnErrorsAreNotAwaitedAfterUnreadableNewOnes() {
        var first = sound();

        var result = run(() -> {
            failing.add(first.get(50));
            rows.put(
                    rows.keySet().stream()
                            .filter(key -> !first.contains(key))
                            .findFirst()
                            .orElseThrow(),
                    Ledger.UNREADABLE);
        });

        var history = result.history();
        assertThat(result.verdict()).isEqualTo(Verdict.BROKEN);
        assertThat(history.last(LedgerEvent.OldKeysRead.class).orElseThrow().unread())
                .isPositive();
        assertThat(Duration.ofNanos(history.began(Phase.EVIDENCE).orElseThrow()
                        - history.began(Phase.READ_BACK).orElseThrow()))
                .isLessThan(LedgerReader.LAG.plusSeconds(5));
    }
}
