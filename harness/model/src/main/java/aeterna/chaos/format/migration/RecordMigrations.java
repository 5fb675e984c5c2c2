package aeterna.chaos.format.migration;

import static java.util.Map.entry;

import aeterna.chaos.model.Client;
import aeterna.chaos.model.ClientOrigin;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Expectation;
import aeterna.chaos.model.ExperimentConditions;
import aeterna.chaos.model.Explanation;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.Floor;
import aeterna.chaos.model.Injected;
import aeterna.chaos.model.JudgeSettings;
import aeterna.chaos.model.LedgerEvent;
import aeterna.chaos.model.Observation;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.PromiseIds;
import aeterna.chaos.model.PromiseLabels;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.model.Setting;
import aeterna.chaos.model.Stage;
import aeterna.chaos.model.TestedRelease;
import aeterna.chaos.model.Trial;
import aeterna.chaos.model.Undo;
import aeterna.chaos.model.results.GateResult;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The keys that earlier versions did not write to histories, journals and {@code gate.json}, with their values. */
final class RecordMigrations {
    private static final Set<Reason> SAFETY_REASONS = Set.of(
            Reason.DATA_LOST,
            Reason.OLD_DATA_LOST,
            Reason.REVERTED,
            Reason.REPLICA_INCOMPLETE,
            Reason.WRONG_RECORD,
            Reason.DUPLICATED,
            Reason.REORDERED,
            Reason.RESURRECTED,
            Reason.UNSAFE_ACK,
            Reason.SPLIT_BRAIN,
            Reason.WRONG_RESTORE,
            Reason.STALE_READ,
            Reason.READ_WENT_BACK,
            Reason.UNWRITTEN_VALUE,
            Reason.INVARIANT_VIOLATED,
            Reason.NOT_ISOLATED,
            Reason.WRONG_TOTAL,
            Reason.NOT_LINEARIZABLE);

    static final Map<Class<?>, Migration> BY_TYPE = Map.ofEntries(
            entry(Entry.Began.class, adding(1, "format").withDefault(JudgeSettings.DEFAULT, "judging")),
            entry(Entry.FloorComputed.class, adding(List.of(), "outOfReach").withDefault(false, "avoidable")),
            entry(Entry.Judged.class, adding(Reason.NONE, "reason")),
            entry(Entry.RouteSeen.class, adding(false, "ofClient")),
            entry(Entry.Voided.class, adding(Reason.NONE, "reason")),
            entry(Entry.Waiting.class, adding("", "confirms")),
            entry(Client.class, client()),
            entry(
                    Expectation.class,
                    adding(List.of(), "mayBreak", "voidReasons").withDefault(Map.of(), "ceilings", "endings")),
            entry(ExperimentConditions.class, conditions()),
            entry(Explanation.class, adding(List.of(), "limits", "observations")),
            entry(Explanation.Fix.class, adding(List.of(), "edits")),
            entry(Finding.class, finding()),
            entry(Floor.Part.class, adding(Stage.DETECT, "stage").withDefault("", "setting")),
            entry(GateResult.class, adding(List.of(), "notTested", "figures")),
            entry(Injected.class, adding(List.of(), "sparedMounts", "sparedData")),
            entry(JudgeSettings.class, adding(Duration.ofSeconds(5), "lag")),
            entry(
                    LedgerEvent.OldKeysRead.class,
                    adding(0, "rollback").withDerived("total", stored -> stored.get("sampled"))),
            entry(Observation.class, Migration.none().withDerived("ofTargets", stored -> stored.get("seen"))),
            entry(Op.class, adding(Op.ReadResult.UNCHECKED, "readResult")),
            entry(RunEvent.CheckEvaluated.class, adding(Duration.ZERO, "age")),
            entry(Setting.class, setting()),
            entry(Undo.RollBackRelease.class, adding(false, "waits")));

    private RecordMigrations() {}

    private static Migration adding(Object value, String... keys) {
        return Migration.none().withDefault(value, keys);
    }

    private static Migration setting() {
        return adding("", "topology", "ownersEnd", "buildCommand")
                .withDefault(List.of(), "sources", "options")
                .withDefault(Trial.ONLY, "trial")
                .withDefault(ExperimentConditions.UNKNOWN, "conditions")
                .then(RecordMigrations::renameOptions);
    }

    /** A report repeats the options of its run in the commands that it suggests. */
    private static void renameOptions(ObjectNode setting) {
        var renamed = setting.arrayNode();
        for (var option : setting.get("options")) {
            renamed.add(option.asString()
                    .replaceFirst("^--images=", "--image-source=")
                    .replaceFirst("^--flavour=", "--flavor="));
        }
        setting.set("options", renamed);
    }

    private static Migration conditions() {
        return adding("", "probeImage", "experimentsFile")
                .withDefault(false, "stopConditions")
                .withDefault(List.of(), "deployed", "leftOut", "adaptations", "assumed")
                .withDefault(Map.of(), "images")
                .withDefault(1, "faultRevision")
                .withDefault(TestedRelease.UNKNOWN, "release")
                .withDefault(ExperimentConditions.FULL_RATE, "ratePercent", "fittedPercent");
    }

    private static Migration client() {
        return adding("", "vantage", "process", "caveat", "operation")
                .withDefault(false, "reportsDisconnects", "sendsWrites")
                .withDerived("latencyLimit", stored -> stored.get("deadline"))
                .withDerived("origin", stored -> ClientOrigin.ofClient(text(stored, "name")))
                .withDerived("label", stored -> ClientOrigin.labelOfClient(text(stored, "name")));
    }

    private static Migration finding() {
        return adding(Reason.NONE, "reason")
                .withDefault(List.of(), "proof", "remarks")
                .withDefault(false, "excused")
                .withDerived("id", stored -> PromiseIds.ofText(text(stored, "promise")))
                .withDerived("label", stored -> PromiseLabels.of(text(stored, "promise")))
                // The reason of every outage stated the limit.
                .withDerived("standalone", stored -> !stored.path("outages").isEmpty())
                .withDerived("safety", RecordMigrations::isAboutSafety);
    }

    /** Custom checks have no reason code of their own, and formats 1 and 2 have none at all. */
    private static boolean isAboutSafety(JsonNode finding) {
        return PromiseIds.isAboutSafety(text(finding, "id"))
                || SAFETY_REASONS.stream().map(Reason::name).anyMatch(text(finding, "reason")::equals);
    }

    /** A missing key fails like any other damage of the line. */
    private static String text(JsonNode stored, String key) {
        return stored.required(key).asString();
    }
}
