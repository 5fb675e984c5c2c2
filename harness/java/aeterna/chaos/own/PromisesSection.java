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
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Reads {@code promises} and {@code observation} of a stack file, and refuses a promise that its clients cannot judge. */
final class PromisesSection {
    private static final String RECOVERY = "recoveryTime";
    private static final String REDUNDANCY = "redundancyTime";
    private static final String NO_DATA_LOSS = "noDataLoss";

    static final Set<String> OBSERVATION_KEYS =
            Set.of("timeout", "window", "errorBudget", "quiet", "baseline", "slowFactor", "slowMargin", "cpuExcuse");

    static final Set<String> KEYS = Set.of(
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

    private final Section section;
    private final Predicate<String> invalid;
    private final List<ClientSpec> clients;
    private final JudgeSettings judging;
    private final Duration timeout;
    private final List<Promise> promises = new ArrayList<>();
    private final List<String> waived = new ArrayList<>();

    /** @param invalid whether a client has an error that is already reported */
    PromisesSection(Section file, List<ClientSpec> clients, Predicate<String> invalid) {
        this.clients = clients;
        this.invalid = invalid;
        section = Section.of(file.get("promises"), KEYS);
        var observation = file.find("observation");
        judging = observation.map(PromisesSection::judging).orElse(JudgeSettings.DEFAULT);
        timeout = observation
                .flatMap(settings -> Section.of(settings, OBSERVATION_KEYS).find("timeout"))
                .map(StackFile::duration)
                .orElse(ServiceObjectives.NONE.timeout());
    }

    StackFile.PromisedTimes times() {
        var kept = section.list(NO_DATA_LOSS);
        var writers = clients.stream()
                .filter(ClientSpec::writes)
                .map(ClientSpec::name)
                .toList();
        for (var one : kept) {
            if (!writers.contains(one.text()) && !invalid.test(one.text())) {
                throw one.problem(
                        "'" + one.text() + "' is not a client that writes",
                        writers.isEmpty()
                                ? "List a postgres or redis client, or an http client with 'write' and 'read'."
                                : "These clients write: " + String.join(", ", writers) + ".");
            }
        }
        var recovery = section.get(RECOVERY);
        demandJudgeable(recovery, Promises.servedAgainWithin(StackFile.duration(recovery)));
        return new StackFile.PromisedTimes(
                StackFile.duration(recovery),
                StackFile.duration(section.get(REDUNDANCY)),
                kept.stream().map(Yaml::text).toList());
    }

    /** @param led whether the file names any leaders */
    ServiceObjectives objectives(boolean led) {
        section.find("totalDowntime")
                .ifPresent(most -> add(most, Promises.totalDowntimeAtMost(StackFile.duration(most))));
        section.find("errorRate").ifPresent(most -> add(most, errorRate(most)));
        section.find("latency").ifPresent(limits -> latencies(limits, LatencyPeriod.THROUGHOUT));
        var written = !section.list(NO_DATA_LOSS).isEmpty();
        var noWriter = "List a client that writes under 'noDataLoss'.";
        safety(Promises.noDuplicateWrites(), written, noWriter);
        safety(Promises.noRefusedWriteStored(), written, noWriter);
        safety(Promises.atMostOneLeader(), led, "Add an entry under 'leaders'.");
        return new ServiceObjectives(promises, waived, judging, timeout);
    }

    private static Promise errorRate(Yaml limit) {
        if (share(limit) >= 1) {
            throw limit.problem("errorRate must be below 100%", "Use a lower limit, such as 1%.");
        }
        return Promises.errorRateAtMost(share(limit));
    }

    private void latencies(Yaml limits, LatencyPeriod period) {
        if (!limits.isMapping() || limits.map().isEmpty()) {
            throw limits.problem("'latency' has no percentile", "Write one or more, such as {p99: 500ms}.");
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
            if (text.matches("false|no|off")) {
                waived.add(promise.id());
            } else if (!text.matches("true|yes|on")) {
                throw value.problem(
                        "'" + value.text() + "' is neither true nor false",
                        "Write true, or false to turn the check off.");
            } else if (!possible) {
                throw value.problem("this stack provides no evidence for '" + promise.id() + "'", otherwise);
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
                        "Adjust the client's 'every' or 'deadline', or 'timeout' or 'quiet' under 'observation'.");
            });
        }
    }

    private static JudgeSettings judging(Yaml value) {
        var observation = Section.of(value, OBSERVATION_KEYS);
        var usual = JudgeSettings.DEFAULT;
        return checked(
                value,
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
            throw place.problem(outOfRange.getMessage(), "See docs/stack-yaml.md for the valid range.");
        }
    }
}
