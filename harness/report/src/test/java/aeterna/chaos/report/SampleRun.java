package aeterna.chaos.report;

import static aeterna.chaos.check.Promises.neverTwoPrimaries;
import static aeterna.chaos.check.Promises.noAcknowledgedWriteLost;
import static aeterna.chaos.check.Promises.redundantAgainWithin;
import static aeterna.chaos.check.Promises.servedAgainWithin;

import aeterna.chaos.fakes.Printed;
import aeterna.chaos.history.HistoryFile;
import aeterna.chaos.model.BlastRadius;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Expectation;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Hold;
import aeterna.chaos.model.Setting;
import aeterna.chaos.model.Undo;
import aeterna.chaos.report.output.ReportFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/**
 * A run as it could have been: one scenario HELD, one BROKEN with an outage of known length and lost writes, one VOID. The
 * verdicts come from the real checkers. {@code main} writes it into a folder, to be looked at.
 */
public final class SampleRun {
    static final String RUN = "2026-11-24T16-20-00";
    static final String HOSTILE =
            "</script><script>alert(1)</script><img src=x onerror=\"alert('2')\"> & \u001b[31m \u2028";
    /** The act of the broken scenario makes everything dark for that long. */
    public static final Duration DARK = Duration.ofMillis(47_300);
    /** How many acknowledged writes of the broken scenario are gone. */
    static final int LOST = 14;

    private SampleRun() {}

    public static void main(String[] arguments) throws IOException {
        var reports = new Reports(Path.of(arguments[0]));
        var folder = write(reports);
        ReportFiles.write(Report.read(folder));
        reports.markLatest(folder);
        System.out.print(Printed.of(Report.read(folder).histories()));
    }

    /** Writes the run's histories and some evidence. */
    public static RunDirectory write(Reports reports) throws IOException {
        return write(reports, List.of(held(), broken(), voided()));
    }

    public static RunDirectory write(Reports reports, List<History> histories) throws IOException {
        var folder = reports.begin(RUN);
        Files.createDirectories(folder.path());
        Files.deleteIfExists(folder.history());
        try (var file = HistoryFile.open(folder.history())) {
            for (var history : histories) {
                var recording = file.begin(history.began());
                history.entries().stream().skip(1).forEach(recording::record);
            }
        }
        for (var history : List.of(held(), broken())) {
            var evidence = Files.createDirectories(
                    folder.evidence(history.began().setting()).resolve("logs of pods"));
            Files.writeString(evidence.resolve("aeterna-postgres-1.log"), "promoted\n");
            Files.writeString(evidence.resolveSibling("events.json"), "[]\n");
        }
        return folder;
    }

    /** The same history as another trial, or another scenario's. */
    public static History as(Setting setting, History history) {
        var began = history.began();
        var entries = new ArrayList<Entry>(history.entries());
        entries.set(
                0,
                new Entry.Began(
                        began.at(),
                        began.wallTime(),
                        setting,
                        began.experiment(),
                        began.fault(),
                        began.hold(),
                        began.promises()));
        return new History(entries);
    }

    /** A failover of about three seconds. */
    public static History held() {
        var run = new SampleHistory(
                servedAgainWithin(Duration.ofSeconds(30)),
                redundantAgainWithin(Duration.ofMinutes(3)),
                noAcknowledgedWriteLost(),
                neverTwoPrimaries());
        run.begin(
                "PostgresPrimaryLossScenario.aStandbyTakesOverAndKeepsEveryAcknowledgedWrite",
                "writes resume after the primary dies",
                "kill pod aeterna/aeterna-postgres-1 (SIGKILL, no grace)",
                Hold.oneShot(),
                Expectation.held());
        run.before();
        var act = run.act(
                12_000,
                BlastRadius.of(List.of("aeterna/aeterna-postgres-1"), List.of("node-1"), List.of("zone-a")),
                List.of(),
                Duration.ZERO,
                Duration.ofMillis(3_200));
        run.clients(
                100,
                List.of("api write new", "api write reused", "pooler write new", "pooler write reused"),
                9_000,
                22_000,
                act,
                Duration.ofMillis(3_200),
                0);
        run.after(act, 3_300, 14_000, 22_000);
        return run.judge();
    }

    /** Everything dark for {@link #DARK} while a zone is cut off, and {@link #LOST} writes gone. */
    public static History broken() {
        return broken(50);
    }

    /** The same failure with that time between the requests of a client. */
    public static History broken(long spacingMillis) {
        var run = new SampleHistory(
                servedAgainWithin(Duration.ofSeconds(30)),
                redundantAgainWithin(Duration.ofMinutes(3)),
                noAcknowledgedWriteLost(),
                neverTwoPrimaries());
        run.begin(
                "ZoneLossScenario.twoZonesCarryOn",
                "the stack is served from two zones while the third is gone",
                "cut off zone zone-a from the network",
                Hold.untilServed(Duration.ofSeconds(20)),
                Expectation.held());
        run.before();
        var act = run.act(
                14_000,
                BlastRadius.of(
                        List.of("aeterna/aeterna-postgres-1", "aeterna/api-7d9-x2"),
                        List.of("node-1", "node-2"),
                        List.of("zone-a")),
                List.of(new Undo.Reconnect(new TreeSet<>(List.of("node-1", "node-2")))),
                Duration.ofSeconds(75),
                DARK);
        run.clients(
                spacingMillis,
                List.of(
                        "api write new",
                        "api write reused",
                        "pooler write new",
                        "pooler write reused",
                        "api read new",
                        "api read reused"),
                9_000,
                280_000,
                act,
                DARK,
                LOST);
        run.healed(act + Duration.ofSeconds(75).toNanos());
        run.after(act, 49_000, 110_000, 280_000);
        return run.judge();
    }

    /** The act did nothing, and its words are an attack on the page. */
    public static History voided() {
        var run = new SampleHistory(servedAgainWithin(Duration.ofSeconds(30)));
        run.begin(
                "AeternaPodLossScenario.trafficGoesOn" + HOSTILE,
                "traffic goes on: " + HOSTILE,
                "delete " + HOSTILE,
                Hold.oneShot(),
                Expectation.held());
        run.before();
        var act = run.act(
                10_000,
                BlastRadius.of(List.of("aeterna/api-1" + HOSTILE), List.of(), List.of()),
                List.of(),
                Duration.ZERO,
                Duration.ZERO);
        run.clients(100, List.of("api write new"), 8_000, 20_000, act, Duration.ZERO, 0);
        run.add(new Entry.Observed(act + 10_000_000, "event" + HOSTILE, HOSTILE, HOSTILE));
        return run.neverLanded(act, HOSTILE);
    }
}
