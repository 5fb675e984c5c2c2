package aeterna.chaos.gate;

import aeterna.chaos.model.History;
import aeterna.chaos.model.Series;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The rules of the gate. The significance levels depend only on the baseline, so {@code --trials auto} and a later {@code chaos
 * gate} reach the same result.
 *
 * @param baseline what the run is compared with
 * @param maxSlowdown the slowdown that the trials must rule out in every time, such as 0.5 for 50 %; empty for 30 %, widened
 *     for each time whose baseline is too noisy for that
 */
public record GatePolicy(Baseline baseline, OptionalDouble maxSlowdown) {
    static final double DEFAULT_TOLERANCE = 0.3;

    /** Shared among the experiments that the baseline kept only sometimes. */
    private static final double RATE_LEVEL = 0.003;

    /** More missing experiments than this are counted, not named. */
    private static final int NAMED = 3;

    /** One with the default tolerance. */
    public GatePolicy(Baseline baseline) {
        this(baseline, OptionalDouble.empty());
    }

    /** Whether an experiment has had enough trials. One that the baseline lacks is {@linkplain Series#decided() decided} alone. */
    public boolean decided(Series series) {
        return comparison(series).map(ExperimentComparison::decided).orElseGet(series::decided);
    }

    /**
     * Compares a run with the baseline. Any experiment can be worse, but only required ones can be unproven.
     *
     * @param required the names of the experiments that need evidence
     * @throws aeterna.chaos.model.Problem when the run and the baseline are about different things
     */
    public Gate compare(List<History> histories, Collection<String> required) {
        histories.forEach(history -> baseline.demandComparable(history.began().setting()));
        var worse = new ArrayList<String>();
        var unproven = new ArrayList<String>();
        var notCompared = new ArrayList<String>();
        var withinTolerance = new ArrayList<String>();
        var detectable = new ArrayList<Double>();
        var untold = 0;
        var noisy = 0;
        var missing = new TreeSet<>(required);
        for (var series : Series.of(histories)) {
            missing.remove(series.scenario());
            var doubts = required.contains(series.scenario()) ? unproven : notCompared;
            var comparison = comparison(series).orElse(null);
            if (comparison == null) {
                doubts.add(series.scenario() + " is not in the baseline");
                untold += series.measured().size();
                continue;
            }
            worse.addAll(comparison.worse);
            doubts.addAll(comparison.unproven);
            notCompared.addAll(comparison.notCompared);
            withinTolerance.addAll(comparison.withinTolerance);
            detectable.addAll(comparison.detectable);
            untold += comparison.untold();
            noisy += comparison.noisy();
        }
        if (!missing.isEmpty()) {
            unproven.add(missing.size() + " of " + required.size() + " required experiments were not run: "
                    + missing.stream().limit(NAMED).collect(Collectors.joining(", "))
                    + (missing.size() > NAMED ? ", …" : ""));
        }
        if (required.isEmpty()) {
            unproven.add("no experiment is required, so nothing is proven");
        }
        return new Gate(
                worse,
                unproven,
                notCompared,
                detectable.size(),
                untold,
                withinTolerance,
                noisy,
                detectable.stream().mapToDouble(Double::doubleValue).max());
    }

    /** The required experiments that no run can prove, because the baseline lacks them or has too few trials of their times. */
    public List<String> unprovable(Collection<String> required) {
        return required.stream()
                .filter(name -> !baseline.scenarios().containsKey(name)
                        || times(baseline.scenarios().get(name)).anyMatch(times -> times.size() < Slowdown.TRIALS))
                .toList();
    }

    private Optional<ExperimentComparison> comparison(Series series) {
        var all = baseline.scenarios().values();
        var times = all.stream()
                .flatMap(GatePolicy::times)
                .filter(some -> some.size() >= Slowdown.TRIALS)
                .count();
        var mixed = all.stream()
                .filter(one -> one.trials().kept() > 0 && one.trials().missed() > 0)
                .count();
        var slowdown =
                new Slowdown((int) Math.max(1, times), maxSlowdown.orElse(DEFAULT_TOLERANCE), maxSlowdown.isPresent());
        return Optional.ofNullable(baseline.scenarios().get(series.scenario()))
                .map(before -> new ExperimentComparison(series, before, slowdown, RATE_LEVEL / Math.max(1, mixed)));
    }

    private static Stream<List<Long>> times(Baseline.ScenarioBaseline scenario) {
        return scenario.promises().values().stream()
                .map(PromiseRecord::measuredMs)
                .filter(times -> !times.isEmpty());
    }
}
