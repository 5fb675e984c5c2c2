package aeterna.chaos.run;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.check.Promises;
import aeterna.chaos.cluster.RejectedConnection;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.fakes.Approved;
import aeterna.chaos.fakes.FakeFault;
import aeterna.chaos.fakes.FakeTestbed;
import aeterna.chaos.fakes.FakeTime;
import aeterna.chaos.fakes.Histories;
import aeterna.chaos.fakes.Rig;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.LedgerEvent;
import aeterna.chaos.model.Observation;
import aeterna.chaos.model.Observation.Extent;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Promise;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.model.SteadyCheck;
import aeterna.chaos.model.Undo;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.model.testbed.Capability;
import aeterna.chaos.model.testbed.Machine;
import aeterna.chaos.verdict.trial.Repetition;
import aeterna.chaos.workload.Connector;
import aeterna.chaos.workload.OpenLoop;
import aeterna.chaos.workload.Reader;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;

/** Runs that prove nothing say why, and leave nothing broken. */
class NothingProvenTest extends RunnerRig {
    private static final Approved MESSAGES = new Approved(Path.of("harness/core/src/test/approved/nothing-proven.txt"));

    private String testName;

    @BeforeEach
    void rememberName(TestInfo test) {
        testName = test.getTestMethod().orElseThrow().getName();
    }

    private void assertVoid(Result result, Reason reason) {
        assertThat(result.verdict()).as(result.because()).isEqualTo(Verdict.VOID);
        assertThat(result.history().judged().reason()).as(result.because()).isEqualTo(reason);
        // The operating system words the error that follows a file name.
        var message = result.because().replace(folder.toString(), "FOLDER").replaceAll("(?<=\\.jsonl) \\(.*?\\)", "");
        MESSAGES.assertLine(testName, message);
    }

    @Test
    void everyApprovedMessageHasItsTest() {
        assertThat(NothingProvenTest.class.getDeclaredMethods())
                .extracting(Method::getName)
                .containsAll(MESSAGES.lines().keySet());
    }

    @Test
    void aFaultThatDoesNothing() {
        var noOp = new FakeFault()
                .seenBy(() -> new Observation(
                        rig.machines.all().stream().allMatch(Machine::available) ? Extent.NOTHING : Extent.LANDED,
                        "node-1 runs"));
        assertVoid(runVoid(rig.experiment().inject(noOp)), Reason.FAULT_MISSED);
    }

    @Test
    void aFaultThatLandsOnSomeOnly() {
        rig.fault.seenBy(() -> new Observation(rig.fault.injected() ? Extent.PARTLY : Extent.NOTHING, "1 of 2 nodes"));
        assertVoid(runVoid(rig.experiment().inject(rig.fault)), Reason.FAULT_MISSED);
    }

    @Test
    void aFaultThatHitsTheWrongTarget() {
        rig.fault.freezing(rig.machines, "node-1");
        var frozen = rig.fault.seenBy(
                () -> new Observation(rig.fault.injected() ? Extent.ELSEWHERE : Extent.NOTHING, "node-2 is frozen"));
        assertVoid(runVoid(rig.experiment().inject(frozen.untilServed())), Reason.FAULT_MISSED);
    }

    @Test
    void damageThatWasThereBefore() {
        rig.fault.seenBy(() -> new Observation(Extent.LANDED, "frozen since yesterday"));
        assertVoid(runVoid(rig.experiment().inject(rig.fault)), Reason.FAULT_MISSED);
        assertThat(rig.fault.injected()).isFalse();
    }

    @Test
    void aFaultThatEndsEarly() {
        rig.fault
                .freezing(rig.machines, "node-1")
                .doing(() -> rig.time.at(
                        rig.time.nanos() + Duration.ofSeconds(4).toNanos(),
                        () -> rig.machines.thaw(List.of("node-1"))));
        assertVoid(runVoid(rig.experiment().inject(rig.fault.untilServed())), Reason.FAULT_MISSED);
    }

    @Test
    void aWitnessThatHangsBeforeTheAct() {
        rig.fault.seenBy(() -> {
            throw FakeTime.hanging();
        });
        assertVoid(runVoid(rig.experiment().inject(rig.fault)), Reason.FAULT_MISSED);
        assertThat(rig.fault.injected()).isFalse();
    }

    @Test
    void aWitnessThatHangsDuringTheFault() {
        rig.fault.freezing(rig.machines, "node-1");
        rig.fault.seenBy(() -> {
            if (rig.fault.injected()) {
                throw FakeTime.hanging();
            }
            return new Observation(Extent.NOTHING, "");
        });
        assertVoid(runVoid(rig.experiment().inject(rig.fault.untilServed())), Reason.FAULT_MISSED);
    }

    @Test
    void aWitnessThatIsGoneWhileTheFaultIsHeld() {
        rig.fault.freezing(rig.machines, "node-1");
        var looks = new int[1];
        rig.fault.seenBy(() -> {
            looks[0]++;
            return switch (looks[0]) {
                case 1 -> new Observation(Extent.NOTHING, "");
                case 2 -> new Observation(Extent.LANDED, "");
                default -> throw FakeTime.hanging();
            };
        });
        assertVoid(runVoid(rig.experiment().inject(rig.fault.untilServed())), Reason.FAULT_MISSED);
    }

    @Test
    void aStackThatIsNotSteadyBefore() {
        rig.steady = new SteadyCheck.Look(false, "2 of 3 ready");
        assertVoid(runVoid(rig.experiment().inject(rig.fault)), Reason.UNSTEADY);
        assertThat(rig.fault.injected()).isFalse();
    }

    @Test
    void anUnsteadyStackStillNamesItsRejectedDestinations() {
        rig.steady = new SteadyCheck.Look(false, "the migration failed");
        var usual = new FakeTestbed(rig.machines, Set.of(Capability.MACHINE_FREEZE));
        var rejected = List.of(new RejectedConnection("pod shop/migrate", "db.test", "198.18.0.1", 5432));
        var closed = (Testbed) Proxy.newProxyInstance(
                Testbed.class.getClassLoader(),
                new Class<?>[] {Testbed.class},
                (proxy, method, arguments) ->
                        method.getName().equals("rejectedEgress") ? rejected : method.invoke(usual, arguments));

        var history = rig.runner(closed).run(rig.experiment().inject(rig.fault)).history();

        assertThat(history.all(RunEvent.NotTested.class).map(RunEvent.NotTested::what))
                .singleElement()
                .asString()
                .contains("db.test:5432");
    }

    @Test
    void aStackThatIsNotAsItShallBegin() {
        var busy = SteadyCheck.named("operator at rest", () -> new SteadyCheck.Look(false, "it asked 2 s ago"));
        assertVoid(runVoid(rig.experiment().beginWhen(busy).inject(rig.fault)), Reason.UNSTEADY);
        assertThat(rig.fault.injected()).isFalse();
    }

    @Test
    void aStackThatIsNeverReadyForTheFaultWhileClientsRun() {
        var busy = SteadyCheck.named("operator at rest", () -> new SteadyCheck.Look(false, "it asked 2 s ago"));
        var result = runVoid(rig.experiment().injectWhen(busy).inject(rig.fault));
        assertVoid(result, Reason.UNSTEADY);
        assertThat(result.history().externalClients()).isNotEmpty();
        assertThat(rig.fault.injected()).isFalse();
    }

    @Test
    void aSteadyCheckThatHangs() {
        var hung = new SteadyCheck() {
            @Override
            public Look look() {
                throw FakeTime.hanging();
            }

            @Override
            public String toString() {
                return "standbys streaming";
            }
        };
        assertVoid(runVoid(rig.experiment().steadyWhen(hung).inject(rig.fault)), Reason.UNSTEADY);
    }

    @Test
    void aTestbedThatCannotDoIt() {
        rig.fault.requires(Capability.MACHINE_POWER);
        assertVoid(runVoid(rig.experiment().inject(rig.fault)), Reason.NOT_APPLICABLE);
    }

    @Test
    void leftoversThatCannotBeHealed() {
        rig.journal.announce("fake", "an earlier fault", List.of(new Undo.Thaw(new TreeSet<>(Set.of("node-2")))));
        rig.machines.failing("thaw");
        assertVoid(rig.runner().run(failover(1)), Reason.HARNESS_ERROR);
        assertThat(rig.fault.injected()).isFalse();
    }

    @Test
    void clientsThatNeverRan() {
        rig.service.down();
        assertVoid(runVoid(rig.experiment().inject(rig.fault)), Reason.UNSTEADY);
        assertThat(rig.fault.injected()).isFalse();
    }

    @Test
    void clientsThatCannotBeStarted() {
        var broken = rig.experiment().under((time, recorder) -> {
            throw new Problem("port 8000 is taken", "Free it.");
        });
        assertVoid(runVoid(broken.inject(rig.fault)), Reason.UNSTEADY);
    }

    @Test
    void aTargetThatDoesNotExist() {
        rig.fault.aiming(() -> {
            throw new Problem("there is no PostgreSQL primary now", "Look at the cluster's leases.");
        });
        assertVoid(runVoid(rig.experiment().inject(rig.fault)), Reason.NOT_APPLICABLE);
    }

    @Test
    void nothingIsBrokenWhenTheWayBackCannotBeWrittenDown() {
        rig.fault.freezing(rig.machines, "node-1").aiming(() -> {
            // As a full disk does: whatever is written into the journal from now on fails.
            assertThat(folder.resolve("journal.jsonl").toFile().mkdir()).isTrue();
        });
        // Healing cannot read the journal either: that is told and replaces nothing.
        assertVoid(runVoid(rig.experiment().inject(rig.fault.untilServed())), Reason.HARNESS_ERROR);
        assertThat(rig.fault.injected()).isFalse();
        assertThat(rig.machines.acts()).isEmpty();
    }

    @Test
    void anActThatFailsHalfWayIsUndone() {
        rig.fault.freezing(rig.machines, "node-1").doing(() -> {
            throw new IllegalStateException("node-2 is gone");
        });
        var result = runVoid(rig.experiment().inject(rig.fault.untilServed()));
        assertVoid(result, Reason.HARNESS_ERROR);
        assertThat(result.cause()).get().isInstanceOf(IllegalStateException.class);
        assertThat(rig.machines.acts()).containsExactly("freeze [node-1]", "thaw [node-1]");
        assertThat(rig.journal.open("fake")).isEmpty();
    }

    @Test
    void anErrorInTheActIsUndoneToo() {
        rig.fault.freezing(rig.machines, "node-1").doing(() -> {
            throw new StackOverflowError();
        });
        assertVoid(runVoid(rig.experiment().inject(rig.fault.untilServed())), Reason.HARNESS_ERROR);
    }

    @Test
    void anActThatHangsIsUndoneNowAndOnceMoreByTheNextRun() {
        rig.fault.freezing(rig.machines, "node-1").doing(() -> {
            throw FakeTime.hanging();
        });
        assertVoid(runVoid(rig.experiment().inject(rig.fault.untilServed())), Reason.FAULT_MISSED);
        assertThat(rig.journal.open("fake")).hasSize(1);
    }

    @Test
    void aClusterThatIsNotOursIsNotTouched() {
        rig.strange = "the API server that answers is not this testbed's";
        var result = run(rig.experiment()
                .inject(rig.fault.freezing(rig.machines, "node-1").untilServed()));
        assertVoid(result, Reason.REFUSED);
        assertThat(rig.machines.acts()).isEmpty();
        assertThat(rig.journal.open("fake")).isEmpty();
    }

    @Test
    void damageThatCannotBeHealedStaysInTheJournal() {
        rig.fault.freezing(rig.machines, "node-1");
        rig.machines.failing("thaw");
        var result = run(rig.experiment().inject(rig.fault.untilServed()));
        assertVoid(result, Reason.HARNESS_ERROR);
        assertThat(rig.journal.open("fake")).hasSize(1);
    }

    @Test
    void damageThatIsStillThereAfterHealing() {
        rig.fault.undo(THAW);
        assertVoid(runVoid(rig.experiment().inject(rig.fault.untilServed())), Reason.FAULT_MISSED);
    }

    @Test
    void troubleInHealingNeverReplacesTheCause() {
        rig.fault.freezing(rig.machines, "node-1").doing(() -> {
            throw new IllegalStateException("the cause");
        });
        rig.machines.failing("thaw");
        var result = run(rig.experiment().inject(rig.fault.untilServed()));
        assertVoid(result, Reason.HARNESS_ERROR);
        assertThat(result.history().all(Entry.Voided.class).map(Entry.Voided::because))
                .hasSize(2);
    }

    @Test
    void aHistoryThatCannotBeWritten() {
        rig.fault.doing(rig.histories::close);
        assertVoid(runVoid(rig.experiment().inject(rig.fault)), Reason.HARNESS_ERROR);
    }

    @Test
    void aLedgerThatCannotBeReadBack() {
        var unread = new OpenLoop(
                Histories.writer("write new", Rig.SPACING),
                () -> (key, deadline) -> Connector.Answer.ok("postgres-1", 1).now(),
                prefix -> {
                    throw FakeTime.hanging();
                });
        var result = run(rig.experiment().under(unread).inject(rig.fault));
        assertVoid(result, Reason.UNREADABLE);
    }

    @Test
    void aCheckerThatCrashes() {
        var crashing = new Promise() {
            @Override
            public String id() {
                return "allIsWell";
            }

            @Override
            public Optional<Duration> limit() {
                return Optional.empty();
            }

            @Override
            public Finding judge(History history) {
                throw new IllegalStateException("division by zero");
            }

            @Override
            public String toString() {
                return "all is well";
            }
        };
        var result = run(failover(2).promise(crashing, Promises.noAcknowledgedWriteLost()));
        assertVoid(result, Reason.HARNESS_ERROR);
        assertThat(result.findings().get(1).verdict()).isEqualTo(Verdict.HELD);
    }

    @Test
    void aProberThatStallsAcrossTheLimit() {
        rig.fault.doing(() -> {
            rig.service.fail(Duration.ofSeconds(20));
            rig.time.at(
                    rig.time.nanos() + Duration.ofSeconds(15).toNanos(), () -> rig.time.stall(Duration.ofSeconds(20)));
        });
        var result = run(rig.experiment().inject(rig.fault));
        assertVoid(result, Reason.PROBER_STALLED);
    }

    @Test
    void aClientThatStopsWorking() {
        var quitting = new OpenLoop(
                Histories.writer("quitter", Rig.SPACING),
                () -> (key, deadline) -> CompletableFuture.completedFuture(Connector.Answer.ok()),
                Reader.none());
        var result = run(rig.experiment()
                .under((time, recorder) -> {
                    var running = quitting.start(time, recorder);
                    time.at(Duration.ofSeconds(16).toNanos(), running::stop);
                    return running;
                })
                .inject(rig.fault)
                .linger(Duration.ofSeconds(10))
                .timeout(Duration.ofSeconds(10)));
        assertVoid(result, Reason.NO_EVIDENCE);
    }

    @Test
    void aClientsOwnMistake() {
        rig.observers.add(recorder -> {
            recorder.record(new LedgerEvent.ClientNoticed(
                    rig.time.nanos(), "user", LedgerEvent.Notice.MISTAKE, "the token has expired"));
            return () -> {};
        });

        var result = runVoid(rig.experiment().inject(rig.fault));

        assertVoid(result, Reason.CLIENT_FAILED);
        assertThat(Repetition.of(1, true).repeats(List.of(result.history()))).isFalse();
    }
}
