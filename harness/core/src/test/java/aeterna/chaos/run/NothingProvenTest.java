package aeterna.chaos.run;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.check.Promises;
import aeterna.chaos.cluster.RejectedConnection;
import aeterna.chaos.cluster.Testbed;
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
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.model.SteadyCheck;
import aeterna.chaos.model.Undo;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.model.testbed.Capability;
import aeterna.chaos.model.testbed.Machine;
import aeterna.chaos.workload.Connector;
import aeterna.chaos.workload.OpenLoop;
import aeterna.chaos.workload.Reader;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Runs that prove nothing say why, and leave nothing broken. */
class NothingProvenTest extends RunnerRig {
    @Test
    void aFaultThatDoesNothing() {
        var noOp = new FakeFault()
                .seenBy(() -> new Observation(
                        rig.machines.all().stream().allMatch(Machine::available) ? Extent.NOTHING : Extent.LANDED,
                        "node-1 runs"));
        assertThat(runVoid(rig.experiment().inject(noOp)).because())
                .isEqualTo("the fault did not take effect: NOTHING: node-1 runs");
    }

    @Test
    void aFaultThatLandsOnSomeOnly() {
        rig.fault.seenBy(() -> new Observation(rig.fault.injected() ? Extent.PARTLY : Extent.NOTHING, "1 of 2 nodes"));
        assertThat(runVoid(rig.experiment().inject(rig.fault)).because())
                .isEqualTo("the fault did not take effect: PARTLY: 1 of 2 nodes");
    }

    @Test
    void aFaultThatHitsTheWrongTarget() {
        rig.fault.freezing(rig.machines, "node-1");
        var frozen = rig.fault.seenBy(
                () -> new Observation(rig.fault.injected() ? Extent.ELSEWHERE : Extent.NOTHING, "node-2 is frozen"));
        assertThat(runVoid(rig.experiment().inject(frozen.untilServed())).because())
                .isEqualTo("the fault hit the wrong target: node-2 is frozen");
    }

    @Test
    void damageThatWasThereBefore() {
        rig.fault.seenBy(() -> new Observation(Extent.LANDED, "frozen since yesterday"));
        assertThat(runVoid(rig.experiment().inject(rig.fault)).because())
                .isEqualTo("the fault's effect was present before the injection: LANDED: frozen since yesterday");
        assertThat(rig.fault.injected()).isFalse();
    }

    @Test
    void aFaultThatEndsEarly() {
        rig.fault
                .freezing(rig.machines, "node-1")
                .doing(() -> rig.time.at(
                        rig.time.nanos() + Duration.ofSeconds(4).toNanos(),
                        () -> rig.machines.thaw(List.of("node-1"))));
        assertThat(runVoid(rig.experiment().inject(rig.fault.untilServed())).because())
                .isEqualTo("the fault did not stay in place: NOTHING: node-1");
    }

    @Test
    void aWitnessThatHangsBeforeTheAct() {
        rig.fault.seenBy(() -> {
            throw FakeTime.hanging();
        });
        assertThat(runVoid(rig.experiment().inject(rig.fault)).because()).contains("the witness could not check");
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
        assertThat(runVoid(rig.experiment().inject(rig.fault.untilServed())).because())
                .isEqualTo("the fault did not take effect: NOTHING: the witness never responded");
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
        assertThat(runVoid(rig.experiment().inject(rig.fault.untilServed())).because())
                .isEqualTo("the witness could not verify that the fault stayed in place");
    }

    @Test
    void aStackThatIsNotSteadyBefore() {
        rig.steady = new SteadyCheck.Look(false, "2 of 3 ready");
        assertThat(runVoid(rig.experiment().inject(rig.fault)).because())
                .isEqualTo("not steady before the fault: everything ready: 2 of 3 ready (failing for 2 min)");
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
        assertThat(runVoid(rig.experiment().beginWhen(busy).inject(rig.fault)).because())
                .isEqualTo("not steady before the fault: operator at rest: it asked 2 s ago (failing for 2 min)");
        assertThat(rig.fault.injected()).isFalse();
    }

    @Test
    void aStackThatIsNeverReadyForTheFaultWhileClientsRun() {
        var busy = SteadyCheck.named("operator at rest", () -> new SteadyCheck.Look(false, "it asked 2 s ago"));
        var result = runVoid(rig.experiment().injectWhen(busy).inject(rig.fault));
        assertThat(result.because()).isEqualTo("not ready for the fault: operator at rest: it asked 2 s ago");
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
        assertThat(runVoid(rig.experiment().steadyWhen(hung).inject(rig.fault)).because())
                .contains("standbys streaming: the check could not run: timed out");
    }

    @Test
    void aTestbedThatCannotDoIt() {
        rig.fault.requires(Capability.MACHINE_POWER);
        assertThat(runVoid(rig.experiment().inject(rig.fault)).because())
                .isEqualTo("not applicable: this testbed (fake) lacks [MACHINE_POWER]:"
                        + " the fault needs nodes that can be powered off");
    }

    @Test
    void leftoversThatCannotBeHealed() {
        rig.journal.announce("fake", "an earlier fault", List.of(new Undo.Thaw(new TreeSet<>(Set.of("node-2")))));
        rig.machines.failing("thaw");
        assertThat(rig.runner().run(failover(1)).because())
                .startsWith(
                        "could not roll back leftover faults: the rollback is incomplete:" + " Thaw[nodes=[node-2]]");
        assertThat(rig.fault.injected()).isFalse();
    }

    @Test
    void clientsThatNeverRan() {
        rig.service.down();
        assertThat(runVoid(rig.experiment().inject(rig.fault)).because())
                .isEqualTo(
                        "the clients did not warm up: write new had 0 of 4 successful requests, last error: connection"
                                + " refused");
        assertThat(rig.fault.injected()).isFalse();
    }

    @Test
    void clientsThatCannotBeStarted() {
        var broken = rig.experiment().under((time, recorder) -> {
            throw new Problem("port 8000 is taken", "Free it.");
        });
        assertThat(runVoid(broken.inject(rig.fault)).because())
                .isEqualTo("could not start clients: port 8000 is taken. Free it.");
    }

    @Test
    void aTargetThatDoesNotExist() {
        rig.fault.aiming(() -> {
            throw new Problem("there is no PostgreSQL primary now", "Look at the cluster's leases.");
        });
        assertThat(runVoid(rig.experiment().inject(rig.fault)).because())
                .contains("there is no PostgreSQL primary now. Look at the cluster's leases.");
    }

    @Test
    void nothingIsBrokenWhenTheWayBackCannotBeWrittenDown() {
        rig.fault.freezing(rig.machines, "node-1").aiming(() -> {
            // As a full disk does: whatever is written into the journal from now on fails.
            assertThat(folder.resolve("journal.jsonl").toFile().mkdir()).isTrue();
        });
        // Healing cannot read the journal either: that is told and replaces nothing.
        assertThat(runVoid(rig.experiment().inject(rig.fault.untilServed())).because())
                .startsWith("could not inject fault: ")
                .contains("journal.jsonl");
        assertThat(rig.fault.injected()).isFalse();
        assertThat(rig.machines.acts()).isEmpty();
    }

    @Test
    void anActThatFailsHalfWayIsUndone() {
        rig.fault.freezing(rig.machines, "node-1").doing(() -> {
            throw new IllegalStateException("node-2 is gone");
        });
        var result = runVoid(rig.experiment().inject(rig.fault.untilServed()));
        assertThat(result.because()).isEqualTo("could not inject fault: node-2 is gone");
        assertThat(result.cause()).get().isInstanceOf(IllegalStateException.class);
        assertThat(rig.machines.acts()).containsExactly("freeze [node-1]", "thaw [node-1]");
        assertThat(rig.journal.open("fake")).isEmpty();
    }

    @Test
    void anErrorInTheActIsUndoneToo() {
        rig.fault.freezing(rig.machines, "node-1").doing(() -> {
            throw new StackOverflowError();
        });
        assertThat(runVoid(rig.experiment().inject(rig.fault.untilServed())).because())
                .isEqualTo("could not inject fault: StackOverflowError");
    }

    @Test
    void anActThatHangsIsUndoneNowAndOnceMoreByTheNextRun() {
        rig.fault.freezing(rig.machines, "node-1").doing(() -> {
            throw FakeTime.hanging();
        });
        assertThat(runVoid(rig.experiment().inject(rig.fault.untilServed())).because())
                .isEqualTo("the fault was still not injected after 2 min");
        assertThat(rig.journal.open("fake")).hasSize(1);
    }

    @Test
    void aClusterThatIsNotOursIsNotTouched() {
        rig.strange = "the API server that answers is not this testbed's";
        var result = run(rig.experiment()
                .inject(rig.fault.freezing(rig.machines, "node-1").untilServed()));
        assertThat(result.verdict()).isEqualTo(Verdict.VOID);
        assertThat(result.because())
                .isEqualTo("could not inject fault: the API server that answers is not this testbed's. Nothing was"
                        + " touched.");
        assertThat(rig.machines.acts()).isEmpty();
        assertThat(rig.journal.open("fake")).isEmpty();
    }

    @Test
    void damageThatCannotBeHealedStaysInTheJournal() {
        rig.fault.freezing(rig.machines, "node-1");
        rig.machines.failing("thaw");
        var result = run(rig.experiment().inject(rig.fault.untilServed()));
        assertThat(result.verdict()).isEqualTo(Verdict.VOID);
        assertThat(result.because()).startsWith("could not remove fault: the rollback is incomplete");
        assertThat(rig.journal.open("fake")).hasSize(1);
    }

    @Test
    void damageThatIsStillThereAfterHealing() {
        rig.fault.undo(THAW);
        assertThat(runVoid(rig.experiment().inject(rig.fault.untilServed())).because())
                .isEqualTo("the fault was still in effect after its rollback");
    }

    @Test
    void troubleInHealingNeverReplacesTheCause() {
        rig.fault.freezing(rig.machines, "node-1").doing(() -> {
            throw new IllegalStateException("the cause");
        });
        rig.machines.failing("thaw");
        var result = run(rig.experiment().inject(rig.fault.untilServed()));
        assertThat(result.because()).isEqualTo("could not inject fault: the cause");
        assertThat(result.history().all(Entry.Voided.class).map(Entry.Voided::because))
                .hasSize(2);
    }

    @Test
    void aHistoryThatCannotBeWritten() {
        rig.fault.doing(rig.histories::close);
        assertThat(runVoid(rig.experiment().inject(rig.fault)).because())
                .startsWith("the history could not be written");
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
        assertThat(result.verdict()).isEqualTo(Verdict.VOID);
        assertThat(result.because())
                .isEqualTo("no acknowledged write lost: the writes of client write new could not be read back");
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
        assertThat(result.verdict()).isEqualTo(Verdict.VOID);
        assertThat(result.because()).isEqualTo("all is well: the checker crashed: division by zero");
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
        assertThat(result.verdict()).isEqualTo(Verdict.VOID);
        assertThat(result.because())
                .contains("the load generator stalled, and the limit is within the measurement error");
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
        assertThat(result.verdict()).isEqualTo(Verdict.VOID);
        assertThat(result.because()).contains("quitter stopped sending requests before the observation ended");
    }

    @Test
    void aClientsOwnMistake() {
        rig.observers.add(recorder -> {
            recorder.record(new LedgerEvent.ClientNoticed(
                    rig.time.nanos(), "user", LedgerEvent.Notice.MISTAKE, "the token has expired"));
            return () -> {};
        });

        assertThat(runVoid(rig.experiment().inject(rig.fault)).because())
                .isEqualTo("the client 'user' cannot test the stack: the token has expired");
    }
}
