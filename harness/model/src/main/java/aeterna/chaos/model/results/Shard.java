package aeterna.chaos.model.results;

import aeterna.chaos.model.Problem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One of the parts into which a selection of experiments is split, so that several machines can run it.
 *
 * @param index from 1 to {@code count}
 * @param count how many parts there are
 */
public record Shard(int index, int count) {
    private static final int MOST = 999;
    private static final Pattern WRITTEN = Pattern.compile("([0-9]{1,9})/([0-9]{1,9})");

    /** @throws Problem when there is no such shard */
    public Shard {
        if (index < 1 || index > count || count > MOST) {
            throw invalid(index + "/" + count);
        }
    }

    /**
     * The shard that a text such as {@code 2/4} names; empty for an empty text.
     *
     * @throws Problem when it names none
     */
    public static Optional<Shard> parse(String text) {
        if (text.isBlank()) {
            return Optional.empty();
        }
        var written = WRITTEN.matcher(text.strip());
        if (!written.matches()) {
            throw invalid(text);
        }
        return Optional.of(new Shard(Integer.parseInt(written.group(1)), Integer.parseInt(written.group(2))));
    }

    private static Problem invalid(String text) {
        return new Problem(
                "'" + text + "' is not a shard",
                "Write I/N, such as 2/4. N is the number of shards, at most " + MOST + ", and I is from 1 to N.");
    }

    /**
     * Splits a selection: the longest experiment first, each to the shard that has the least time so far. Ties are broken by name and by
     * index, so every machine computes the same split whatever the order of the selection.
     *
     * @param experiments how long each usually takes, by name
     */
    public ShardPlan split(Map<String, Duration> experiments) {
        var parts = Stream.<List<String>>generate(ArrayList::new).limit(count).toList();
        var millis = new long[count];
        var longestFirst =
                Map.Entry.<String, Duration>comparingByValue().reversed().thenComparing(Map.Entry.comparingByKey());
        for (var experiment :
                experiments.entrySet().stream().sorted(longestFirst).toList()) {
            var least = 0;
            for (var i = 1; i < count; i++) {
                least = millis[i] < millis[least] ? i : least;
            }
            parts.get(least).add(experiment.getKey());
            millis[least] += experiment.getValue().toMillis();
        }
        return new ShardPlan(this, parts);
    }

    /** Such as {@code 2/4}. */
    @Override
    public String toString() {
        return index + "/" + count;
    }
}
