package aeterna.chaos.custom.source;

import aeterna.chaos.model.Problem;
import aeterna.chaos.process.Invocation;
import aeterna.chaos.yaml.Yaml;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.lang3.ArrayUtils;

/**
 * Gives a revision's charts the dependencies that git ignores. {@code helm dependency build} would refuse a repository that the user has
 * not added, and download what the working tree has already.
 */
public record ChartDependencies(GitRevision revision) {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    /** Completes a chart in the revision's copy. Any other path is left alone. */
    public void complete(Path chart) {
        complete(chart, new HashSet<>());
    }

    private void complete(Path chart, Set<Path> seen) {
        if (!chart.startsWith(revision.tree())
                || !Files.isRegularFile(chart.resolve("Chart.yaml"))
                || !seen.add(chart)) {
            return;
        }
        for (var dependency : dependencies(chart)) {
            var name = dependency.get("name").text();
            var version = dependency.textAt("version").orElse("");
            var repository = dependency.textAt("repository").orElse("");
            var charts = chart.resolve("charts");
            if (repository.isEmpty() || has(charts, name)) {
                complete(charts.resolve(name), seen);
            } else if (repository.startsWith("file://")) {
                // The working tree's archive has the release's templates.
                var source =
                        chart.resolve(repository.substring("file://".length())).normalize();
                complete(source, seen);
                SourceCopy.copyIfAbsent(source, charts.resolve(name));
            } else {
                var archive = charts.resolve(name + "-" + version + ".tgz");
                SourceCopy.copyIfAbsent(revision.original(archive), archive);
                if (Files.notExists(archive)) {
                    pull(repository, name, version, charts);
                }
            }
        }
    }

    /** A lock file has the exact versions. */
    private static List<Yaml> dependencies(Path chart) {
        return Stream.of("Chart.lock", "requirements.lock", "requirements.yaml", "Chart.yaml")
                .map(chart::resolve)
                .filter(Files::isRegularFile)
                .findFirst()
                .map(file -> Yaml.read(file).listAt("dependencies"))
                .orElseThrow();
    }

    private static boolean has(Path charts, String name) {
        return Stream.of(ArrayUtils.nullToEmpty(charts.toFile().list()))
                .anyMatch(file -> file.matches(Pattern.quote(name) + "(-v?\\d.*\\.tgz)?"));
    }

    private void pull(String repository, String name, String version, Path charts) {
        var location = repository.matches("https?://.*")
                ? List.of("--repo=" + repository, "--", name)
                : List.of("--", repository.replaceFirst("^(@|alias:)", "").replaceFirst("/$", "") + "/" + name);
        charts.toFile().mkdirs();
        var result = revision.repository()
                .programs()
                .capture(Invocation.of("helm", "pull", "--version=" + version, "--destination=" + charts)
                        .and(location)
                        .atMost(TIMEOUT));
        if (!result.ok()) {
            throw new Problem(
                    "its chart needs " + name + " " + version + ", which cannot be downloaded: " + result.err(),
                    "Check the access to " + repository + ", or put that version's archive into "
                            + revision.original(charts) + ".");
        }
    }
}
