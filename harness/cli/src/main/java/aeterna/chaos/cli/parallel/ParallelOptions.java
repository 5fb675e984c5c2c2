package aeterna.chaos.cli.parallel;

import aeterna.chaos.cli.options.CliContext;
import aeterna.chaos.cli.options.ExitCode;
import aeterna.chaos.explore.FindingFiles;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.results.Shard;
import aeterna.chaos.report.RunDirectory;
import aeterna.chaos.wiring.RunRequest;
import aeterna.chaos.wiring.ShardRequest;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Spreads a search over several testbeds; used as a picocli mixin. */
public final class ParallelOptions {

    private static final int MOST_JOBS = 16;

    /** Shards of consecutive seeds, such as the numbers of CI runs, must not repeat each other. */
    private static final long SEED_STRIDE = 1_000_000_007L;

    private static final Set<String> OF_EACH_JOB = Set.of("--jobs", "--name", "--reports", "--seed");

    /** Paths and names differ between machines. The merge compares the stack and the topology by their histories. */
    private static final Set<String> OF_EACH_SHARD = Set.of(
            "--shard",
            "--jobs",
            "--job-of",
            "--name",
            "--reports",
            "--seed",
            "--stack",
            "--profile",
            "--topology",
            "--no-install",
            "--debug");

    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    @Option(
            names = "--jobs",
            paramLabel = "N",
            defaultValue = "1",
            description =
                    "Search on N testbeds at once, each with its own seed, and merge the reports (default: ${DEFAULT-VALUE}).")
    private int jobs;

    @Option(
            names = "--shard",
            paramLabel = "I/N",
            description = "Search as shard I of N, with its own seed. ./chaos report --merge combines the shards.")
    private String shard = "";

    /** The process that started this one as a job. */
    @Option(names = "--job-of", paramLabel = "PID", hidden = true)
    private Long parent;

    /** This shard's seed. The first shard keeps the search's. */
    public long seed(long ofSearch) {
        return ofSearch
                + Shard.parse(shard).map(own -> (own.index() - 1) * SEED_STRIDE).orElse(0L);
    }

    /**
     * The request, as this shard's if there is one.
     *
     * @throws Problem if the options contradict each other
     */
    public RunRequest sharded(RunRequest request) {
        if (jobs < 1 || jobs > MOST_JOBS) {
            throw new Problem(
                    "--jobs must be from 1 to " + MOST_JOBS + ", not " + jobs, "Use --shard for several machines.");
        }
        if (hasJobs() && !shard.isEmpty()) {
            throw new Problem("--jobs cannot be combined with --shard", "Run more shards, each with its own --name.");
        }
        if (hasJobs() && request.trials().dryRun()) {
            throw new Problem(
                    "--jobs cannot be combined with --dry-run", "Use --shard I/N to print the schedules of job I.");
        }
        return Shard.parse(shard)
                .map(own -> request.in(new ShardRequest(own, false, Map.of(), true)))
                .orElse(request);
    }

    /** Whether other processes do the searching. */
    public boolean hasJobs() {
        return jobs > 1;
    }

    /** Runs the jobs in JVMs like this one, and returns the exit code. */
    public int runJobs(CliContext cliContext, RunRequest request, Class<?> main) {
        var words = new ArrayList<>(
                List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString()));
        words.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
        words.removeIf(word -> word.startsWith("-Dchaos.terminal="));
        words.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName(), command.name()));
        words.addAll(given(OF_EACH_JOB));
        words.addAll(List.of(
                "--seed=" + request.trials().seed().orElseThrow(),
                "--job-of=" + ProcessHandle.current().pid()));
        return new SearchJobs(
                        cliContext,
                        words,
                        request.testbed().name(),
                        request.report().reports())
                .run(jobs);
    }

    /** Makes a job end as after Ctrl-C when the process that started it is killed. */
    public void endWithParent() {
        if (parent != null) {
            var _ = ProcessHandle.of(parent)
                    .map(ProcessHandle::onExit)
                    .orElse(CompletableFuture.completedFuture(null))
                    .thenRun(() -> Runtime.getRuntime().exit(ExitCode.INTERRUPTED));
        }
    }

    /** Begins the record of this process's search. */
    public SearchRecord begin(RunRequest request, RunDirectory folder, FindingFiles files) {
        return new SearchRecord(request, folder, files, given(OF_EACH_SHARD));
    }

    /** The options of the command line, in the order of the help. */
    private List<String> given(Set<String> except) {
        return command.options().stream()
                .filter(option -> !except.contains(option.longestName()))
                .flatMap(option -> option.originalStringValues().stream()
                        .map(value -> option.longestName() + (option.arity().max() > 0 ? "=" + value : "")))
                .toList();
    }
}
