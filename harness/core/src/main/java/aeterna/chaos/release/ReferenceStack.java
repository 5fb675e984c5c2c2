package aeterna.chaos.release;

import aeterna.chaos.console.Console;
import aeterna.chaos.custom.source.ChartDependencies;
import aeterna.chaos.custom.source.GitRepository;
import aeterna.chaos.custom.source.GitRevision;
import aeterna.chaos.model.Activity;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Progress;
import aeterna.chaos.model.testbed.Image;
import aeterna.chaos.plan.ReleaseChart;
import aeterna.chaos.plan.StackPlan;
import aeterna.chaos.report.RoundsFile;
import aeterna.chaos.session.CustomRequest;
import aeterna.chaos.session.ExperimentsRequest;
import aeterna.chaos.session.Harness;
import aeterna.chaos.session.ResolvedVersion;
import aeterna.chaos.session.StackRequest;
import aeterna.chaos.session.Stacks;
import aeterna.chaos.session.TestbedDefaults;
import aeterna.chaos.session.TestbedSetup;
import aeterna.chaos.stackfile.StackFile;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The version that {@code --against} names, read and checked without Docker.
 *
 * @param revision the copy that it was read from; empty for a stack file or a chart
 * @param changes the files in which the working tree differs from that copy
 * @param removed the selected experiments that the release no longer has
 */
public record ReferenceStack(
        RoundsFile.MeasuredReference identity,
        StackRequest request,
        StackPlan plan,
        Optional<GitRevision> revision,
        Optional<ChangedFiles> changes,
        Set<String> removed)
        implements AutoCloseable {
    /**
     * Throws a {@link Problem} if it is unknown or invalid, or cannot be compared with the release.
     *
     * @param reports the directory of the reports, which belongs to neither version
     * @param unpairedWith compares the release's experiments with those of a plan
     */
    public static ReferenceStack read(
            ReferenceRequest wanted,
            StackRequest release,
            Harness harness,
            Path reports,
            Function<StackPlan, UnpairedExperiments> unpairedWith) {
        requireDeployable(release);
        var chart = release.flavours().chart();
        if (chart.isEmpty() && !wanted.values().isEmpty()) {
            throw new Problem("--against-values needs --chart", "Add --chart PATH, or omit --against-values.");
        }
        // The file that describes the release. Without one, the harness's own manifests are compared.
        var described = release.own()
                .map(custom -> Path.of(custom.file().location()))
                .or(() -> chart.map(ReleaseChart::path))
                .map(path -> path.toAbsolutePath().normalize());
        var revision = revision(
                wanted.source(),
                described
                        .map(path -> Files.isDirectory(path) ? path : path.getParent())
                        .orElse(harness.home()),
                harness);
        if (revision.isEmpty() && described.isEmpty()) {
            throw new Problem(
                    "--against names the file " + wanted.source() + ", but this run tests the built-in stack",
                    "Add --stack FILE or --chart PATH, or specify a git revision.");
        }
        var identity = identity(wanted.source(), revision);
        try {
            var home = described.isPresent()
                    ? harness.home()
                    : revision.orElseThrow()
                            .copyOf(harness.home().resolve("stack"))
                            .getParent();
            var request = described
                    .map(path -> chart.isPresent()
                            ? otherChart(release, chart(wanted.source(), path, revision), wanted.values())
                            : custom(release, wanted.source(), revision))
                    .orElseGet(() -> builtIn(release, home))
                    .withImages(wanted.images());
            var plan = harness.plan(request, home);
            requireComparable(release, request, plan);
            var unpaired = unpairedWith.apply(plan);
            var inputs =
                    Stream.of(release, request).flatMap(ReferenceStack::inputs).toList();
            return new ReferenceStack(
                    new RoundsFile.MeasuredReference(
                            identity.name(),
                            identity.id(),
                            unpaired.ofRelease(),
                            release.own().isPresent() && promises(release).equals(promises(request))),
                    request,
                    plan,
                    revision,
                    revision.map(copy -> ChangedFiles.of(copy, inputs, reports, release.builds())),
                    unpaired.removed());
        } catch (Problem invalid) {
            revision.ifPresent(GitRevision::close);
            throw named(invalid, identity, revision);
        }
    }

    /** Empty for a stack file or a chart. A revision comes first, because a program that is called main must not hide the branch. */
    private static Optional<GitRevision> revision(String source, Path within, Harness harness) {
        var isPath = new File(source).isFile() || new File(source, "Chart.yaml").isFile();
        var repository = GitRepository.around(within, harness.programs());
        var commit = repository.flatMap(found -> found.commit(source));
        if (commit.isPresent()) {
            return Optional.of(GitRevision.export(repository.orElseThrow(), commit.get(), harness.cache()));
        }
        if (isPath) {
            return Optional.empty();
        }
        throw repository
                .map(found -> new Problem(
                        "unknown revision '" + source + "': it is neither a stack file nor a commit of " + found.root(),
                        "Check its spelling, or fetch it: `git fetch origin BRANCH:refs/remotes/origin/BRANCH`."
                                + " In GitHub Actions, set fetch-depth: 0 for actions/checkout."))
                .orElseGet(
                        () -> new Problem(
                                "--against '" + source + "' is not a file, and git finds no repository at " + within,
                                "Specify another stack file, or keep the stack in a git repository that `git status` can read."));
    }

    private static Map<String, List<String>> promises(StackRequest stack) {
        return stack.own().orElseThrow().file().promiseTexts();
    }

    /** The files that describe a version, apart from manifests and charts. */
    private static Stream<Path> inputs(StackRequest stack) {
        var file = stack.own().map(CustomRequest::file);
        return Stream.of(
                        file.map(own -> Path.of(own.location())).stream(),
                        file.flatMap(StackFile::source).stream()
                                .flatMap(deploy -> deploy.localSources().stream())
                                .flatMap(source -> source.values().stream()),
                        stack
                                .experiments()
                                .map(added -> Path.of(added.file().section().file()))
                                .stream(),
                        stack.flavours().chart().stream().flatMap(chart -> chart.values().stream()))
                .flatMap(paths -> paths);
    }

    private static Path chart(String source, Path ofRelease, Optional<GitRevision> revision) {
        var chart = revision.map(copy -> copy.copyOf(ofRelease)).orElseGet(() -> Path.of(source));
        revision.ifPresent(copy -> new ChartDependencies(copy).complete(chart));
        return chart;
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

    private static StackRequest custom(StackRequest release, String source, Optional<GitRevision> revision) {
        var experiments = release.experiments().map(ExperimentsRequest::file);
        return StackRequest.own(
                revision.map(copy -> new RevisionStackFile(
                                        copy, release.own().orElseThrow().file(), experiments)
                                .read())
                        .orElseGet(() -> StackFile.read(Path.of(source), experiments)),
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

    private static void requireComparable(StackRequest release, StackRequest request, StackPlan plan) {
        requireDeployable(request);
        plan.validate();
        // A stack file's timers describe production as it is now, so the release's apply to both versions.
        if (request.own().isPresent()) {
            return;
        }
        Map.of("timers", TestbedDefaults.TIMERS, "topology", TestbedDefaults.TOPOLOGY)
                .forEach((key, usual) -> {
                    var mine = request.profile().testbed().getOrDefault(key, usual);
                    var other = release.profile().testbed().getOrDefault(key, usual);
                    if (!mine.equals(other)) {
                        throw new Problem(
                                "it asks for the " + key + " '" + mine + "', and the release for '" + other + "'",
                                "Both versions run on one testbed. Give them the same " + key + ".");
                    }
                });
    }

    /** Pulls or builds the images of both versions, and says in what they differ. */
    public VersionDifference resolve(TestbedSetup setup, Progress progress, Console console) {
        setup.times().begin(Activity.IMAGES);
        var release = setup.selected().forUpgrade(progress);
        var reference = resolve(release, progress);
        setup.times().begin(Activity.TESTBED);
        console.out()
                .println("The reference " + identity.name() + " has "
                        + (release.deploysSameAs(reference) ? "the same" : "other") + " manifests and "
                        + (release.builds().equals(reference.builds()) ? "the same" : "other") + " images.");
        return new VersionDifference(release, reference, changes);
    }

    ResolvedVersion resolve(ResolvedVersion release, Progress progress) {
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
            return new ResolvedVersion(request, plan, images).forUpgrade(progress);
        } catch (Problem unavailable) {
            throw named(unavailable);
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
