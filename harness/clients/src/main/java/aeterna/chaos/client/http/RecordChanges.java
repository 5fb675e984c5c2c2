package aeterna.chaos.client.http;

import aeterna.chaos.client.http.RecordFields.RecordField;
import aeterna.chaos.model.JudgeSettings;
import aeterna.chaos.time.Clock;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares each record of one experiment with how it read after its write. Thread-safe.
 *
 * <p>All writes are alike, so the baseline shows how their written fields read. The fields that the server adds are compared with the
 * record's own first reading.
 */
final class RecordChanges {
    /** Fewer readings do not show what is constant. */
    private static final int LEAST_READINGS = 5;

    private static final int MOST_READINGS = 1000;

    /** A younger record may come from a replica that lags. */
    private static final long LAG = JudgeSettings.DEFAULT.lag().toNanos();

    /** The name of a pod, a zone or a version has a digit, a dot or a hyphen. */
    private static final Pattern PLAIN_WORD = Pattern.compile("[\\p{L}_ ]+");

    private static final Pattern WORDS = Pattern.compile("[\\p{L}_ -]+");

    private final RecordFields fields;
    private final Clock clock;
    private final Map<String, TrackedRecord> records = new HashMap<>();
    private final Deque<AgedReading> baseline = new ArrayDeque<>();

    /** The fields that changed by themselves before the fault, with the values that they began with. */
    private final Map<RecordField, Set<Integer>> moving = new LinkedHashMap<>();

    /** The values at which all records of the baseline settled. */
    private final Map<RecordField, Integer> settled = new HashMap<>();

    /** The added fields that behaved like a state before the fault. */
    private final Set<RecordField> likeStates = new HashSet<>();

    private final Map<RecordField, FieldAgeing> ageing = new HashMap<>();
    /** For the added fields that have a final value. That of a state comes first, because it says most. */
    private final Map<RecordField, FieldStates> states = new TreeMap<>(
            Comparator.comparing((RecordField field) -> !isState(field)).thenComparing(RecordField::index));

    private boolean judging;

    private record AgedReading(int record, long age, FieldSums sums) {}

    private static final class TrackedRecord {
        final int number;
        final long acknowledged;
        Optional<FieldSums> first = Optional.empty();
        long firstAge;
        long lastIntact;

        TrackedRecord(int number, long acknowledged) {
            this.number = number;
            this.acknowledged = acknowledged;
        }
    }

    /**
     * A field that reads differently.
     *
     * @param recent whether the record was written in the last seconds
     * @param moving whether the field of a new record needs time to reach its value
     * @param shortfall present if the record has not reached its final state, with the field and both values
     */
    record FieldChange(RecordField field, boolean recent, boolean moving, Optional<String> shortfall) {}

    RecordChanges(RecordFields fields, Clock clock) {
        this.fields = fields;
        this.clock = clock;
    }

    synchronized void acknowledged(String key) {
        records.put(key, new TrackedRecord(records.size(), clock.nanos()));
    }

    synchronized boolean needsFirstReading(String key) {
        return records.containsKey(key)
                && records.get(key).first.isEmpty()
                && !fields.all().stream().allMatch(RecordField::written);
    }

    /** Notes a reading, and returns its change: that of a written field, else a missing final state, else any other. */
    synchronized Optional<FieldChange> read(String key, FieldSums now) {
        var own = Optional.ofNullable(records.get(key));
        if (!judging) {
            own.ifPresent(tracked -> learn(tracked, now));
            return Optional.empty();
        }
        var unfinished = own.map(tracked -> shortfalls(tracked, now)).orElse(Map.of());
        var unlikeItself =
                own.map(tracked -> compare(tracked, now, unfinished.isEmpty())).orElse(List.of());
        var recent = own.filter(tracked -> age(tracked) < LAG).isPresent();
        return Stream.of(
                        fields.all().stream().filter(field -> field.written() && unsettled(field, now)),
                        unfinished.keySet().stream(),
                        unlikeItself.stream())
                .flatMap(changed -> changed)
                .findFirst()
                .map(field -> new FieldChange(
                        field, recent, moving.containsKey(field), Optional.ofNullable(unfinished.get(field))));
    }

    private Map<RecordField, String> shortfalls(TrackedRecord own, FieldSums now) {
        var found = new LinkedHashMap<RecordField, String>();
        states.forEach((field, known) -> {
            known.read(own.number, now.of(field), false);
            known.shortfall(now.of(field)).ifPresent(text -> found.put(field, text));
        });
        return found;
    }

    /** Why a field's final state is not certain. */
    synchronized Optional<String> ambiguity() {
        return states.values().stream()
                .flatMap(known -> known.unknownGoal().or(known::ambiguity).stream())
                .findFirst();
    }

    private void learn(TrackedRecord own, FieldSums now) {
        own.first = own.first.or(() -> Optional.of(now));
        var first = own.first.orElseThrow();
        for (var field : fields.all()) {
            if (first.of(field) == now.of(field)) {
                ageing(field).unchanged(age(own));
            } else {
                moving.computeIfAbsent(field, any -> new HashSet<>()).add(first.of(field));
            }
        }
        baseline.add(new AgedReading(own.number, age(own), now));
        if (baseline.size() > MOST_READINGS) {
            baseline.remove();
        }
    }

    /** Returns the fields that cannot be compared, because they keep changing. */
    synchronized List<String> endBaseline() {
        judging = true;
        var mature = matureReadings();
        var readings = mature.stream().map(AgedReading::sums).toList();
        for (var field : fields.all()) {
            if (readings.size() >= LEAST_READINGS
                    && readings.stream()
                            .allMatch(one -> one.has(field)
                                    && one.of(field) == readings.get(0).of(field))) {
                settled.put(field, readings.get(0).of(field));
            }
            if (behavesLikeState(field)) {
                likeStates.add(field);
            }
            finalValue(field, readings)
                    .ifPresent(goal -> follow(field, goal, mature.getLast().age()));
        }
        return moving.keySet().stream()
                .filter(field -> !settled.containsKey(field) && !states.containsKey(field))
                .map(RecordField::path)
                .toList();
    }

    private boolean isState(RecordField field) {
        return field.isNamedState() || likeStates.contains(field);
    }

    /** All records settle at one plain word, or they go on from one word to another and never back. */
    private boolean behavesLikeState(RecordField field) {
        if (settled.containsKey(field) && isWord(field, settled.get(field), PLAIN_WORD)) {
            return true;
        }
        var latest = new HashMap<Integer, Integer>();
        var steps = new HashSet<List<Integer>>();
        for (var reading : baseline) {
            int now = reading.sums().of(field);
            var before = latest.put(reading.record(), now);
            if (before != null && before != now && before != 0) {
                steps.add(List.of(before, now));
            }
        }
        return !steps.isEmpty()
                && steps.stream()
                        .allMatch(step -> step.stream().allMatch(value -> isWord(field, value, WORDS))
                                && !steps.contains(List.of(step.get(1), step.get(0))));
    }

    private boolean isWord(RecordField field, int value, Pattern form) {
        return fields.word(field, value).filter(form.asMatchPredicate()).isPresent();
    }

    /** A state needs only a clear majority, because some jobs may be slow or cancelled. It may also be reached before any reading. */
    private Optional<Integer> finalValue(RecordField field, List<FieldSums> mature) {
        if (field.written() || mature.size() < LEAST_READINGS) {
            return Optional.empty();
        }
        if (!isState(field)) {
            return Optional.ofNullable(settled.get(field)).filter(any -> moving.containsKey(field));
        }
        var underWay = mature.stream()
                .map(reading -> reading.of(field))
                .filter(value -> !Set.of(value).containsAll(moving.getOrDefault(field, Set.of()))
                        && FieldStates.isUnderWay(fields.word(field, value)))
                .findFirst();
        return mature.stream()
                .filter(reading -> reading.has(field))
                .collect(Collectors.groupingBy(reading -> reading.of(field), Collectors.counting()))
                .entrySet()
                .stream()
                .filter(count -> 3 * count.getValue() >= 2L * mature.size())
                .map(Map.Entry::getKey)
                .findFirst()
                // Later readings then show where the jobs end.
                .or(() -> underWay);
    }

    private void follow(RecordField field, int goal, long matureAge) {
        var mature = (int)
                records.values().stream().filter(own -> age(own) >= matureAge).count();
        var known = new FieldStates(
                field,
                isState(field),
                sum -> fields.word(field, sum),
                goal,
                mature,
                moving.getOrDefault(field, Set.of()));
        baseline.forEach(reading -> known.read(reading.record(), reading.sums().of(field), true));
        states.put(field, known);
    }

    /** Those of the older half of the ages, which lag and background jobs no longer affect. */
    private List<AgedReading> matureReadings() {
        var byAge = baseline.stream()
                .sorted(Comparator.comparingLong(AgedReading::age).reversed())
                .toList();
        var mature = byAge.stream()
                .filter(one -> one.age() >= byAge.get(0).age() / 2)
                .count();
        return byAge.stream().limit(Math.max(LEAST_READINGS, mature)).toList();
    }

    private List<RecordField> compare(TrackedRecord own, FieldSums now, boolean finished) {
        if (own.first.map(first -> caughtUp(first, now)).orElse(age(own) < LAG)) {
            own.first = Optional.of(now);
            own.firstAge = age(own);
        }
        var changed = new ArrayList<RecordField>();
        for (var field : fields.all()) {
            if (moving.containsKey(field) || wasUnderWay(own, field)) {
                continue;
            }
            if (differs(own, field, now)) {
                ageing(field).changed(clock.nanos(), age(own), own.lastIntact);
                changed.add(field);
            } else if (own.firstAge < LAG) {
                // A later first reading may already have had the change.
                ageing(field).unchanged(age(own));
            }
        }
        if (finished && changed.isEmpty()) {
            own.lastIntact = clock.nanos();
        }
        changed.removeIf(field -> ageing(field).explainsChanges());
        return changed;
    }

    /** A job that is usually done at once can wait in a backlog. Its first reading is then no measure. */
    private boolean wasUnderWay(TrackedRecord own, RecordField field) {
        var known = states.get(field);
        return known != null
                && own.first.map(first -> known.passes(first.of(field))).orElse(!known.reached(own.number));
    }

    /** The fault may have prevented the first reading. The record must then have the words that all others had, such as its status. */
    private boolean differs(TrackedRecord own, RecordField field, FieldSums now) {
        return own.first
                .map(first -> first.has(field)
                        && first.of(field) != now.of(field)
                        && !isWithdrawn(field, now)
                        && !(first.of(field) == 0 && movedOn(first, now)))
                .orElseGet(() -> unsettled(field, now) && !now.hasDigits(field));
    }

    /** Whether a record reads as all did before the fault. A field that a new version has added is gone after its rollback. */
    private boolean isWithdrawn(RecordField field, FieldSums now) {
        return !now.has(field)
                && !baseline.isEmpty()
                && baseline.stream().noneMatch(reading -> reading.sums().has(field));
    }

    /** A job also fills in its result and its times, which the warm-up may have been too short to see. Its state is judged apart. */
    private boolean movedOn(FieldSums first, FieldSums now) {
        return fields.all().stream()
                .anyMatch(field -> isState(field) && !field.written() && first.of(field) != now.of(field));
    }

    /** Whether the first reading came from a replica that lagged, as it rarely does. */
    private boolean caughtUp(FieldSums first, FieldSums now) {
        return settled.keySet().stream()
                .anyMatch(field -> !moving.containsKey(field) && unsettled(field, first) && !unsettled(field, now));
    }

    private boolean unsettled(RecordField field, FieldSums reading) {
        return settled.containsKey(field) && settled.get(field) != reading.of(field);
    }

    private FieldAgeing ageing(RecordField field) {
        return ageing.computeIfAbsent(field, any -> new FieldAgeing());
    }

    private long age(TrackedRecord own) {
        return clock.nanos() - own.acknowledged;
    }
}
