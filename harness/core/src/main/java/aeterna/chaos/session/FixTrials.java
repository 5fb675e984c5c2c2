package aeterna.chaos.session;

import aeterna.chaos.history.HistoryFile;
import aeterna.chaos.model.Explanation.ObjectPatch;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Words;
import aeterna.chaos.report.FixTrial;
import aeterna.chaos.report.FixTrial.FixStage;
import aeterna.chaos.report.Report;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.commons.io.FileUtils;
import org.apache.commons.lang3.exception.ExceptionUtils;
import org.apache.commons.lang3.function.FailableRunnable;

/** Carries out {@code --try-fix}. The repeats follow the run's last experiment, so they cannot affect any of its verdicts. */
public final class FixTrials {
    private final Map<String, FailableRunnable<Throwable>> scenarios = new HashMap<>();
    private Optional<Repeat> current = Optional.empty();

    /** A stack that can be deployed with a fix. */
    interface Patchable {
        /** Returns when the stack is steady with these patches, and with no others. */
        void deploy(List<ObjectPatch> patches);

        /** Why the API server refuses these patches as an update of the running objects. */
        default List<String> refusals(List<ObjectPatch> patches) {
            return List.of();
        }
    }

    /** A repeat in progress, with the file that its runners write. */
    public record Repeat(FixTrial trial, HistoryFile histories) {}

    /** Refuses a run that could not try any fix. */
    public static void requirePossible(StackRequest stack, TrialRequest trials) {
        if (stack.existingCluster().isPresent()) {
            throw new Problem(
                    "--try-fix replaces the stack and its data, so it cannot be used with --context",
                    "Omit --try-fix, or run a stack file with 'deploy' on a testbed.");
        }
        if (stack.own().isEmpty()) {
            throw new Problem(
                    "--try-fix patches the manifests of a custom stack",
                    "Specify --stack FILE. To compare settings of the built-in stack, use --profile.");
        }
        if (stack.own().get().file().source().isEmpty()) {
            throw new Problem(
                    "--try-fix patches the manifests under 'deploy', and the stack file has none",
                    "Add 'deploy' to the stack file, or omit --try-fix.");
        }
        if (trials.dryRun()) {
            throw new Problem("a dry run has no BROKEN result for --try-fix to repeat", "Omit --dry-run or --try-fix.");
        }
    }

    /** Records how to run a scenario again, with the session's current stack and a new runner. */
    public void register(String name, FailableRunnable<Throwable> scenario) {
        scenarios.putIfAbsent(name, scenario);
    }

    public Optional<Repeat> current() {
        return current;
    }

    /**
     * Tries the fixes of a report, and stores what happened. Experiments with the same fix share one deployment.
     *
     * @param ending whether the process is shutting down
     * @param show receives each trial when it ends
     */
    public void tryAll(Report report, Patchable stack, BooleanSupplier ending, Consumer<FixTrial> show) {
        var byFix = new LinkedHashMap<List<ObjectPatch>, List<FixTrial>>();
        for (var series : report.series()) {
            FixTrial.planned(report, series)
                    // A resumed run has results that this command did not select.
                    .filter(any -> scenarios.containsKey(series.scenario())
                            || FixTrial.read(report, series).isEmpty())
                    .filter(any -> FixTrial.read(report, series)
                            .filter(FixTrial::decided)
                            .isEmpty())
                    .ifPresent(trial -> enqueue(trial, byFix));
        }
        while (!byFix.isEmpty()) {
            var patches = byFix.keySet().iterator().next();
            tryOne(
                    byFix.remove(patches),
                    stack,
                    ending,
                    done -> done.next()
                            .filter(any -> !ending.getAsBoolean())
                            .ifPresentOrElse(next -> enqueue(next, byFix), () -> show.accept(done)));
        }
    }

    private static void enqueue(FixTrial trial, Map<List<ObjectPatch>, List<FixTrial>> byFix) {
        FileUtils.deleteQuietly(trial.folder().path().toFile());
        trial.write();
        byFix.computeIfAbsent(trial.patches(), any -> new ArrayList<>()).add(trial);
    }

    /** Carries out trials that have the same patches. */
    private void tryOne(List<FixTrial> trials, Patchable stack, BooleanSupplier ending, Consumer<FixTrial> ended) {
        var patches = trials.get(0).patches();
        var refusals = new ArrayList<String>();
        var refused = Optional.<String>empty();
        for (var trial : trials) {
            if (patches.isEmpty() || ending.getAsBoolean()) {
                ended.accept(trial);
                continue;
            }
            var scenario = scenarios.get(trial.broken().began().setting().scenario());
            if (scenario != null && refused.isEmpty()) {
                refused = failure(() -> {
                    refusals.addAll(stack.refusals(patches));
                    stack.deploy(patches);
                });
            }
            var done = trial;
            if (scenario == null) {
                done = trial.ended(FixStage.NOT_REPEATED, "this command selects no scenario of that name");
            } else if (!ending.getAsBoolean()) {
                done = refused.map(why -> trial.ended(FixStage.NOT_APPLIED, why))
                        .orElseGet(() -> repeat(trial.refusedInPlace(refusals), scenario));
            }
            done.write();
            ended.accept(done);
        }
    }

    private FixTrial repeat(FixTrial trial, FailableRunnable<Throwable> scenario) {
        Optional<String> failure;
        try (var histories = HistoryFile.open(trial.folder().history())) {
            current = Optional.of(new Repeat(trial, histories));
            // A scenario throws its verdict, which the history has too.
            failure = failure(scenario);
        } finally {
            current = Optional.empty();
        }
        return trial.repeated(failure.orElse("the scenario did not run this experiment"));
    }

    /** A signal leaves the thread interrupted, and such a thread cannot write files. */
    private static Optional<String> failure(FailableRunnable<Throwable> work) {
        try {
            work.run();
            return Optional.empty();
        } catch (VirtualMachineError fatal) {
            throw fatal;
        } catch (Throwable thrown) {
            var problem = ExceptionUtils.throwableOfType(thrown, Problem.class);
            return Optional.of(problem == null ? Words.of(thrown) : problem.getMessage());
        } finally {
            var unused = Thread.interrupted();
        }
    }
}
