package aeterna.chaos.gate;

import aeterna.chaos.gate.Baseline.ScenarioBaseline;
import aeterna.chaos.model.ExperimentConditions;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.PromiseIds;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.model.Words;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.commons.lang3.function.FailableSupplier;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Reads and writes baselines, and migrates those of formats 1 and 2. */
final class BaselineFile {
    private static final int FORMAT = 3;
    private static final String FORMAT_KEY = "format";

    private static final JsonMapper MAPPER = JsonMapper.builder()
            .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
            .enable(SerializationFeature.INDENT_OUTPUT)
            .build();

    private BaselineFile() {}

    /** Formats 1 and 2 have the same shape and no format key. */
    record OldBaseline(
            List<String> runs,
            String provider,
            String topology,
            String profile,
            SortedMap<String, OldScenario> scenarios) {
        OldBaseline {
            Stream.of(provider, topology, profile).forEach(Objects::requireNonNull);
            scenarios.values().forEach(Objects::requireNonNull);
            runs = List.copyOf(runs);
        }

        Baseline migrated() {
            var migrated = new TreeMap<String, ScenarioBaseline>();
            scenarios.forEach((name, old) -> migrated.put(name, old.migrated()));
            return new Baseline(runs, provider, topology, profile, migrated);
        }
    }

    record OldScenario(Verdict verdict, SortedMap<String, List<Long>> measuredMs) {
        OldScenario {
            Objects.requireNonNull(verdict, "a scenario has no verdict");
            measuredMs.replaceAll((text, times) -> List.copyOf(times));
        }

        ScenarioBaseline migrated() {
            return new ScenarioBaseline(
                    verdict,
                    trials(verdict, measuredMs),
                    verdict != Verdict.BROKEN,
                    promises(verdict, measuredMs),
                    ExperimentConditions.FULL_RATE);
        }
    }

    static Baseline read(String file, FailableSupplier<byte[], IOException> contents) {
        try {
            if (!(MAPPER.readTree(contents.get()) instanceof ObjectNode tree)) {
                throw new IOException("it is not a JSON object");
            }
            var format = tree.remove(FORMAT_KEY);
            if (format == null) {
                return MAPPER.treeToValue(tree, OldBaseline.class).migrated();
            }
            if (!format.isInt() || format.intValue() != FORMAT) {
                throw new Problem(
                        file + " has baseline format " + format + ", but this version supports formats up to " + FORMAT,
                        "Use the version that wrote it, or record a new baseline with `./chaos baseline`.");
            }
            addOptionalKeys(tree);
            return MAPPER.treeToValue(tree, Baseline.class);
        } catch (IOException | JacksonException | IllegalArgumentException malformed) {
            throw new Problem(
                    file + " is not a valid baseline: " + Words.of(malformed),
                    "Restore it from version control, or record a new one with `./chaos baseline`.",
                    malformed);
        }
    }

    private static void addOptionalKeys(ObjectNode tree) {
        tree.putIfAbsent("shipped", tree.booleanNode(false));
        tree.putIfAbsent("fault_revision", tree.numberNode(1));
        tree.putIfAbsent("rate_percent", tree.numberNode(ExperimentConditions.FULL_RATE));
        tree.putIfAbsent("capabilities", tree.arrayNode());
        tree.putIfAbsent("assumed", tree.arrayNode());
        for (var scenario : tree.path("scenarios")) {
            if (scenario instanceof ObjectNode keys && !keys.hasNonNull("fitted_percent")) {
                keys.put("fitted_percent", ExperimentConditions.FULL_RATE);
            }
        }
    }

    static String json(Baseline baseline) {
        var tree = MAPPER.createObjectNode().put(FORMAT_KEY, FORMAT);
        tree.setAll(MAPPER.<ObjectNode>valueToTree(baseline));
        return MAPPER.writeValueAsString(tree) + "\n";
    }

    /** The promises of an old scenario by id. A time above the limit in the promise's text was a miss. */
    private static SortedMap<String, PromiseRecord> promises(
            Verdict verdict, SortedMap<String, List<Long>> timesByText) {
        var promises = new TreeMap<String, PromiseRecord>();
        timesByText.forEach((text, times) -> {
            var limit = verdict == Verdict.HELD ? Double.POSITIVE_INFINITY : PromiseRecord.limitMillis(text);
            var kept = (int) times.stream().filter(time -> time <= limit).count();
            promises.merge(
                    PromiseIds.ofText(text),
                    new PromiseRecord(text, new KeptRate(kept, times.size()), times, 0),
                    PromiseRecord::stricter);
        });
        return promises;
    }

    /** The kept-rate of an old scenario. If no time explains why it was BROKEN, every trial counts as a miss. */
    private static KeptRate trials(Verdict verdict, SortedMap<String, List<Long>> timesByText) {
        var trials = Math.max(
                1, timesByText.values().stream().mapToInt(List::size).max().orElse(0));
        var missed = promises(verdict, timesByText).values().stream()
                .mapToInt(promise -> promise.trials().missed())
                .max()
                .orElse(0);
        return switch (verdict) {
            case HELD -> new KeptRate(trials, trials);
            case BROKEN -> new KeptRate(missed == 0 ? 0 : trials - missed, trials);
            case VOID -> KeptRate.NONE;
        };
    }
}
