package aeterna.chaos.report.shard;

import aeterna.chaos.model.Setting;
import aeterna.chaos.model.results.Substitutes;
import aeterna.chaos.model.testbed.ImageIds;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The conditions of an experiment that must be the same in all shards.
 *
 * @param values by what they are called in a message
 */
record ShardConditions(Map<String, String> values, Substitutes substitutes, ImageIds images) {
    /** Those of a shard's experiments, each once. */
    static List<ShardConditions> of(StoredShard shard) {
        return shard.settings().stream().map(ShardConditions::of).distinct().toList();
    }

    private static ShardConditions of(Setting setting) {
        var values = new LinkedHashMap<String, String>();
        values.put("provider", setting.provider());
        values.put("topology", setting.topology());
        values.put("profile", setting.profile());
        values.put("node timers", setting.conditions().nodeTimers());
        values.put("fault revision", String.valueOf(setting.conditions().faultRevision()));
        values.put("rate", setting.conditions().ratePercent() + "%");
        values.put("chart and values", setting.conditions().release().checksum());
        setting.flavours().forEach((component, flavour) -> values.put("flavour of " + component, flavour));
        return new ShardConditions(values, Substitutes.of(setting), ImageIds.of(setting));
    }

    /** The first difference, in words. A component that one side did not deploy matches any flavour. */
    Optional<String> difference(ShardConditions other) {
        var lacking = Stream.concat(
                substitutes.lackedBy(other.substitutes).stream(), other.substitutes.lackedBy(substitutes).stream());
        return values.keySet().stream()
                .filter(what ->
                        other.values.containsKey(what) && !values.get(what).equals(other.values.get(what)))
                .map(what -> "the " + what + ": '" + values.get(what) + "' and '" + other.values.get(what) + "'")
                .findFirst()
                .or(() -> lacking.findFirst().map(name -> "the substitutes: only one of them has '" + name + "'"));
    }
}
