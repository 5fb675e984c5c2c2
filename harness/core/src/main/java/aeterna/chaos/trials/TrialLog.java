package aeterna.chaos.trials;

import aeterna.chaos.model.History;
import aeterna.chaos.model.Problem;
import aeterna.chaos.verdict.trial.Repetition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.commons.lang3.function.FailableRunnable;

/** What a run has done so far, including the attempts from before it was resumed. */
public final class TrialLog {
    private final Supplier<Duration> elapsed;
    private final Optional<Duration> budget;
    private final Map<StackVersion, List<History>> all = new EnumMap<>(StackVersion.class);
    private final Map<TrialsOf, List<History>> byExperiment = new HashMap<>();
    private Optional<WantedStack> installed = Optional.empty();
    private Duration installation = Duration.ZERO;
    private boolean used;
    private boolean started;
    private boolean running;

    private record TrialsOf(String experiment, StackVersion version) {}

    /**
     * Begins with the earlier attempts on each version.
     *
     * @param elapsed the time since the run began
     * @param budget the time for the whole run; empty for no limit
     */
    public TrialLog(
            Supplier<Duration> elapsed, Optional<Duration> budget, Function<StackVersion, List<History>> earlier) {
        this.elapsed = elapsed;
        this.budget = budget;
        for (var version : StackVersion.values()) {
            all.put(version, new ArrayList<>());
            earlier.apply(version).forEach(attempt -> add(version, attempt));
        }
    }

    public List<History> attempts(StackVersion version) {
        return List.copyOf(all.get(version));
    }

    public List<History> attempts(String experiment, StackVersion version) {
        return List.copyOf(byExperiment.getOrDefault(new TrialsOf(experiment, version), List.of()));
    }

    /** The number of an experiment's last trial on that version; 0 if it has none. */
    int lastTrial(String experiment, StackVersion version) {
        return Repetition.lastNumber(attempts(experiment, version));
    }

    Duration elapsed() {
        return elapsed.get();
    }

    Optional<Duration> budget() {
        return budget;
    }

    /** How long the last change of the stack took. */
    Duration installation() {
        return installation;
    }

    /** Whether the budget leaves that much time on a stack. The first trial always fits, so that every run has a report and advances. */
    boolean fits(WantedStack stack, Duration needed) {
        var end = elapsed().plus(needed).plus(isInstalled(stack) ? Duration.ZERO : installation);
        return !started || budget.isEmpty() || end.compareTo(budget.get()) <= 0;
    }

    /** A trial on a new installation may leave it in any version. */
    boolean isInstalled(WantedStack wanted) {
        if (running) {
            throw new Problem(
                    "a scenario that a gate or --try-fix runs asked the session for its stack or runner",
                    "Take them as parameters of the test method.");
        }
        return installed
                .filter(now ->
                        now.version() == wanted.version() && now.patches().equals(wanted.patches()))
                .filter(now -> !used || !(wanted.isNew() || now.isNew()))
                .isPresent();
    }

    void install(WantedStack stack, Runnable install) {
        var began = elapsed();
        // The first installation includes the testbed.
        var isChange = installed.isPresent();
        installed = Optional.empty();
        install.run();
        installed = Optional.of(stack);
        used = false;
        installation = isChange ? elapsed().minus(began) : installation;
    }

    /** Returns what the scenario threw. */
    Optional<Throwable> during(FailableRunnable<Throwable> scenario) {
        used = true;
        started = true;
        running = true;
        try {
            scenario.run();
            return Optional.empty();
        } catch (VirtualMachineError fatal) {
            throw fatal;
        } catch (Throwable thrown) {
            return Optional.of(thrown);
        } finally {
            running = false;
        }
    }

    /** The attempt ended before its fault only to lower the load, so the next one needs no other installation. */
    void stillNew() {
        used = false;
    }

    void add(StackVersion version, History attempt) {
        all.get(version).add(attempt);
        byExperiment
                .computeIfAbsent(new TrialsOf(attempt.began().setting().scenario(), version), key -> new ArrayList<>())
                .add(attempt);
    }
}
