package aeterna.chaos.session;

import aeterna.chaos.console.Console;
import aeterna.chaos.image.BuildCache;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Progress;
import aeterna.chaos.model.Words;
import aeterna.chaos.model.testbed.Image;
import aeterna.chaos.plan.PlanContext;
import aeterna.chaos.plan.ReleaseChart;
import aeterna.chaos.plan.StackPlan;
import aeterna.chaos.process.Programs;
import aeterna.chaos.report.RoundsFile;
import aeterna.chaos.session.parts.GitRevision;
import aeterna.chaos.stackfile.StackFile;
import aeterna.chaos.wiring.RunRequest;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The version that {@code --against} names, read and checked without Docker.
 *
 * @param revision the copy that it was read from; empty for a stack file or a chart
 */
public record ReferenceStack(
        RoundsFile.MeasuredReference identity, StackRequest request, StackPlan plan, Optional<GitRevision> revision)
        implements AutoCloseable {
    /** Throws a {@link Problem} if it is unknown or invalid, or cannot be compared with the release. */
    public static ReferenceStack read(
            RunRequest run, StackPlan release, Programs programs, Map<String, String> environment) {
        var wanted = run.trials().against().orElseThrow();
        requireDeployable(run.stack());
        var chart = run.stack().flavours().chart();
        if (chart.isEmpty() && !wanted.values().isEmpty()) {
            throw new Problem("--against-values needs --chart", "Add --chart PATH, or omit --against-values.");
        }
        // The file that describes the release. Without one, the harness's own manifests are compared.
        var described = run.stack()
                .own()
                .map(custom -> Path.of(custom.file().location()))
                .or(() -> chart.map(ReleaseChart::path))
                .map(path -> path.toAbsolutePath().normalize());
        var isPath = new File(wanted.source()).isFile() || new File(wanted.source(), "Chart.yaml").isFile();
        if (isPath && described.isEmpty()) {
            throw new Problem(
                    "--against names the file " + wanted.source() + ", but this run tests the built-in stack",
                    "Add --stack FILE or --chart PATH, or specify a git revision.");
        }
        var revision = isPath
                ? Optional.<GitRevision>empty()
                : Optional.of(GitRevision.export(
                        wanted.source(),
                        described
                                .map(path -> Files.isDirectory(path) ? path : path.getParent())
                                .orElse(run.home()),
                        BuildCache.of(environment).folder(),
                        programs));
        var identity = identity(wanted.source(), revision);
        try {
            var home = described.isPresent()
                    ? run.home()
                    : revision.orElseThrow().copyOf(run.home().resolve("stack")).getParent();
            var request = described
                    .map(path -> revision.map(copy -> copy.copyOf(path)).orElseGet(() -> Path.of(wanted.source())))
                    .map(path -> chart.isPresent()
                            ? otherChart(run.stack(), path, wanted.values())
                            : custom(run.stack(), path))
                    .orElseGet(() -> builtIn(run.stack(), home))
                    .withImages(wanted.images());
            var context = Harness.of(run, programs, environment).planContext();
            var plan = Stacks.plan(
                    new PlanContext(home, context.images(), context.mode(), programs),
                    request.flavours(),
                    request.own(),
                    request.experiments().map(ExperimentsRequest::file));
            var reference = new ReferenceStack(identity, request, plan, revision);
            reference.requireComparable(run, release);
            return reference;
        } catch (Problem invalid) {
            revision.ifPresent(GitRevision::close);
            throw named(invalid, identity, revision);
        }
    }

    private static RoundsFile.MeasuredReference identity(String source, Optional<GitRevision> revision) {
        return revision.map(GitRevision::commit)
                .map(commit -> new RoundsFile.MeasuredReference(
                        commit.startsWith(source)
                                ? commit.substring(0, 8)
                                : source + " (" + commit.substring(0, 8) + ")",
                        commit))
                .orElseGet(() -> new RoundsFile.MeasuredReference(
                        source, Path.of(source).normalize().toString()));
    }

    private static StackRequest custom(StackRequest release, Path file) {
        return StackRequest.own(
                StackFile.read(file, release.experiments().map(ExperimentsRequest::file)),
                release.own().orElseThrow().faults(),
                release.steadyWithin(),
                release.keep());
    }

    private static StackRequest otherChart(StackRequest release, Path chart, List<Path> values) {
        var files = values.isEmpty() ? release.flavours().chart().orElseThrow().values() : values;
        return release.withChart(Optional.of(new ReleaseChart(chart, files)));
    }

    private static StackRequest builtIn(StackRequest release, Path home) {
        return release.with(Stacks.requireBuiltIn()
                .profile(home, Optional.of(release.profile().name()))
                .without(release.profile().leftOut()));
    }

    private static void requireDeployable(StackRequest stack) {
        stack.own().filter(own -> own.file().source().isEmpty()).ifPresent(own -> {
            throw new Problem(
                    "--against deploys both versions on a testbed, but "
                            + own.file().location() + " has no 'deploy' key",
                    "Add 'deploy', or compare with a baseline (docs/reference/gate.md).");
        });
    }

    private void requireComparable(RunRequest run, StackPlan release) {
        requireDeployable(request);
        plan.validate();
        Map.of("timers", TestbedDefaults.TIMERS, "topology", TestbedDefaults.TOPOLOGY)
                .forEach((key, usual) -> {
                    var mine = request.profile().testbed().getOrDefault(key, usual);
                    var other = run.stack().profile().testbed().getOrDefault(key, usual);
                    if (!mine.equals(other)) {
                        throw new Problem(
                                "it asks for the " + key + " '" + mine + "', and the release for '" + other + "'",
                                "Both versions run on one testbed. Give them the same " + key + ".");
                    }
                });
        // Java scenarios are the same code for both versions.
        if (run.planned().isEmpty()) {
            requireSameExperiments(experiments(run, release), experiments(run, plan));
        }
    }

    private static Map<String, String> experiments(RunRequest run, StackPlan plan) {
        var faults = plan.faults();
        var byName = new TreeMap<String, String>();
        run.faultSelection()
                .planned(faults, run.testbed().topology())
                .forEach(fault -> byName.put(
                        fault.name(),
                        fault.spec()
                                + faults.hold(fault).map(hold -> ", " + hold).orElse("")));
        return byName;
    }

    private static void requireSameExperiments(Map<String, String> release, Map<String, String> reference) {
        var differences = new ArrayList<String>();
        release.forEach((name, fault) -> {
            if (!reference.containsKey(name)) {
                differences.add("only the release has " + name);
            } else if (!reference.get(name).equals(fault)) {
                differences.add(
                        name + " is " + fault + " in the release, and " + reference.get(name) + " in the reference");
            }
        });
        reference.keySet().stream()
                .filter(name -> !release.containsKey(name))
                .forEach(name -> differences.add("only the reference has " + name));
        if (!differences.isEmpty()) {
            throw new Problem(
                    "the two versions have different experiments:\n  " + String.join("\n  ", differences),
                    "Select by name the experiments that are the same in both, and run the others without --against.");
        }
    }

    /** Pulls or builds its images. */
    public ResolvedVersion resolve(ResolvedVersion release, Progress progress) {
        try {
            var images = plan.ensureImages(request.profile(), progress);
            for (var name : release.request().flavours().images().keySet()) {
                var upstream = Image.UPSTREAM_PREFIX + name;
                if (release.images().containsKey(upstream) && !images.containsKey(upstream)) {
                    throw new Problem(
                            "it would run a substitute for " + name + ", unlike the release",
                            "Add --against-image " + name + "=REFERENCE.");
                }
            }
            return new ResolvedVersion(request, plan, images);
        } catch (Problem unavailable) {
            throw named(unavailable);
        }
    }

    /** Says in what the versions differ, and warns if they do not. */
    public void announce(ResolvedVersion release, ResolvedVersion reference, Console console) {
        var manifests = release.contents().sameAs(reference.contents());
        var images = release.builds().equals(reference.builds());
        var line = "the reference " + identity.name() + " has " + (manifests ? "the same" : "other") + " manifests and "
                + (images ? "the same" : "other") + " images";
        if (manifests && images) {
            console.warn(line + " as the release, so the stack is compared with itself."
                    + " To compare two builds, use --image and --against-image");
        } else {
            console.out().println(Words.sentence(line));
        }
    }

    /** The same problem, attributed to the reference. */
    public Problem named(Problem problem) {
        return named(problem, identity, revision);
    }

    private static Problem named(
            Problem problem, RoundsFile.MeasuredReference identity, Optional<GitRevision> revision) {
        return new Problem(
                "the reference " + identity.name() + " cannot be used: "
                        + revision.map(copy -> copy.withoutCopy(problem.getMessage()))
                                .orElse(problem.getMessage()),
                problem.remedy(),
                problem);
    }

    @Override
    public void close() {
        revision.ifPresent(GitRevision::close);
    }
}
