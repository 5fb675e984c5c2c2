package aeterna.chaos.own;

import aeterna.chaos.check.LatencyPeriod;
import aeterna.chaos.check.Promises;
import aeterna.chaos.model.Client;
import aeterna.chaos.model.JudgeSettings;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Promise;
import aeterna.chaos.yaml.Yaml;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads {@code promises} and {@code observation} of a stack file, and refuses a promise that its clients cannot judge. */
final class PromisesSection {
    private static final String RECOVERY = "recoveryTime";
    private static final String REDUNDANCY = "redundancyTime";
    private static final String NO_DATA_LOSS = "noDataLoss";

    /** The keys of formats 1 and 2, by today's. */
    private static final Map<String, String> EARLIER =
            Map.of(RECOVERY, "served again within", REDUNDANCY, "redundant again within", NO_DATA_LOSS, "nothing lost");

    private static final Set<String> KEYS = Set.of(
            RECOVERY,
            REDUNDANCY,
            NO_DATA_LOSS,
            "totalDowntime",
            "errorRate",
            "latency",
            "noDuplicateWrites",
            "noRefusedWriteStored",
            "singleLeader");

    private static final Pattern PERCENTILE = Pattern.compile("p([1-9][0-9]?(?:\\.[0-9]{1,3})?)");
    private static final Pattern PERCENT = Pattern.compile("([0-9]{1,3}(?:\\.[0-9]{1,6})?) ?%");

    private final Yaml section;
    private final List<ClientSpec> clients;
    private final JudgeSettings judging;
    private final Duration timeout;
    private final List<Promise> promises = new ArrayList<>();
    private final List<String> waived = new ArrayList<>();

    PromisesSection(Yaml file, List<ClientSpec> clients) {
        this.clients = clients;
        section = file.get("promises")
                .only(Stream.concat(KEYS.stream(), EARLIER.values().stream()).collect(Collectors.toSet()));
        var observation = file.find("observation");
        judging = observation.map(PromisesSection::judging).orElse(JudgeSettings.DEFAULT);
        timeout = observation
                .flatMap(settings -> settings.find("timeout"))
                .map(StackFile::duration)
                .orElse(ServiceObjectives.NONE.timeout());
    }

    StackFile.PromisedTimes times() {
        var kept = find(NO_DATA_LOSS).map(Yaml::list).orElse(List.of());
        for (var one : kept) {
            if (clients.stream().noneMatch(client -> client.name().equals(one.text()) && client.writes())) {
                throw one.problem(
                        "no client '" + one.text() + "' writes", "Name clients of this file that say how they write.");
            }
        }
        var recovery = get(RECOVERY);
        demandJudgeable(recovery, Promises.servedAgainWithin(StackFile.duration(recovery)));
        return new StackFile.PromisedTimes(
                StackFile.duration(recovery),
                StackFile.duration(get(REDUNDANCY)),
                kept.stream().map(Yaml::text).toList());
    }

    /** @param led whether the file names any leaders */
    ServiceObjectives objectives(boolean led) {
        section.find("totalDowntime")
                .ifPresent(most -> add(most, Promises.totalDowntimeAtMost(StackFile.duration(most))));
        section.find("errorRate")
                .ifPresent(most -> add(most, checked(most, () -> Promises.errorRateAtMost(share(most)))));
        section.find("latency").ifPresent(limits -> latencies(limits, LatencyPeriod.THROUGHOUT));
        var written =
                find(NO_DATA_LOSS).filter(writers -> !writers.list().isEmpty()).isPresent();
        var noWriter = "Name a client that writes under 'noDataLoss'.";
        safety(Promises.noDuplicateWrites(), written, noWriter);
        safety(Promises.noRefusedWriteStored(), written, noWriter);
        safety(Promises.atMostOneLeader(), led, "Say under 'leaders' how a leader is known.");
        return new ServiceObjectives(promises, waived, judging, timeout);
    }

    private Optional<Yaml> find(String key) {
        var earlier = section.find(EARLIER.get(key));
        if (earlier.isPresent() && section.find(key).isPresent()) {
            throw earlier.get()
                    .problem(
                            "'" + EARLIER.get(key) + "' and '" + key + "' are the same promise", "Keep '" + key + "'.");
        }
        return earlier.or(() -> section.find(key));
    }

    private Yaml get(String key) {
        return find(key).orElseGet(() -> section.get(key));
    }

    private void latencies(Yaml limits, LatencyPeriod period) {
        if (!limits.isMapping() || limits.map().isEmpty()) {
            throw limits.problem("no latency percentile is named", "Write one or more, such as {p99: 500ms}.");
        }
        limits.map().forEach((key, limit) -> {
            var percentile = PERCENTILE.matcher(key);
            if (percentile.matches()) {
                add(
                        limit,
                        Promises.latencyAtMost(
                                Double.parseDouble(percentile.group(1)), StackFile.duration(limit), period));
            } else if (period == LatencyPeriod.THROUGHOUT
                    && Set.of("during", "after").contains(key)) {
                latencies(limit, LatencyPeriod.valueOf(key.toUpperCase(Locale.ROOT)));
            } else {
                throw limits.key(key)
                        .problem(
                                "'" + key + "' is not a percentile",
                                "Write p50, p99 or p99.9, directly or under 'during' or 'after'.");
            }
        });
    }

    private void safety(Promise promise, boolean possible, String otherwise) {
        section.find(promise.id()).ifPresent(value -> {
            var text = value.text().toLowerCase(Locale.ROOT);
            if (text.equals("false")) {
                waived.add(promise.id());
            } else if (!text.equals("true")) {
                throw value.problem(
                        "'" + value.text() + "' is neither true nor false",
                        "Write true, or false to turn the check off.");
            } else if (!possible) {
                throw value.problem("nothing in this file can show '" + promise.id() + "'", otherwise);
            } else {
                promises.add(promise);
            }
        });
    }

    private void add(Yaml place, Promise promise) {
        demandJudgeable(place, promise);
        promises.add(promise);
    }

    private void demandJudgeable(Yaml place, Promise promise) {
        for (var spec : clients) {
            var client = new Client(spec.name(), Op.Kind.READ, Op.Connection.NEW, spec.every(), spec.deadline(), 1);
            promise.unjudgeable(client, judging, timeout).ifPresent(why -> {
                throw place.problem(
                        "this promise cannot be judged: " + why,
                        "A client has the keys 'every' and 'deadline', and 'observation' has 'timeout' and 'quiet'.");
            });
        }
    }

    private static JudgeSettings judging(Yaml observation) {
        observation.only(Set.of(
                "timeout", "window", "errorBudget", "quiet", "baseline", "slowFactor", "slowMargin", "cpuExcuse"));
        var usual = JudgeSettings.DEFAULT;
        return checked(
                observation,
                () -> new JudgeSettings(
                        observation.find("window").map(StackFile::duration).orElse(usual.window()),
                        observation
                                .find("errorBudget")
                                .map(PromisesSection::share)
                                .orElse(usual.errorBudget()),
                        observation.find("quiet").map(StackFile::duration).orElse(usual.quiet()),
                        observation.find("baseline").map(StackFile::duration).orElse(usual.baseline()),
                        observation
                                .find("slowFactor")
                                .map(factor -> (double) factor.number(1, 1_000_000))
                                .orElse(usual.slowFactor()),
                        observation.find("slowMargin").map(StackFile::duration).orElse(usual.slowMargin()),
                        observation
                                .find("cpuExcuse")
                                .map(PromisesSection::share)
                                .orElse(usual.cpuExcuse())));
    }

    private static double share(Yaml value) {
        var percent = PERCENT.matcher(value.text());
        if (!percent.matches()) {
            throw value.problem(
                    "'" + value.text() + "' is not a percentage",
                    "Write it with a decimal point and a percent sign, such as 0.5%.");
        }
        return new BigDecimal(percent.group(1)).movePointLeft(2).doubleValue();
    }

    private static <T> T checked(Yaml place, Supplier<T> making) {
        try {
            return making.get();
        } catch (IllegalArgumentException outOfRange) {
            throw place.problem(outOfRange.getMessage(), "docs/verdicts.md explains the number.");
        }
    }
}
