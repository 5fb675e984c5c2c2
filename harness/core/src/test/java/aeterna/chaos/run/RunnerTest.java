package aeterna.chaos.run;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.check.Promises;
import aeterna.chaos.fakes.FakeService;
import aeterna.chaos.fakes.FakeTime;
import aeterna.chaos.fakes.Reasons;
import aeterna.chaos.fakes.Rig;
import aeterna.chaos.history.HistoryFile;
import aeterna.chaos.model.Client;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Evidence;
import aeterna.chaos.model.Observation;
import aeterna.chaos.model.Observation.Extent;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Phase;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.SteadyCheck;
import aeterna.chaos.model.Undo;
import aeterna.chaos.model.Verdict;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RunnerTest extends RunnerRig {
    @Nested
    class PromisesKept {
        @Test
        void inZoneClientsAreRecordedButNotJudged() {
            var inside = new Client(
                    "zone-b read", Op.Kind.READ, Op.Connection.NEW, Rig.SPACING, Duration.ofSeconds(2), 1, "zone-b");
            var failed =
                    new Op(inside.name(), inside.kind(), inside.connection(), 1, 2, 3, Op.Outcome.FAIL, "", "", "", 0);
            rig.observers.add(recorder -> {
                recorder.record(new Entry.ClientBegan(rig.time.nanos(), inside));
                recorder.record(failed);
                return () -> {};
            });

            var result = run(failover(12));

            assertThat(result.verdict()).as(result.because()).isEqualTo(Verdict.HELD);
            assertThat(result.history().clients()).contains(inside).hasSize(3);
            assertThat(result.history().externalClients())
                    .doesNotContain(inside)
                    .hasSize(2);
            assertThat(result.history().ops(inside)).containsExactly(failed);
        }

        @Test
        void aFailoverWithinTheLimitIsHeldAndRunsAllPhasesInOrder() {
            var result = run(failover(12));

            assertThat(result.verdict()).as(result.because()).isEqualTo(Verdict.HELD);
            assertThat(phases(result.history())).containsExactly(Phase.values());
            assertThat(rig.progress)
                    .hasSize(12)
                    .startsWith("roll back leftover faults (time limit for all phases: 605 s)", "check steady state");
            var served = result.findings().get(0);
            assertThat(served.measured().orElseThrow().minusSeconds(12).abs()).isLessThanOrEqualTo(served.error());
            assertThat(served.error()).isLessThan(Rig.SPACING.plusMillis(10));
            assertThat(served.outages()).hasSize(2);
            var computed = result.history().first(Entry.FloorComputed.class).orElseThrow();
            assertThat(computed.floor().total()).isEqualTo(Duration.ofSeconds(6));
            assertThat(result.cause()).isEmpty();
        }

        @Test
        void theStoredHistoryEqualsTheJudgedHistory() {
            var result = run(failover(3));
            assertThat(HistoryFile.read(folder.resolve("history.jsonl"))).containsExactly(result.history());
        }

        @Test
        void aRunTakesLittleMoreThanItsBaselineAndObservation() {
            run(failover(12));
            var baseline = Duration.ofSeconds(10);
            var promised = Duration.ofSeconds(30);
            assertThat(Duration.ofNanos(rig.time.nanos()))
                    .isBetween(baseline.plus(promised), baseline.plus(promised).plusSeconds(2));
        }

        @Test
        void redundancyIsPolledFromTheInjectionSoItsErrorIsOneInterval() {
            rig.fault.doing(() -> {
                rig.steady = new SteadyCheck.Look(false, "2 of 3");
                rig.time.at(
                        rig.time.nanos() + Duration.ofSeconds(4).toNanos(),
                        () -> rig.steady = new SteadyCheck.Look(true, "3 of 3"));
            });
            // The health checks pass long before the clients recover.
            var redundant = run(failover(12)).findings().get(1);
            assertThat(redundant.verdict()).isEqualTo(Verdict.HELD);
            assertThat(redundant.measured().orElseThrow().minusSeconds(4).abs()).isLessThanOrEqualTo(redundant.error());
            assertThat(redundant.error()).isLessThan(Duration.ofMillis(510));
        }

        @Test
        void aFaultStaysUntilTheClientsRecover() {
            rig.fault.freezing(rig.machines, "node-1").doing(() -> rig.service.fail(Duration.ofSeconds(25)));
            var result = run(rig.experiment().inject(rig.fault.untilServed()));

            assertThat(result.verdict()).as(result.because()).isEqualTo(Verdict.HELD);
            var healed = result.history().healedAt().orElseThrow();
            var injected = result.history().injectedAt().orElseThrow();
            // The outage and the quiet period.
            assertThat(Duration.ofNanos(healed - injected)).isBetween(Duration.ofSeconds(39), Duration.ofSeconds(41));
            assertThat(rig.machines.acts()).containsExactly("freeze [node-1]", "thaw [node-1]");
            assertThat(rig.journal.open("fake")).isEmpty();
        }

        @Test
        void aFaultWithoutAnOutageStaysForItsMinimumDuration() {
            rig.fault.freezing(rig.machines, "node-1");
            var result = run(rig.experiment().inject(rig.fault.untilServed(Duration.ofSeconds(20))));

            assertThat(result.verdict()).isEqualTo(Verdict.HELD);
            assertThat(result.findings().get(0).because()).isEqualTo("no client saw an outage");
            var history = result.history();
            assertThat(history.healedAt().orElseThrow() - history.injectedAt().orElseThrow())
                    .isGreaterThanOrEqualTo(Duration.ofSeconds(20).toNanos());
        }

        @Test
        void aFixedDurationEndsEvenIfClientsHaveNotRecovered() {
            rig.fault.freezing(rig.machines, "node-1").doing(() -> rig.service.fail(Duration.ofSeconds(20)));
            var result = run(rig.experiment().inject(rig.fault.holdFor(Duration.ofSeconds(8))));

            var history = result.history();
            assertThat(Duration.ofNanos(history.healedAt().orElseThrow()
                            - history.injectedAt().orElseThrow()))
                    .isBetween(Duration.ofSeconds(8), Duration.ofMillis(8_500));
            assertThat(result.verdict()).as(result.because()).isEqualTo(Verdict.VOID);
            assertThat(history.judged().reason()).isEqualTo(Reason.ENDED_BY_HEALING);
        }

        @Test
        void healAfterRemovesAFaultIfClientsDoNotRecover() {
            rig.fault.freezing(rig.machines, "node-1").doing(() -> rig.service.fail(Duration.ofSeconds(100)));
            var result = run(rig.experiment()
                    .inject(rig.fault.untilServed(Duration.ofSeconds(45)))
                    .healAfter(Duration.ofSeconds(60)));

            var history = result.history();
            assertThat(Duration.ofNanos(history.healedAt().orElseThrow()
                            - history.injectedAt().orElseThrow()))
                    .isBetween(Duration.ofSeconds(60), Duration.ofMillis(60_500));
            assertThat(result.because()).contains("for 100 s (limit 30 s)");
        }

        @Test
        void healAfterDoesNotShortenThePromisedTime() {
            rig.fault.freezing(rig.machines, "node-1").doing(() -> rig.service.fail(Duration.ofMinutes(4)));
            var result = run(rig.experiment()
                    .inject(rig.fault.untilServed())
                    .promise(Promises.redundantAgainWithin(Duration.ofMinutes(4)), Promises.noAcknowledgedWriteLost())
                    .timeout(Duration.ofMinutes(5))
                    .healAfter(Duration.ofSeconds(60)));

            assertThat(result.history().first(Entry.Served.class)).isPresent();
            assertThat(result.verdict()).as(result.because()).isEqualTo(Verdict.HELD);
        }

        @Test
        void healthChecksRunRarelyDuringAFaultAndEverySecondAfterIt() {
            rig.fault.freezing(rig.machines, "node-1");
            var history = run(rig.experiment().inject(rig.fault.holdFor(Duration.ofSeconds(45))))
                    .history();
            var healed = history.healedAt().orElseThrow();
            var checks = history.all(Entry.Looked.class)
                    .map(Entry.Looked::at)
                    .filter(at -> at >= history.injectedAt().orElseThrow())
                    .toList();

            assertThat(checks).filteredOn(at -> at < healed).hasSize(5);
            assertThat(checks).filteredOn(at -> at >= healed).hasSizeGreaterThanOrEqualTo(5);
        }

        @Test
        void theRollbackIsJournaledBeforeTheInjection() {
            rig.fault
                    .undo(THAW)
                    .doing(() -> assertThat(rig.journal.open("fake"))
                            .singleElement()
                            .satisfies(announced -> assertThat(announced.undo()).containsExactly(THAW)));
            rig.fault.seenBy(() -> new Observation(
                    rig.fault.injected() && !rig.machines.acts().contains("thaw [node-1]")
                            ? Extent.LANDED
                            : Extent.NOTHING,
                    "node-1"));
            assertThat(run(rig.experiment().inject(rig.fault.untilServed())).verdict())
                    .isEqualTo(Verdict.HELD);
        }

        @Test
        void leftoverFaultsAreRolledBackFirst() {
            rig.machines.freeze(List.of("node-2"));
            rig.journal.announce("fake", "an earlier fault", List.of(new Undo.Thaw(new TreeSet<>(Set.of("node-2")))));
            assertThat(run(failover(1)).verdict()).isEqualTo(Verdict.HELD);
            assertThat(rig.machines.acts()).containsExactly("freeze [node-2]", "thaw [node-2]");
        }

        @Test
        void theSameSeedMakesTheSameChoices() {
            rig.runner(7).run(failover(1));
            var first = rig.fault.random().nextLong();
            rig = new Rig(folder.resolve("again"));
            rig.runner(7).run(failover(1));
            assertThat(rig.fault.random().nextLong()).isEqualTo(first);
            rig = new Rig(folder.resolve("other"));
            rig.runner(8).run(failover(1));
            assertThat(rig.fault.random().nextLong()).isNotEqualTo(first);
        }

        @Test
        void evidenceErrorsAreRecordedAndKeepTheVerdict() throws Exception {
            rig.evidence.add(Evidence.named("pod logs", folder -> {
                throw new IllegalStateException("no such pod");
            }));
            rig.evidence.add(Evidence.named("events", folder -> {
                throw FakeTime.hanging();
            }));
            rig.evidence.add(
                    Evidence.named("nodes", folder -> Files.writeString(folder.resolve("nodes.txt"), "node-1")));
            rig.observers.add(recorder -> {
                throw new IllegalStateException("no watch");
            });

            var result = run(failover(2));

            assertThat(result.verdict()).isEqualTo(Verdict.HELD);
            assertThat(result.history()
                            .all(Entry.Trouble.class)
                            .map(trouble -> trouble.where() + ": " + trouble.what()))
                    .containsExactly("observer: no watch", "pod logs: no such pod", "events: no response within 30 s");
            assertThat(folder.resolve("evidence/nodes.txt")).hasContent("node-1");
        }
    }

    @Nested
    class PromisesBroken {
        @Test
        void aLateRecoveryIsMeasuredBeyondTheLimit() {
            var result = run(failover(47));
            assertThat(result.verdict()).isEqualTo(Verdict.BROKEN);
            assertThat(result.because()).endsWith("for 47 s (limit 30 s)");
            assertThat(Reasons.full(result.findings())).contains("write new then recovered (±0.0");
        }

        @Test
        void aPermanentOutageIsBrokenAndTheRunEnds() {
            rig.fault.doing(rig.service::down);
            var result = run(rig.experiment().inject(rig.fault));
            assertThat(result.verdict()).isEqualTo(Verdict.BROKEN);
            assertThat(Reasons.full(result.findings())).contains("had not recovered when the clients stopped");
        }

        @ParameterizedTest
        @ValueSource(booleans = {false, true})
        void clientsAndHealthChecksShareOneTimeoutAfterTheRollback(boolean healEarly) {
            rig.fault.doing(() -> {
                rig.service.down();
                rig.steady = new SteadyCheck.Look(false, "2 of 3");
            });
            var timeout = Duration.ofMinutes(1);
            var given = rig.experiment().inject(rig.fault);
            var seen = run(healEarly ? given.healAfter(timeout) : given.timeout(timeout))
                    .history();
            var waited = seen.began(Phase.LINGER).orElseThrow()
                    - seen.began(Phase.REDUNDANT).orElseThrow();
            assertThat(Duration.ofNanos(waited)).isBetween(timeout, timeout.plusSeconds(2));
        }

        @ParameterizedTest
        @ValueSource(ints = {50, 5000})
        void onlyAnUnrecoveredStackIsRepairedAndOnlyAfterItsClientsStop(int seconds) {
            rig.repair = () -> List.of("sessions were ended");
            rig.fault.doing(() -> rig.service.fail(Duration.ofSeconds(seconds)));
            var result = run(rig.experiment().inject(rig.fault));
            var ended =
                    result.history().all(Op.class).mapToLong(Op::ended).max().orElseThrow();

            assertThat(result.verdict()).isEqualTo(Verdict.BROKEN);
            assertThat(result.history().all(Entry.Trouble.class))
                    .filteredOn(trouble -> trouble.what().equals("sessions were ended"))
                    .hasSize(seconds == 50 ? 0 : 1)
                    .allMatch(trouble -> trouble.at() >= ended);
        }

        @Test
        void clientsThatHangForEverDoNotHangTheRun() {
            rig.service.whenDown(FakeService.Dark.HANGING);
            rig.fault.doing(rig.service::down);
            var result = run(rig.experiment().inject(rig.fault));
            assertThat(result.verdict()).isEqualTo(Verdict.BROKEN);
            assertThat(result.history().all(Op.class).map(op -> op.outcome()))
                    .contains(Op.Outcome.SHED, Op.Outcome.UNKNOWN);
        }

        @Test
        void aStackThatStaysDamagedIsNotRedundant() {
            rig.fault.doing(() -> rig.steady = new SteadyCheck.Look(false, "2 of 3"));
            var result = run(rig.experiment().inject(rig.fault));
            assertThat(result.verdict()).isEqualTo(Verdict.BROKEN);
            assertThat(Reasons.full(result.findings())).contains("2 of 3 (health check 'everything ready' failed)");
        }

        @Test
        void lostWritesAreListed() {
            rig.fault.doing(() -> rig.service.rows().keySet().removeIf(key -> key.endsWith("-00000005")));
            var result = run(rig.experiment().inject(rig.fault));
            assertThat(result.verdict()).isEqualTo(Verdict.BROKEN);
            assertThat(Reasons.full(result.findings()))
                    .contains("2 of ", "acknowledged writes are lost", "keys: chaos-");
        }
    }
}
