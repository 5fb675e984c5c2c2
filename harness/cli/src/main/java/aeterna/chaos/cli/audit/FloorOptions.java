package aeterna.chaos.cli.audit;

import aeterna.chaos.audit.output.AuditTable;
import aeterna.chaos.floor.Configuration;
import aeterna.chaos.floor.FloorTable;
import aeterna.chaos.floor.Suggestion;
import aeterna.chaos.manifest.ManifestModel;
import aeterna.chaos.model.FailureMode;
import aeterna.chaos.model.Problem;
import aeterna.chaos.time.DurationText;
import aeterna.chaos.topology.NodeTimersFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The audit's options for minimum recovery times; a picocli mixin. */
final class FloorOptions {
    private static final String STOCK = "stock";

    @Option(
            names = "--floors",
            description = "Print the minimum recovery time (floor) of each workload for each kind of fault, and the"
                    + " timer that dominates it.")
    private boolean table;

    @Option(
            names = "--suggest",
            paramLabel = "TIME",
            description = "Print the smallest changes of settings that allow recovery within TIME, such as 30s.")
    private String promise;

    @Option(
            names = "--timers",
            paramLabel = "NAME",
            description = "The node failure timers for --floors and --suggest: a block of kind-config/node-timers.yaml"
                    + " (default: the profile's, or else " + STOCK + ", the Kubernetes defaults).")
    private String timers;

    /** Whether the command line asks for floors instead of findings. */
    boolean areAsked() {
        return table || promise != null;
    }

    /**
     * The requested tables.
     *
     * @param usual the node timers if the command line names none; empty for the Kubernetes defaults
     */
    List<AuditTable> tables(Path home, ManifestModel manifests, String usual) {
        var limit = Optional.ofNullable(promise).map(DurationText::parse);
        var name = timers != null ? timers : usual.isEmpty() ? STOCK : usual;
        var configuration = new Configuration(
                manifests, new NodeTimersFile(home.resolve("kind-config/node-timers.yaml")).read(name));
        if (configuration.formulas().isEmpty()) {
            throw new Problem(
                    "no workload in the input has a known minimum recovery time",
                    "Include the Services: floors are computed for the workloads that a Service selects.");
        }
        var footer = List.of("node timers: " + name);
        var tables = new ArrayList<AuditTable>();
        if (table) {
            var lines = new ArrayList<>(FloorTable.of(configuration));
            lines.addAll(limit.isPresent() ? List.of() : footer);
            tables.add(new AuditTable("floors", "Minimum recovery times", lines, floors(configuration, name)));
        }
        limit.ifPresent(within -> {
            var suggestions = Suggestion.of(configuration, within);
            var lines = new ArrayList<>(FloorTable.suggestions(suggestions));
            lines.addAll(FloorTable.unknown(configuration));
            if (lines.isEmpty()) {
                lines.add("no known timer prevents recovery within " + promise);
            }
            lines.addAll(footer);
            var rows = Stream.concat(
                            suggestions.stream().map(suggestion -> row(suggestion, name)),
                            floors(configuration, name).stream()
                                    .filter(row -> FloorTable.UNKNOWN.equals(row.get("floor"))))
                    .toList();
            tables.add(new AuditTable("suggestions", "Changes for recovery within " + promise, lines, rows));
        });
        return tables;
    }

    private static List<Map<String, Object>> floors(Configuration configuration, String timers) {
        var rows = new ArrayList<Map<String, Object>>();
        for (var formula : configuration.formulas()) {
            for (var fault : FailureMode.values()) {
                var cells = FloorTable.cells(formula, fault);
                var row = row(formula.object(), fault, timers);
                row.put("floor", cells.get(0));
                row.put("worstCase", cells.get(1));
                if (!cells.get(2).equals("-")) {
                    row.put("dominantTimer", cells.get(2));
                }
                rows.add(row);
            }
        }
        return rows;
    }

    private static Map<String, Object> row(Suggestion suggestion, String timers) {
        var row = row(suggestion.object(), suggestion.failureMode(), timers);
        row.put("floor", suggestion.now().said());
        row.put("changes", suggestion.changes());
        row.put("newFloor", suggestion.then().said());
        return row;
    }

    private static Map<String, Object> row(String object, FailureMode fault, String timers) {
        var row = new LinkedHashMap<String, Object>();
        row.put("object", object);
        row.put("fault", fault.words());
        row.put("nodeTimers", timers);
        return row;
    }
}
