package aeterna.chaos.floor;

import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.model.FailureMode;
import aeterna.chaos.model.Floor;
import aeterna.chaos.yaml.Yaml;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The setting changes that make a promise achievable.
 *
 * @param object whose recovery takes too long
 * @param now its floor by the current settings
 * @param changes what to write, and where; none where no setting helps
 * @param then its floor with them
 */
public record Suggestion(String object, FailureMode failureMode, Floor now, List<String> changes, Floor then) {
    /** The measured gap between a floor and the fastest of ten recoveries is at most this. */
    private static final Duration MARGIN = Duration.ofSeconds(3);

    /** The maximum number of settings in one suggestion. */
    private static final int MOST = 4;

    /** One suggestion for each object and failure mode that cannot recover within that time. */
    public static List<Suggestion> of(Configuration configuration, Duration promise) {
        return configuration.served().stream()
                .filter(object -> configuration
                        .formula(object)
                        .flatMap(Formula::unknownTimer)
                        .isEmpty())
                .flatMap(object -> Stream.of(FailureMode.values())
                        .flatMap(failureMode ->
                                new Search(object, failureMode, promise).in(configuration.only(object)).stream()))
                .toList();
    }

    /** The fewest settings, and of each the mildest value, that make a promise reachable. */
    private record Search(Yaml object, FailureMode failureMode, Duration promise) {
        Optional<Suggestion> in(Configuration now) {
            if (isReached(now)) {
                return Optional.empty();
            }
            var adjustments = Adjustments.of(object);
            var found = Stream.iterate(1, size -> size <= MOST, size -> size + 1)
                    .flatMap(size -> some(size, adjustments).stream())
                    .filter(some -> isReached(strongest(now, some)))
                    .findFirst()
                    .map(some -> mildest(now, some))
                    .orElse(List.of());
            var then = found.isEmpty() ? now : found.getLast().changed();
            return Optional.of(new Suggestion(
                    KubeObjects.id(object),
                    failureMode,
                    recovery(now).least(),
                    found.stream().map(Adjustment.Option::change).toList(),
                    recovery(then).least()));
        }

        private RecoveryTime recovery(Configuration configuration) {
            return configuration.formula(configuration.object()).orElseThrow().after(failureMode);
        }

        /** A configuration whose worst case never recovers does not count. */
        private boolean isReached(Configuration configuration) {
            var recovery = recovery(configuration);
            return recovery.least().total().plus(MARGIN).compareTo(promise) <= 0
                    && !recovery.most().never();
        }

        private static Configuration strongest(Configuration now, List<Adjustment> adjustments) {
            var changed = now;
            for (var adjustment : adjustments) {
                changed = adjustment.strongest(changed);
            }
            return changed;
        }

        /** For each setting in turn, the smallest change that suffices if the remaining settings take their largest. */
        private List<Adjustment.Option> mildest(Configuration now, List<Adjustment> adjustments) {
            var chosen = new ArrayList<Adjustment.Option>();
            var changed = now;
            for (var i = 0; i < adjustments.size(); i++) {
                var others = adjustments.subList(i + 1, adjustments.size());
                var option = adjustments.get(i).options().apply(changed).stream()
                        .filter(one -> isReached(strongest(one.changed(), others)))
                        .findFirst();
                option.ifPresent(chosen::add);
                changed = option.map(Adjustment.Option::changed).orElse(changed);
            }
            return chosen;
        }

        /** All combinations of that size, in order. */
        private static List<List<Adjustment>> some(int size, List<Adjustment> all) {
            if (size == 0) {
                return List.of(List.of());
            }
            var choices = new ArrayList<List<Adjustment>>();
            for (var i = 0; i + size <= all.size(); i++) {
                var first = all.get(i);
                some(size - 1, all.subList(i + 1, all.size()))
                        .forEach(rest -> choices.add(
                                Stream.concat(Stream.of(first), rest.stream()).toList()));
            }
            return choices;
        }
    }
}
