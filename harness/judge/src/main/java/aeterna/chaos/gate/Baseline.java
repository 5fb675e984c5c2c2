package aeterna.chaos.gate;

import aeterna.chaos.model.ExperimentConditions;
import aeterna.chaos.model.History;
import aeterna.chaos.model.HostSpeed;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Setting;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.model.results.Substitutes;
import aeterna.chaos.model.testbed.TopologyNames;
import aeterna.chaos.verdict.trial.Series;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The contents of {@code reports/baseline.json}, which the gate compares runs with.
 *
 * @param runs the runs that it was recorded from, at least one
 * @param provider the provider of their testbeds
 * @param topology the topology of their testbeds
 * @param profile the stack's configuration
 * @param flavours the image flavour of each component; empty if unknown
 * @param nodeTimers the name of the testbeds' node timers; empty if unknown
 * @param scenarios by name
 * @param substitutes the parts written for this project that ran in place of the originals; no list if unknown
 * @param host the speed of the first run's host, which all later hosts were like; empty if unknown, and for an existing cluster
 * @param shipped whether it came with an earlier release of this project, and was not recorded by the user
 * @param faultRevision the {@linkplain ExperimentConditions#faultRevision revision of the faults} in its runs
 * @param ratePercent the request rates of its runs, relative to the declared ones
 * @param capabilities what the release in any of its runs supported
 * @param assumed what any of its runs {@linkplain ExperimentConditions#assumed assumed} of production
 */
public record Baseline(
        List<String> runs,
        String provider,
        String topology,
        String profile,
        SortedMap<String, String> flavours,
        String nodeTimers,
        SortedMap<String, ScenarioBaseline> scenarios,
        Optional<List<String>> substitutes,
        Optional<HostSpeed> host,
        boolean shipped,
        int faultRevision,
        int ratePercent,
        List<String> capabilities,
        List<String> assumed) {
    private static final String OWN_BASELINE =
            "a new baseline: run without --gate, then run ./chaos baseline. Use --baseline FILE to keep the old one.";

    public Baseline {
        runs = List.copyOf(runs);
        assumed = List.copyOf(new TreeSet<>(assumed));
        capabilities = List.copyOf(new TreeSet<>(capabilities));
        Stream.of(provider, topology, profile, nodeTimers, host).forEach(Objects::requireNonNull);
        Stream.concat(flavours.values().stream(), scenarios.values().stream()).forEach(Objects::requireNonNull);
        flavours = Collections.unmodifiableSortedMap(new TreeMap<>(flavours));
        scenarios = Collections.unmodifiableSortedMap(new TreeMap<>(scenarios));
        substitutes = substitutes.map(names -> List.copyOf(new TreeSet<>(names)));
    }

    public Baseline(
            List<String> runs,
            String provider,
            String topology,
            String profile,
            SortedMap<String, ScenarioBaseline> scenarios) {
        this(
                runs,
                provider,
                topology,
                profile,
                new TreeMap<>(),
                "",
                scenarios,
                Optional.empty(),
                Optional.empty(),
                false,
                1,
                ExperimentConditions.FULL_RATE,
                List.of(),
                List.of());
    }

    /**
     * What the trials of one experiment showed.
     *
     * @param verdict the worst verdict of a judged trial; VOID if there is none
     * @param trials how many of the judged trials were HELD; an excused miss is a miss
     * @param missesKnown false if it has BROKEN trials of format 1 or 2, which did not record the promises that broke
     * @param promises by id
     * @param fittedPercent the share to which the harness lowered the request rates of its trials
     */
    public record ScenarioBaseline(
            Verdict verdict,
            KeptRate trials,
            boolean missesKnown,
            SortedMap<String, PromiseRecord> promises,
            int fittedPercent) {
        public ScenarioBaseline {

            if (fittedPercent < 1 || fittedPercent > ExperimentConditions.FULL_RATE) {
                throw new IllegalArgumentException("fitted_percent must be from 1 to 100, not " + fittedPercent);
            }
            Objects.requireNonNull(verdict, "a scenario has no verdict");
            Objects.requireNonNull(trials, "a scenario has no trials");
            promises.values().forEach(Objects::requireNonNull);
            promises = Collections.unmodifiableSortedMap(new TreeMap<>(promises));
        }

        static ScenarioBaseline of(Series series) {
            var judged =
                    series.counted().stream().filter(ScenarioBaseline::judged).toList();
            var verdicts =
                    judged.stream().map(history -> history.judged().verdict()).toList();
            return new ScenarioBaseline(
                    verdicts.stream().reduce(Verdict.VOID, ScenarioBaseline::worst),
                    new KeptRate(Collections.frequency(verdicts, Verdict.HELD), verdicts.size()),
                    true,
                    PromiseRecord.of(judged),
                    judged.stream().mapToInt(History::fittedPercent).min().orElse(ExperimentConditions.FULL_RATE));
        }

        /** Whether both have trials, at different request rates. */
        boolean hasOtherLoad(ScenarioBaseline other) {
            return trials.of() > 0 && other.trials.of() > 0 && fittedPercent != other.fittedPercent;
        }

        private static boolean judged(History history) {
            return history.judged().verdict() != Verdict.VOID || history.missedLimit();
        }

        private static Verdict worst(Verdict one, Verdict other) {
            return one == Verdict.VOID || other == Verdict.BROKEN ? other : one;
        }

        private ScenarioBaseline and(ScenarioBaseline later) {
            var both = new TreeMap<>(promises);
            later.promises.forEach((id, promise) -> both.merge(id, promise, PromiseRecord::and));
            return new ScenarioBaseline(
                    worst(verdict, later.verdict),
                    trials.and(later.trials),
                    missesKnown && later.missesKnown,
                    both,
                    Math.min(fittedPercent, later.fittedPercent));
        }

        /** Every trial's times, by the promise's latest text. */
        public SortedMap<String, List<Long>> measuredMs() {
            var times = new TreeMap<String, List<Long>>();
            promises.values().stream()
                    .filter(promise -> !promise.measuredMs().isEmpty())
                    .forEach(promise -> times.put(promise.text(), promise.measuredMs()));
            return times;
        }
    }

    /** The baseline that a run makes; throws a {@link Problem} when an experiment in it is {@linkplain #unproven unproven}. */
    public static Baseline of(List<History> histories) {
        var unproven = unproven(histories);
        if (!unproven.isEmpty()) {
            var run = histories.get(0).began().setting().run();
            throw new Problem(
                    "run " + run + " cannot be used as a baseline: " + String.join("; ", unproven),
                    "Rerun those experiments with --resume " + run
                            + ", or use --add with a baseline that contains them.");
        }
        return proven(histories);
    }

    /**
     * What a run can add to a baseline: every experiment that is not {@linkplain #unproven unproven}.
     *
     * @throws Problem when parts of the run had different flavours, substitutes or node timers, or unlike hosts
     */
    public static Baseline proven(List<History> histories) {
        var scenarios = new TreeMap<String, ScenarioBaseline>();
        Series.of(histories).stream()
                .filter(series -> !saysNothing(series))
                .forEach(series ->
                        scenarios.merge(series.scenario(), ScenarioBaseline.of(series), ScenarioBaseline::and));
        var conditions = histories.stream()
                .map(history -> empty(history.began().setting()))
                .reduce((earlier, later) -> earlier.with(later, earlier.runs, earlier.scenarios, earlier.host))
                .orElseThrow();
        return conditions.with(conditions, conditions.runs, scenarios, commonHost(histories));
    }

    /** A resumed or merged run can have several hosts. Empty if one of them is unknown. */
    private static Optional<HostSpeed> commonHost(List<History> histories) {
        var settings = histories.stream()
                .map(history -> history.began().setting())
                .filter(setting -> setting.conditions().host().isPresent())
                .toList();
        for (var setting : settings) {
            var first = settings.get(0);
            var firstHost = first.conditions().host().orElseThrow();
            var otherHost = setting.conditions().host().orElseThrow();
            if (!firstHost.isLike(otherHost)) {
                throw new Problem(
                        "run " + first.run() + " cannot be used as a baseline, because it ran on unlike hosts: "
                                + first.scenario() + " on '" + firstHost + "', and " + setting.scenario() + " on '"
                                + otherHost + "'",
                        "Record a run from one machine, or select one machine's experiments with --only. If your"
                                + " machines differ, gate with --against REF, which needs no baseline.");
            }
        }
        return settings.size() == histories.size()
                ? settings.get(0).conditions().host()
                : Optional.empty();
    }

    private static Baseline empty(Setting setting) {
        return new Baseline(
                List.of(setting.run()),
                setting.provider(),
                setting.topology(),
                setting.profile(),
                setting.flavours(),
                setting.conditions().nodeTimers(),
                new TreeMap<>(),
                Optional.of(setting.conditions())
                        .filter(known -> !known.equals(ExperimentConditions.UNKNOWN))
                        .map(ExperimentConditions::substitutes),
                setting.conditions().host(),
                false,
                setting.conditions().faultRevision(),
                setting.conditions().ratePercent(),
                setting.conditions().release().capabilities(),
                setting.conditions().assumed());
    }

    /** The experiments of a run that have no judged trial although they should, a line for each with the reason. */
    public static List<String> unproven(List<History> histories) {
        return Series.of(histories).stream()
                .filter(Baseline::saysNothing)
                .map(series -> series.scenario() + " was VOID: "
                        + series.decisive().judged().because())
                .toList();
    }

    private static boolean saysNothing(Series series) {
        return series.counted().stream().noneMatch(ScenarioBaseline::judged) && !series.asExpected();
    }

    /**
     * Merges the trials of a later baseline into this one. Where their verdicts differ, the pass rate shows how often.
     * The result is the user's. An unknown host stays unknown, because the earlier times may come from any machine.
     *
     * @throws Problem when their conditions or hosts differ, or they have a run in common
     */
    public Baseline and(Baseline other) {
        requireComparable(other);
        if (host.isPresent() && other.host.isEmpty()) {
            throw new Problem(
                    other.names() + " does not record its host's speed, so its times cannot be added to the baseline",
                    "Add a new run, or omit --add to replace the baseline.");
        }
        for (var run : other.runs) {
            if (runs.contains(run)) {
                throw new Problem(
                        "run " + run + " is already in the baseline, so its trials would count twice",
                        "Add another run, or omit --add to replace the baseline.");
            }
        }
        var both = new TreeMap<>(scenarios);
        other.scenarios.forEach((name, scenario) -> both.merge(name, scenario, (before, now) -> {
            if (before.hasOtherLoad(now)) {
                throw new Problem(
                        name + " ran at " + now.fittedPercent() + "% of its request rates, and at "
                                + before.fittedPercent() + "% in the baseline",
                        "Add a run with --gate, which uses the baseline's rates, or omit --add to replace the baseline.");
            }
            return before.and(now);
        }));
        return with(other, Stream.concat(runs.stream(), other.runs.stream()).toList(), both, host);
    }

    /** A baseline of those runs and scenarios on that host, with the known conditions of both baselines. */
    private Baseline with(
            Baseline other,
            List<String> allRuns,
            SortedMap<String, ScenarioBaseline> allScenarios,
            Optional<HostSpeed> speed) {
        requireSameConditions(other);
        var known = new TreeMap<>(flavours);
        known.putAll(other.flavours);
        return new Baseline(
                allRuns,
                provider,
                topology,
                profile,
                known,
                nodeTimers.isEmpty() ? other.nodeTimers : nodeTimers,
                allScenarios,
                Stream.concat(substitutes.stream(), other.substitutes.stream())
                        .reduce((mine, others) ->
                                Stream.concat(mine.stream(), others.stream()).toList()),
                speed,
                false,
                faultRevision,
                ratePercent,
                Stream.concat(capabilities.stream(), other.capabilities.stream())
                        .toList(),
                Stream.concat(assumed.stream(), other.assumed.stream()).toList());
    }

    /** The scenarios with another verdict in the other one, a line for each. */
    public List<String> disagreements(Baseline other) {
        return scenarios.entrySet().stream()
                .filter(mine -> other.scenarios.containsKey(mine.getKey())
                        && other.scenarios.get(mine.getKey()).verdict()
                                != mine.getValue().verdict())
                .map(mine -> mine.getKey() + ": " + mine.getValue().verdict() + " in the baseline, "
                        + other.scenarios.get(mine.getKey()).verdict() + " in " + other.names())
                .toList();
    }

    /**
     * Throws a {@link Problem} unless a run in that setting can be compared with this baseline. Unknown conditions match any.
     */
    public void requireComparable(Setting setting) {
        requireComparable(empty(setting));
    }

    /** Why a run in that setting cannot be compared with this baseline; empty if it can. */
    public Optional<Problem> mismatch(Setting setting) {
        try {
            requireComparable(setting);
            return Optional.empty();
        } catch (Problem different) {
            return Optional.of(different);
        }
    }

    private void requireComparable(Baseline other) {
        requireSame("provider", provider, other.provider, "Compare it with ");
        if (!TopologyNames.match(topology, other.topology)) {
            requireSame("topology", topology, other.topology, "Compare it with ");
        }
        requireSame("profile", profile, other.profile, "Compare it with ");
        requireSameConditions(other);
        if (host.isPresent() && other.host.isPresent() && !host.get().isLike(other.host.get())) {
            throw difference(
                    "host",
                    host.get().toString(),
                    other.host.get().toString(),
                    "Run on a like host under the same load (see ./chaos doctor --speed), or compare it with ");
        }
    }

    /** A warning if only one of this baseline and a run in that setting records its host. */
    public Optional<String> hostCaveat(Setting setting) {
        return host.isPresent() == setting.conditions().host().isPresent()
                ? Optional.empty()
                : Optional.of(unknownHost() + ", so a change in a time may be due to the machine"
                        + (host.isEmpty() ? ". Replace the baseline with ./chaos baseline" : ""));
    }

    private String unknownHost() {
        return (host.isEmpty() ? "the baseline" : "this run") + " does not record its host's speed";
    }

    private void requireSameConditions(Baseline other) {
        requireSame(
                "fault revision",
                Integer.toString(faultRevision),
                Integer.toString(other.faultRevision),
                "The two versions of the harness inject different faults. Compare it with ");
        requireSame(
                "rate",
                ratePercent + "%",
                other.ratePercent + "%",
                "Run with --rate " + ratePercent + "%, or compare it with ");
        var differing = flavours.keySet().stream()
                .filter(component -> other.flavours.containsKey(component)
                        && !flavours.get(component).equals(other.flavours.get(component)))
                .toList();
        requireSame(
                "flavours",
                flavours(differing, ", "),
                other.flavours(differing, ", "),
                "Run with --flavor " + flavours(differing, " --flavor ") + ", or compare it with ");
        if (substitutes.isPresent() && other.substitutes.isPresent()) {
            var before = new Substitutes(substitutes.get(), flavours.keySet());
            var now = new Substitutes(other.substitutes.get(), other.flavours.keySet());
            if (!before.lackedBy(now).isEmpty() || !now.lackedBy(before).isEmpty()) {
                requireSame(
                        "substitutes",
                        listed(before),
                        listed(now),
                        "Run with the baseline's --image-source and --flavor, or compare it with ");
            }
        }
        if (!nodeTimers.isEmpty() && !other.nodeTimers.isEmpty()) {
            requireSame(
                    "node timers",
                    nodeTimers,
                    other.nodeTimers,
                    "Run with --timers " + nodeTimers + ", or compare it with ");
        }
    }

    private static String listed(Substitutes substitutes) {
        return substitutes.names().isEmpty() ? "none" : String.join(", ", substitutes.names());
    }

    private String flavours(List<String> components, String separator) {
        return components.stream()
                .map(component -> component + "=" + flavours.get(component))
                .collect(Collectors.joining(separator));
    }

    private void requireSame(String what, String before, String now, String fix) {
        if (!before.equals(now)) {
            throw difference(what, before, now, fix);
        }
    }

    private Problem difference(String what, String before, String now, String fix) {
        return incomparable("the baseline has " + what + " '" + before + "', but this run has '" + now + "'", fix);
    }

    private Problem incomparable(String reason, String fix) {
        return new Problem(reason, fix + OWN_BASELINE)
                .after("cannot compare this run with the baseline (" + names() + ")");
    }

    /** Such as {@code runs a, b}. */
    public String names() {
        return (runs.size() == 1 ? "run " : "runs ") + String.join(", ", runs);
    }

    /**
     * Reads a baseline of any released format; empty when there is none.
     *
     * @throws Problem when the file is no baseline
     */
    public static Optional<Baseline> read(Path file) {
        return Files.notExists(file)
                ? Optional.empty()
                : Optional.of(BaselineFile.read(file.toString(), () -> Files.readAllBytes(file)));
    }

    /** The baseline in the contents of the file with that name. */
    public static Baseline parse(String name, byte[] contents) {
        return BaselineFile.read(name, () -> contents);
    }

    /** As {@link #read}, but empty for the file that earlier releases shipped, because its times come from another machine. */
    public static Optional<Baseline> readOwn(Path file) {
        return read(file).filter(baseline -> !baseline.shipped);
    }

    public String json() {
        return BaselineFile.json(this);
    }
}
