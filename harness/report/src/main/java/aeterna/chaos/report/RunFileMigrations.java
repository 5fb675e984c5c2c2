package aeterna.chaos.report;

import aeterna.chaos.format.migration.Migration;
import java.nio.file.Path;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** The keys that earlier versions did not write to the small files of a run, with their values. */
final class RunFileMigrations {
    private static final Migration ROUNDS = Migration.none().withDefault(1, "format");
    private static final Migration REFERENCE =
            Migration.none().withDefault(List.of(), "unpaired").withDefault(false, "samePromises");
    private static final Migration UPGRADE =
            Migration.none().withDefault(List.of(), "unproven").withDefault(false, "withoutTestbed");
    private static final Migration FIX = Migration.none().withDefault(List.of(), "further", "refusals");

    private static final Migration GATE = Migration.none().withDefault(List.of(), "regressed");

    private RunFileMigrations() {}

    static void apply(Path file, JsonNode stored) {
        if (file.endsWith("rounds.json")) {
            ROUNDS.apply(stored);
            REFERENCE.apply(stored.path("reference"));
            UPGRADE.apply(stored.path("upgrade"));
        } else if (file.endsWith("fix.json")) {
            FIX.apply(stored);
        } else if (file.endsWith("gate.json")) {
            GATE.apply(stored);
        }
    }
}
