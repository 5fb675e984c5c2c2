package aeterna.chaos.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.fakes.Histories;
import aeterna.chaos.model.Activity;
import aeterna.chaos.model.AutoscalerReading;
import aeterna.chaos.model.BlastRadius;
import aeterna.chaos.model.ClientOrigin;
import aeterna.chaos.model.Diagnostic;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Expectation;
import aeterna.chaos.model.Explanation;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.Floor;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Injected;
import aeterna.chaos.model.KeyOp;
import aeterna.chaos.model.LedgerEvent;
import aeterna.chaos.model.MicroOp;
import aeterna.chaos.model.MigrationEvent;
import aeterna.chaos.model.Observation;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.OperationResult;
import aeterna.chaos.model.Outage;
import aeterna.chaos.model.Phase;
import aeterna.chaos.model.PodState;
import aeterna.chaos.model.Probed;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.ReleaseEvent;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.model.ServiceLevels;
import aeterna.chaos.model.SqlIsolation;
import aeterna.chaos.model.StepEvent;
import aeterna.chaos.model.Transaction;
import aeterna.chaos.model.Transaction.TransactionRole;
import aeterna.chaos.model.Transaction.TransactionWorkload;
import aeterna.chaos.model.Undo;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.model.Wait;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HistoryFileTest {
    @TempDir
    Path folder;

    /** One of every kind of entry. */
    private static History everything() {
        var seconds = Duration.ofSeconds(30);
        var latency = new ServiceLevels.Latency(20, seconds, seconds);
        return new Histories()
                .client(Histories.writer("write", Duration.ofMillis(100)))
                .ok(0, 2)
                .fail(2, 3)
                .acknowledged(4, 400, 410, "postgres-1", 1)
                .looked(1_000, false)
                .readBack("primary", true, Map.of("write-0", 1))
                .pod(5, "aeterna/postgres-1", "uid", 2, "StatefulSet/postgres", true, false)
                .add(new Entry.FloorComputed(1, new Floor(List.of(new Floor.Part("lease", seconds)))))
                .add(new Entry.Injecting(
                        2,
                        new Injected(
                                BlastRadius.of(List.of("a/b"), List.of("n"), List.of("z")),
                                List.of(new Undo.Thaw(new TreeSet<>(Set.of("n")))))))
                .add(new Entry.InjectionDone(3))
                .add(new Entry.Sighted(3, 4, new Observation(Observation.Extent.LANDED, "uid changed – \"ü\"\n")))
                .add(new Entry.Served(5))
                .add(new Entry.Healed(6))
                .add(new Entry.Redundant(7))
                .add(new Entry.Observed(8, "event", "aeterna/postgres-1", "Killing"))
                .add(new Entry.AlertsWatched(8))
                .add(new Entry.AlertFired(8, "NodeGone", "{node=node-1}"))
                .add(new Entry.AlertResolved(8, "NodeGone", "{node=node-1}"))
                .role(8, "postgres", "postgres-2", "primary", "")
                .add(new Entry.PolicyProbed(8, new Probed("postgres-1", 2, List.of("api-1"))))
                .add(new Entry.RestorePoint(8, "postgres", Instant.parse("2026-01-01T00:00:04Z")))
                .add(new Entry.Previewed(8, BlastRadius.none()))
                .add(new Entry.Waiting(8, "postgres", Wait.Relevance.CAUSE, "91 sessions wait for SyncRep", ""))
                .add(new Entry.RouteSeen(8, "postgres-rw", List.of("postgres-2")))
                .add(new Entry.LockSeen(8, "postgres-rw", "postgres-2", seconds))
                .add(new Diagnostic.PodStateSeen(
                        8,
                        "a/b",
                        "uid",
                        "5d",
                        new PodState(
                                PodState.PodStep.EXITED,
                                "main",
                                "",
                                Optional.of(new PodState.Exit("main", 137, "OOMKilled")))))
                .add(new Diagnostic.EventSeen(8, "Unhealthy", "Pod/b", "Liveness probe failed", 3))
                .add(new Diagnostic.HalfOpenConnections(8, "a/b", "a/c", "10.42.1.2:5432", 10, 0))
                .add(new Diagnostic.PortsUsed(8, "web read new", Map.of(7L, 40_000)))
                .add(new Diagnostic.PortsRouted(8, Map.of("uid", List.of(40_000))))
                .add(new Diagnostic.PodsUnused(8, List.of("a/b")))
                .add(new Diagnostic.PortsSeen(8, "uid", List.of(8080), List.of("other")))
                .add(new Diagnostic.ContainerSeen(8, "uid", "web", "sh", true, List.of("/data/lock"), List.of("/data")))
                .add(new Diagnostic.InNamespace(8, "c", new Entry.RouteSeen(8, "db", List.of("db-0"))))
                .add(new Diagnostic.CpuThrottled(8, Map.of("uid", seconds)))
                .add(new RunEvent.ReplicasSeen(8, "web", 2))
                .add(new RunEvent.AutoscalerSeen(8, "db", Optional.empty()))
                .add(new RunEvent.AutoscalerSeen(
                        8,
                        "web",
                        Optional.of(new AutoscalerReading(
                                "web",
                                3,
                                3,
                                seconds,
                                Optional.of(new AutoscalerReading.Restraint(
                                        AutoscalerReading.RestraintKind.MAXIMUM, "too many")),
                                Optional.of(new AutoscalerReading.CpuUse(70, 0.1, 3, 3, 2, 130, 150, seconds))))))
                .add(new RunEvent.SurgeLimited(8, "web", 300, 900, true))
                .add(new RunEvent.WaitingForVolumes(8, Set.of("uid")))
                .add(new Diagnostic.NewLogLines(8, "a/b", List.of(new Diagnostic.LogLine(7, 8, 2, "refused"))))
                .add(new Explanation(
                        List.of(new Explanation.Milestone(seconds, "b was Ready")),
                        Optional.of(new Explanation.Cause("recreate", "Why.", Optional.of("app.yaml:9"))),
                        Optional.of(new Explanation.Fix(
                                "replicas: 2",
                                List.of(new Explanation.ObjectPatch("apps/v1", "Deployment", "a", "b", "[]")))),
                        List.of("refused")))
                .add(new Entry.Stolen(8, 9, Duration.ofNanos(1)))
                .add(new Entry.Saturated(8, 9))
                .add(new Entry.Trouble(9, "logs", "gone"))
                .add(new Entry.Voided(10, "nothing"))
                .add(new Entry.PhaseBegan(11, Phase.JUDGE))
                .add(new Finding(
                        "served again within 30 s",
                        Verdict.HELD,
                        Optional.of(seconds),
                        Optional.of(Duration.ofMillis(47_300)),
                        Duration.ofMillis(20),
                        "because",
                        List.of(new Outage("write", 1, 2, seconds, seconds, false, true)),
                        "recoveryTime",
                        Reason.NONE))
                .add(new Entry.ClientEnded(11, "write"))
                .add(new RunEvent.ActedAgain(11))
                .add(new Transaction(
                        "db",
                        TransactionWorkload.LIST_APPEND,
                        SqlIsolation.SERIALIZABLE,
                        "k",
                        1,
                        TransactionRole.CONCURRENT,
                        List.of(MicroOp.append(1, 2), MicroOp.read(1, List.of(MicroOp.GARBLED, 2L))),
                        10,
                        11,
                        Op.Outcome.OK))
                .add(new KeyOp(
                        "db",
                        KeyOp.KeyWorkload.REGISTER,
                        2,
                        "k",
                        KeyOp.KeyFunction.CAS,
                        3,
                        4,
                        10,
                        11,
                        KeyOp.KeyOutcome.MISMATCH,
                        "db-0"))
                .add(new RunEvent.CpuWaited(
                        10, 11, Map.of("uid-1", seconds), Map.of("node-1", seconds), Optional.empty()))
                .add(new RunEvent.FaultStuck(11, "no new pod is Ready"))
                .add(new RunEvent.RecoveryOverdue(11))
                .add(new RunEvent.WorkloadsHit(11, Set.of("shop/edge"), Set.of("shop/web"), false))
                .add(new RunEvent.ConnectionsSeen(
                        11,
                        true,
                        Set.of("shop/web"),
                        Map.of("shop/web", Set.of("shop/db")),
                        List.of(Set.of("shop/db", "shop/standby"))))
                .add(new RunEvent.NotTested(11, "no client was seen to reach edge"))
                .add(new RunEvent.Prepared(1, Activity.DEPLOY, Duration.ofSeconds(90)))
                .add(new RunEvent.WatchLost(11, RunEvent.WatchLost.PODS, "connection reset"))
                .add(new RunEvent.WatchResumed(11, RunEvent.WatchLost.PODS))
                .add(new StepEvent.StepBegan(
                        11, 1, "freeze a pod", Histories.injecting(11).planned(), true))
                .add(new StepEvent.StepSighted(
                        10,
                        11,
                        1,
                        new Observation(Observation.Extent.ELSEWHERE, "two pods", Observation.Extent.LANDED)))
                .add(new StepEvent.StepRemoving(11, 1))
                .add(new StepEvent.StepRemoved(11, 1))
                .add(new StepEvent.StepSkipped(11, 2, "step 2 had no target"))
                .add(new StepEvent.StepWaited(10, 11, 2, "served", true))
                .add(new StepEvent.StepMissed(11, 2, "step 2 had no target", Reason.NO_EVIDENCE))
                .add(new LedgerEvent.ConsumerBegan(10, "jobs", Duration.ofSeconds(8), true))
                .add(new LedgerEvent.ConsumerFailed(10, "jobs", "reset"))
                .add(new LedgerEvent.Delivered(10, "jobs", "c-1", 2, 7, true, false))
                .add(new LedgerEvent.QueueDrained(10, "jobs"))
                .add(new LedgerEvent.OperationInterrupted(
                        10,
                        new OperationResult("GET /a", "", OperationResult.CallOutcome.FAILED, "HTTP 503"),
                        Duration.ofSeconds(12),
                        Duration.ofSeconds(10)))
                .add(new LedgerEvent.OperationsCalled(
                        10,
                        ClientOrigin.of("api"),
                        OperationResult.CallPass.AT_END,
                        List.of(new OperationResult(
                                "GET /a", "with its optional fields", OperationResult.CallOutcome.FAILED, "HTTP 500")),
                        List.of("GET /b")))
                .add(new LedgerEvent.WritesFound(10, 3))
                .add(new ReleaseEvent.Recalled(10))
                .add(new RunEvent.CpuShortage(10, 2, 0.3, 3, RunEvent.ShortageResponse.LOWER))
                .add(new RunEvent.OutageSaturated(10, seconds, seconds))
                .add(new RunEvent.LeaderHit(10, "postgres", "postgres-1", Optional.of(seconds)))
                .add(new LedgerEvent.ClientNoticed(10, "user", LedgerEvent.Notice.SESSION_ENDED, "logged in again"))
                .add(new LedgerEvent.AnsweredLate(10, "c", "c-1", Op.Outcome.OK, "db-1", 1))
                .add(new LedgerEvent.OldKeysRead(
                        10,
                        "c",
                        false,
                        5,
                        1,
                        List.of("c-0 is missing"),
                        9,
                        1,
                        Optional.of(new LedgerEvent.OldLoss(2, true, "a"))))
                .add(new LedgerEvent.ReplicaRead(10, "c", "db-1", LedgerEvent.ReplicaState.SETTLED, List.of("c-1")))
                .add(new RunEvent.CheckEvaluated(10, 11, "books", Verdict.HELD, "the query returned 0", Duration.ZERO))
                .add(new RunEvent.ServiceMeasured(
                        12, new ServiceLevels(0, 1, 11, seconds, true, seconds, 40, 2, latency, latency, latency)))
                .add(new ReleaseEvent.UpgradeBegan(10))
                .add(new ReleaseEvent.RollbackBegan(11))
                .add(new MigrationEvent.DataSeeded(1, seconds, Map.of("orders", 1_000L)))
                .add(new MigrationEvent.RowsLost(11, "orders", 10, true))
                .add(new MigrationEvent.SampleChanged(11, "orders", "total", 10, true))
                .add(new MigrationEvent.SeedNotCompared(11, "orders"))
                .add(new MigrationEvent.TableLocked(
                        12,
                        10,
                        11,
                        "orders",
                        "ShareLock",
                        "CREATE INDEX",
                        false,
                        "shop/migrate",
                        MigrationEvent.TableData.SEEDED))
                .add(new ReleaseEvent.UpgradeMeasured(
                        12,
                        new ReleaseEvent.StepDisruption(seconds, seconds, 4, seconds),
                        Optional.of(new ReleaseEvent.StepDisruption(seconds, Duration.ZERO, 1, Duration.ZERO)),
                        latency,
                        List.of(new ReleaseEvent.ReplacedWorkload("shop", "Deployment", "web"))))
                .add(new ReleaseEvent.DisruptionMeasured(
                        12, new ReleaseEvent.StepDisruption(seconds, seconds, 4, seconds)))
                .add(new ReleaseEvent.ClientsMeasured(
                        12,
                        Map.of("c", new ReleaseEvent.BaselineLatency(seconds, seconds)),
                        Optional.of(new ReleaseEvent.ErrorRate(0.002, 0.01))))
                .add(new ReleaseEvent.BuildsExpected(
                        10, Map.of("shop:dev", "old"), Map.of("shop:dev", "new"), List.of("shop:dev")))
                .add(new ReleaseEvent.ContainerRan(
                        10, 1, Long.MAX_VALUE, "shop/web-1", "Job/migrate", "app", "shop:dev", "new"))
                .add(new ReleaseEvent.ResourcesUsed(
                        10, Map.of("web", new ReleaseEvent.WorkloadUsage("5f", 20, 1 << 24))))
                .add(new Entry.Judged(12, Verdict.HELD, "every promise was kept"))
                .history();
    }

    private Path write(History... histories) {
        var file = folder.resolve("history.jsonl");
        try (var historyFile = HistoryFile.open(file)) {
            for (var history : histories) {
                var recording = historyFile.begin(history.began());
                history.entries().stream().skip(1).forEach(recording::record);
                recording.save();
                recording.close();
                assertThat(recording.failure()).isEmpty();
            }
        }
        return file;
    }

    @Test
    void everyKindOfEntryRoundTrips() {
        var history = everything();
        var kinds = new TreeSet<String>();
        collect(Entry.class, kinds);
        assertThat(history.entries().stream().map(entry -> entry.getClass().getSimpleName()))
                .containsAll(kinds);
        assertThat(HistoryFile.read(write(history))).containsExactly(history);
    }

    private static void collect(Class<?> type, Set<String> into) {
        for (var permitted : type.getPermittedSubclasses()) {
            if (permitted.isSealed()) {
                collect(permitted, into);
            } else {
                into.add(permitted.getSimpleName());
            }
        }
    }

    @Test
    void aRunHoldsManyScenarios() {
        var other = new History(List.of(Histories.began("Other.one", Expectation.held()), new Entry.Served(1)));
        assertThat(HistoryFile.read(write(everything(), other))).containsExactly(everything(), other);
    }

    @Test
    void tornAtEveryByteItKeepsWhatWasCompletelyWritten() throws IOException {
        var history = everything();
        var file = write(history);
        var whole = Files.readAllBytes(file);
        var complete = history.entries().size();
        try (var torn = new RandomAccessFile(file.toFile(), "rw")) {
            for (var length = whole.length; length >= 0; length--) {
                torn.setLength(length);
                if (length < whole.length && whole[length] == '\n') {
                    complete--;
                }
                var expected = complete == 0
                        ? List.<History>of()
                        : List.of(new History(history.entries().subList(0, complete)));
                assertThat(HistoryFile.read(file)).as("torn at byte %d", length).isEqualTo(expected);
            }
        }
    }

    @Test
    void aTornHistoryIsContinuedBehindItsLastWholeLine() throws IOException {
        var file = write(everything());
        var whole = Files.readAllBytes(file);
        Files.write(file, Arrays.copyOf(whole, whole.length - 5));
        var next = new History(List.of(Histories.began("Other.one", Expectation.held())));
        write(next);
        var expected = new ArrayList<>(everything().entries());
        expected.removeLast();
        assertThat(HistoryFile.read(file)).containsExactly(new History(expected), next);
        assertThat(HistoryFile.read(file).get(0).judged().verdict()).isEqualTo(Verdict.VOID);
    }

    @Test
    void aCorruptLineIsNamed() throws IOException {
        var file = write(everything());
        var lines = new ArrayList<>(Files.readAllLines(file));
        lines.set(3, lines.get(3).substring(7));
        Files.write(file, lines);
        assertThatThrownBy(() -> HistoryFile.read(file))
                .isInstanceOf(Problem.class)
                .hasMessageStartingWith(file + ":4: invalid record");
    }

    @Test
    void aFileWithoutItsHeadIsRefused() throws IOException {
        var file = write(everything());
        var lines = Files.readAllLines(file);
        Files.write(file, lines.subList(1, lines.size()));
        assertThatThrownBy(() -> HistoryFile.read(file)).hasMessageContaining("does not start with the first entry");
        assertThatThrownBy(() -> HistoryFile.read(folder.resolve("none"))).hasMessageStartingWith("cannot read ");
    }

    @Test
    void aHistoryOfALaterFormatIsRefusedAndLeavesTheOthersReadable() throws IOException {
        var file = write(everything(), everything());
        var text = Files.readString(file);
        var later = Entry.FORMAT + 1;
        Files.writeString(file, text.replaceFirst("\"format\":" + Entry.FORMAT, "\"format\":" + later));
        assertThatThrownBy(() -> HistoryFile.read(file))
                .isInstanceOf(Problem.class)
                .hasMessageContaining("has a history of format " + later);
        assertThat(HistoryFile.salvage(file).histories()).containsExactly(everything());
        assertThat(HistoryFile.salvage(file).damage()).hasSize(1);
    }

    @Test
    void nothingIsRecordedAfterTheEnd() {
        var file = folder.resolve("history.jsonl");
        try (var histories = HistoryFile.open(file)) {
            var recording = histories.begin(Histories.began());
            recording.close();
            recording.record(new Entry.Served(1));
            assertThat(recording.history().entries()).hasSize(1);
        }
        assertThat(HistoryFile.read(file).get(0).entries()).hasSize(1);
    }

    @Test
    void whatCannotBeWrittenIsKeptInMindAndInMemory() {
        var histories = HistoryFile.open(folder.resolve("history.jsonl"));
        var recording = histories.begin(Histories.began());
        histories.close();
        recording.record(new Entry.Served(1));
        assertThat(recording.failure()).isPresent();
        assertThat(recording.history().entries()).hasSize(2);
    }
}
