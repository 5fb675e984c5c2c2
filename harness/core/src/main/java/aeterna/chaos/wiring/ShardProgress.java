package aeterna.chaos.wiring;

import aeterna.chaos.history.HistoryFile;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.results.Shard;
import aeterna.chaos.model.results.ShardPlan;
import aeterna.chaos.report.RunDirectory;
import aeterna.chaos.report.ShardFile;
import aeterna.chaos.time.Timekeeper;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Keeps the {@link ShardFile} of a run up to date. It writes nothing for a run that is not a shard, and for a dry run. */
public final class ShardProgress {
    private static final String SAME_COMMAND = "Resume it with its original selection and --shard, or omit --resume.";

    private final RunRequest request;
    private final RunDirectory folder;
    private final Consumer<String> tell;
    private Optional<ShardFile> file = Optional.empty();

    /** @throws Problem when the run to continue is not this shard */
    public ShardProgress(RunRequest request, RunDirectory folder, Consumer<String> tell) {
        this.request = request;
        this.folder = folder;
        this.tell = tell;
        if (request.report().into().isEmpty()) {
            return;
        }
        if (Files.exists(folder.merge())) {
            throw new Problem(
                    "the run " + folder.name() + " was merged from shards and cannot be resumed",
                    "Resume its shards with --shard and --resume, and merge them again.");
        }
        var before = ShardFile.read(folder).map(stored -> stored.plan().shard());
        var now = request.shard().map(ShardRequest::shard);
        if (!before.equals(now)) {
            throw new Problem(
                    "the run " + folder.name() + " is " + named(before) + ", and this run is " + named(now),
                    SAME_COMMAND);
        }
        request.shard().flatMap(ShardRequest::plan).ifPresent(this::requireAsStored);
    }

    private static String named(Optional<Shard> shard) {
        return shard.map(one -> "shard " + one).orElse("not a shard");
    }

    /** Stores a shard that has no experiment, without a testbed. A merge needs it to tell an empty shard from a missing one. */
    public static RunResult finishIdle(RunRequest request, Timekeeper time, Consumer<String> tell) {
        var folder = ResumedRun.of(request, RunRecord.RUN_NAME.format(time.wallTime()))
                .folder();
        var progress = new ShardProgress(request, folder, tell);
        progress.begin();
        if (!request.trials().dryRun()) {
            HistoryFile.open(folder.history()).close();
            request.report().reports().markLatest(folder);
            progress.finish(0);
        }
        return new RunResult(folder, List.of());
    }

    private boolean searches() {
        return request.shard().filter(ShardRequest::search).isPresent();
    }

    public void begin() {
        if (searches()) {
            write(new ShardFile(request.shard().orElseThrow().shard().split(Map.of()), false, false, false, 0));
        }
        request.shard().flatMap(ShardRequest::plan).ifPresent(this::store);
    }

    /** Splits experiments that were not known when the run began; returns which of them this run carries out. */
    public Predicate<String> share(Map<String, Duration> experiments) {
        if (request.shard().isEmpty()) {
            return name -> true;
        }
        var plan = request.shard().get().shard().split(experiments);
        if (file.isEmpty()) {
            requireAsStored(plan);
            store(plan);
        } else if (!file.get().plan().equals(plan)) {
            throw new Problem("scenarios and faults cannot be split into shards together", "Run them separately.");
        }
        return plan.experiments()::contains;
    }

    private void requireAsStored(ShardPlan plan) {
        if (ShardFile.read(folder).filter(stored -> !stored.plan().equals(plan)).isPresent()) {
            throw new Problem("the run " + folder.name() + " is a shard of another selection", SAME_COMMAND);
        }
    }

    private void store(ShardPlan plan) {
        var narrowed = request.shard().orElseThrow().narrowed();
        var own = plan.experiments().size();
        tell.accept("shard " + plan.shard() + ": " + own + " of "
                + plan.selection().size() + " experiments" + (own == 0 ? ", so there is nothing to run" : ""));
        write(new ShardFile(plan, narrowed, request.trials().gate().isPresent(), false, 0));
    }

    /** Refuses an experiment that the split does not know: every shard would run it. */
    public void requireOwn(String experiment) {
        if (request.shard().isPresent()
                && !searches()
                && file.filter(known -> known.plan().experiments().contains(experiment))
                        .isEmpty()) {
            throw new Problem(
                    experiment + " is not an experiment of shard "
                            + request.shard().get().shard(),
                    "A test that names its own experiments must choose them with Session.shard(), or run without shards.");
        }
    }

    /** Whether this is a shard without experiments. */
    public boolean idle() {
        return !searches()
                && file.filter(known -> known.plan().experiments().isEmpty()).isPresent();
    }

    /** Marks the shard as finished, with that many histories. */
    public void finish(int histories) {
        file.ifPresent(known -> write(known.finishedWith(histories)));
    }

    private void write(ShardFile next) {
        file = Optional.of(next);
        if (!request.trials().dryRun()) {
            next.write(folder);
        }
    }
}
