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
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads {@code promises} and {@code observation} of a stack file, and refuses a promise that its clients cannot judge. */
final class PromisesSection {
    private static final String RECOVERY = "recoveryTime";
    private static final String REDUNDANCY = "redundancyTime";
    private static final String NO_DATA_LOSS = "noDataLoss";
    private static final String AFTER_HEALING = "recoveryAfterHealing";
    private static final String LOSS_WINDOW = "lossWindow";

    private static final String NO_WRITER = "List a client that writes under 'noDataLoss'.";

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
            "singleLeader",
            ConsistencySection.STALE,
            ConsistencySection.MONOTONIC,
            ConsistencySection.SEEN,
            ConsistencySection.LINEARIZABLE);

    /** The promises that only an experiment can make, because they depend on its fault. */
    static final Set<String> EXPERIMENT_KEYS = Set.of(AFTER_HEALING, LOSS_WINDOW);

    private static final Pattern PERCENTILE = Pattern.compile("p([1-9][0-9]?(?:\\.[0-9]{1,3})?)");
    private static final Pattern PERCENT = Pattern.compile("([0-9]{1,3}(?:\\.[0-9]{1,6})?) ?%");

    private final Section section;
    private final Section observation;
    private final boolean ofExperiment;
    private final Predicate<String> invalid;
    private final List<ClientSpec> clients;
    private final UserWork userWork;
    private final ConsistencySection consistency;
    private final JudgeSettings judging;
    private final Optional<Duration> timeout;
    private final List<Promise> promises = new ArrayList<>();
    private final List<String> waived = new ArrayList<>();

    /** @param invalid whether a client has an error that is already reported */
    PromisesSection(Section file, List<ClientSpec> clients, UserWork userWork, Predicate<String> invalid) {
        this(
                Section.of(file.get("promises"), KEYS),
                file.find("observation")
                        .map(value -> Section.of(value, OBSERVATION_KEYS))
                        .orElseGet(() -> Section.empty(file.place())),
                false,
                clients,
                userWork,
                invalid,
                new ConsistencySection(file, clients, userWork, invalid));
    }

    private PromisesSection(
            Section section,
            Section observation,
            boolean ofExperiment,
            List<ClientSpec> clients,
            UserWork userWork,
            Predicate<String> invalid,
            ConsistencySection consistency) {
        this.consistency = consistency;
        this.section = section;
        this.observation = observation;
        this.ofExperiment = ofExperiment;
        this.clients = clients;
        this.userWork = userWork;
        this.invalid = invalid;
        judging = judging(observation);
        timeout = observation.find("timeout").map(StackFile::duration);
    }

    /** These promises and settings, with those of an experiment in their place, key by key. */
    PromisesSection overriddenBy(Section experiment) {
        var keys = new HashSet<>(KEYS);
        keys.addAll(EXPERIMENT_KEYS);
        var own = experiment.find("promises").map(value -> Section.of(value, keys));
        own.filter(mine -> mine.has(NO_DATA_LOSS) && mine.list(NO_DATA_LOSS).isEmpty())
                .ifPresent(mine -> {
                    throw mine.get(NO_DATA_LOSS)
                            .problem(
                                    "an experiment cannot turn 'noDataLoss' off",
                                    "Promise a lossWindow, or state the loss under 'expected'.");
                });
        return new PromisesSection(
                own.orElse(Section.empty(experiment.place())).over(section),
                experiment
                        .find("observation")
                        .map(value -> Section.of(value, OBSERVATION_KEYS).over(observation))
                        .orElse(observation),
                true,
                clients,
                userWork,
                invalid,
                consistency);
    }

    /**
     * An experiment's promises that take the place of another, by the id of that one.
     *
     * @param fixedDuration whether the fault is removed after a fixed time
     */
    Map<String, List<Promise>> replacements(boolean fixedDuration) {
        var replacements = new HashMap<String, List<Promise>>();
        section.own(AFTER_HEALING).ifPresent(limit -> {
            if (section.own(RECOVERY).isPresent()) {
                throw limit.problem("'" + AFTER_HEALING + "' replaces '" + RECOVERY + "'", "Keep one of them.");
            }
            if (!fixedDuration) {
                throw limit.problem(
                        "'" + AFTER_HEALING + "' needs a fault that is removed after a fixed time",
                        "Set 'duration' under 'fault'.");
            }
            var promise = Promises.servedAfterHealingWithin(StackFile.duration(limit));
            demandJudgeable(limit, promise);
            replacements.put(RECOVERY, List.of(promise));
        });
        section.own(LOSS_WINDOW).ifPresent(window -> {
            if (section.list(NO_DATA_LOSS).isEmpty()) {
                throw window.problem("this stack provides no evidence for '" + LOSS_WINDOW + "'", NO_WRITER);
            }
            replacements.put(NO_DATA_LOSS, lossWindows(window));
        });
        return replacements;
    }

    /** One window for all writers, or one for each named writer and no loss for the others. */
    private List<Promise> lossWindows(Yaml value) {
        if (!value.isMapping()) {
            return List.of(Promises.lossWindowWithin(StackFile.duration(value)));
        }
        var writers = section.list(NO_DATA_LOSS).stream().map(Yaml::text).toList();
        var named = value.map();
        if (named.isEmpty()) {
            throw value.problem("'" + LOSS_WINDOW + "' names no client", "Write it like {" + writers.get(0) + ": 1s}.");
        }
        var windows = new ArrayList<Promise>();
        named.forEach((client, window) -> {
            if (!writers.contains(client)) {
                throw value.key(client)
                        .problem(
                                "'" + client + "' is not listed under '" + NO_DATA_LOSS + "'",
                                "These clients are: " + String.join(", ", writers) + ".");
            }
            windows.add(Promises.lossWindowWithin(StackFile.duration(window), client));
        });
        if (!named.keySet().containsAll(writers)) {
            windows.add(Promises.noAcknowledgedWriteLostExcept(List.copyOf(named.keySet())));
        }
        return windows;
    }

    /** A limit that an experiment can lift with {@code none}. */
    private Optional<Yaml> limit(String key) {
        return section.find(key)
                .filter(value -> !ofExperiment || !value.textAt().equals(Optional.of("none")));
    }

    StackFile.PromisedTimes times() {
        var kept = section.list(NO_DATA_LOSS);
        var writers = Stream.concat(
                        clients.stream().filter(ClientSpec::writes).map(ClientSpec::name),
                        userWork.clientNames().stream())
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
        limit("totalDowntime").ifPresent(most -> add(most, Promises.totalDowntimeAtMost(StackFile.duration(most))));
        limit("errorRate").ifPresent(most -> add(most, errorRate(most)));
        limit("latency").ifPresent(limits -> latencies(limits, LatencyPeriod.THROUGHOUT));
        var written = !section.list(NO_DATA_LOSS).isEmpty();
        safety(Promises.noDuplicateWrites(), written, NO_WRITER);
        safety(Promises.noRefusedWriteStored(), written, NO_WRITER);
        safety(Promises.atMostOneLeader(), led, "Add an entry under 'leaders'.");
        var checked = consistency.read(this::limit, promises::add);
        return new ServiceObjectives(promises, waived, judging, timeout, checked);
    }

    /** The file and its experiments share it. */
    ConsistencySection consistency() {
        return consistency;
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
        var schedules = new ArrayList<>(userWork.schedules());
        clients.forEach(spec -> schedules.add(
                new Client(spec.name(), Op.Kind.READ, Op.Connection.NEW, spec.every(), spec.deadline(), 1)));
        for (var client : schedules) {
            promise.unjudgeable(client, judging, timeout.orElse(ServiceObjectives.TIMEOUT))
                    .ifPresent(why -> {
                        throw place.problem(
                                "this promise cannot be judged: " + why,
                                "Adjust the client's 'every' or 'deadline', or 'timeout' or 'quiet' under 'observation'.");
                    });
        }
    }

    private static JudgeSettings judging(Section observation) {
        var usual = JudgeSettings.DEFAULT;
        return checked(
                observation.place(),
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
