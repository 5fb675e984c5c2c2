package aeterna.chaos.report.output;

import aeterna.chaos.model.History;
import aeterna.chaos.model.KeyOp;
import aeterna.chaos.model.KeyOp.KeyFunction;
import aeterna.chaos.model.KeyOp.KeyOutcome;
import aeterna.chaos.model.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import tools.jackson.databind.json.JsonMapper;

/** Writes the operations on keys as JSON histories for elle-cli's {@code cas-register} model, which takes one key per file. */
public final class ElleExport {
    private ElleExport() {}

    /** The invocation or the completion of an operation. */
    private record ElleEvent(long at, boolean completes, int process, KeyOp op) {}

    /**
     * Writes the files, and returns their number.
     *
     * @throws Problem if there is nothing to export, or the directory is not empty or not writable
     */
    public static int write(List<History> histories, Path directory) {
        if (histories.stream().allMatch(history -> history.all(KeyOp.class).noneMatch(ElleExport::exported))) {
            throw new Problem(
                    "the run has no reads or registers to export",
                    "Add a consistency promise such as linearizable to the stack file, and run it again.");
        }
        try {
            Files.createDirectories(directory);
            try (var present = Files.list(directory)) {
                if (present.findAny().isPresent()) {
                    throw new Problem(directory + " is not empty", "Name a new or empty directory for --export-elle.");
                }
            }
            var files = 0;
            for (var history : histories) {
                var keys = history.all(KeyOp.class)
                        .filter(ElleExport::exported)
                        .collect(Collectors.groupingBy(
                                op -> op.workload().name().toLowerCase(Locale.ROOT) + "-" + op.client() + "\n"
                                        + op.key(),
                                LinkedHashMap::new,
                                Collectors.toList()));
                for (var key : keys.entrySet()) {
                    var name = (history.began().setting().scenario() + "-" + key.getKey())
                            .replaceAll("[^A-Za-z0-9._-]", "-");
                    // The number keeps names apart that are equal after shortening, and those of repeated experiments.
                    var file = String.format(Locale.ROOT, "%04d-%.200s.json", ++files, name);
                    Files.writeString(directory.resolve(file), json(key.getValue()));
                }
            }
            return files;
        } catch (IOException unwritable) {
            throw new Problem(
                    "cannot write to " + directory + ": " + unwritable, "Name a writable directory.", unwritable);
        }
    }

    /** Overwritten keys are many, and have no reads to order. */
    private static boolean exported(KeyOp op) {
        return op.workload() != KeyOp.KeyWorkload.OVERWRITE;
    }

    private static String json(List<KeyOp> ops) {
        var events = events(ops);
        var lines = new ArrayList<String>();
        for (var event : events) {
            var op = event.op();
            var line = new LinkedHashMap<String, Object>();
            line.put("index", lines.size());
            line.put("time", event.at());
            line.put("process", event.process());
            line.put(
                    "type",
                    !event.completes()
                            ? "invoke"
                            : op.ok() ? "ok" : op.outcome() == KeyOutcome.UNKNOWN ? "info" : "fail");
            line.put("f", op.reads() ? "read" : op.function().name().toLowerCase(Locale.ROOT));
            Object value = op.function() == KeyFunction.CAS ? List.of(op.expected(), op.value()) : op.value();
            line.put("value", op.reads() && !(event.completes() && op.ok()) ? null : value);
            lines.add(JsonMapper.shared().writeValueAsString(line));
        }
        return lines.stream().collect(Collectors.joining(",\n", "[\n", "\n]\n"));
    }

    private static List<ElleEvent> events(List<KeyOp> ops) {
        var sorted = new ArrayList<>(ops);
        sorted.sort(Comparator.comparingLong(KeyOp::sent));
        var first = sorted.get(0);
        var spare = ops.stream().mapToInt(KeyOp::process).max().orElseThrow() + 1;
        // A read of null stands for any value in that model, so an absent key is 0, and a first write sets it.
        sorted.add(
                0,
                new KeyOp(
                        first.client(),
                        first.workload(),
                        spare,
                        first.key(),
                        KeyFunction.WRITE,
                        0,
                        KeyOp.ABSENT,
                        first.sent() - 2,
                        first.sent() - 1,
                        KeyOutcome.OK,
                        ""));
        var events = new ArrayList<ElleEvent>();
        var latest = new HashMap<Integer, ElleEvent>();
        for (var op : sorted) {
            var before = latest.get(op.process());
            // A process there has one open operation, and an unknown one stays open.
            var process = before == null
                    ? op.process()
                    : before.op().outcome() == KeyOutcome.UNKNOWN || before.at() >= op.sent()
                            ? ++spare
                            : before.process();
            var completion = new ElleEvent(op.ended(), true, process, op);
            events.add(new ElleEvent(op.sent(), false, process, op));
            events.add(completion);
            latest.put(op.process(), completion);
        }
        events.sort(Comparator.comparingLong(ElleEvent::at).thenComparing(ElleEvent::completes));
        return events;
    }
}
