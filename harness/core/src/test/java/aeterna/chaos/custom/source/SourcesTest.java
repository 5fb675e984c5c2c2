package aeterna.chaos.custom.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.fakes.FakePrograms;
import aeterna.chaos.model.Progress;
import aeterna.chaos.process.SystemPrograms;
import aeterna.chaos.stackfile.ImageBuild;
import aeterna.chaos.yaml.Yaml;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.commons.io.FileUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SourcesTest {
    private final FakePrograms programs = new FakePrograms().installed("helm");

    @TempDir
    private Path directory;

    private void write(String name, String text) throws IOException {
        FileUtils.write(directory.resolve(name).toFile(), text, StandardCharsets.UTF_8);
    }

    @Test
    void onlyTheCopiesOfEndedProcessesAreRemoved() throws IOException {
        write("reference-999999999-1/tree/file", "");
        write("reference-of-the-user/file", "");
        try (var own = SourceCopy.in(directory)) {
            SourceCopy.removeAbandoned(directory);

            assertThat(directory.toFile().list())
                    .containsExactlyInAnyOrder(
                            "reference-of-the-user",
                            own.directory().getFileName().toString());
        }
    }

    @Test
    void aChartGetsTheDependenciesOfItsOwnRevision() throws IOException {
        write(
                "copy/tree/chart/Chart.yaml",
                "dependencies: [{name: redis, version: ^1, repository: 'https://charts.test'}]");
        write("copy/tree/chart/Chart.lock", """
            dependencies:
            - {name: helpers, version: 0.1.0, repository: "file://../helpers"}
            - {name: redis, version: 1.2.0, repository: "https://charts.test"}
            - {name: queue, version: 3.0.0, repository: "oci://charts.test/all"}
            """);
        write("copy/tree/helpers/Chart.yaml", "name: the reference's");
        write("work/chart/charts/helpers-0.1.0.tgz", "the release's");
        write("work/chart/charts/redis-1.2.0.tgz", "published");
        write("work/chart/charts/queue-4.0.0.tgz", "published");
        var revision = new GitRevision(
                "c0ffee",
                new GitRepository(directory.resolve("work"), programs),
                new SourceCopy(directory.resolve("copy")),
                List.of());
        var charts = revision.tree().resolve("chart/charts");

        new ChartDependencies(revision).complete(charts.getParent());

        assertThat(charts.toFile().list()).containsExactlyInAnyOrder("helpers", "redis-1.2.0.tgz");
        assertThat(charts.resolve("helpers/Chart.yaml")).hasContent("name: the reference's");
        assertThat(programs.commands())
                .containsExactly(
                        "helm pull --version=3.0.0 --destination=" + charts + " -- oci://charts.test/all/queue");
    }

    @Test
    void aFailedCommandShowsItsLastLinesAndLeavesTheWorkingTreeAlone() throws IOException {
        write("work/main.go", "");
        var command = "test -f main.go; touch output; seq 100; exit 7";
        var build = new ImageBuild(
                Yaml.parse("stack.yaml", "shop"),
                directory.resolve("work"),
                "Dockerfile",
                Optional.empty(),
                Map.of(),
                Optional.of(command),
                List.of(),
                false,
                false);
        var builder = new ImageBuilder(new SystemPrograms(System.getenv("PATH")), null, directory.resolve("cache"));

        assertThatThrownBy(() -> builder.build(build, List.of("shop:dev"), Progress.none()))
                .hasMessageContainingAll("exit code 7", "\n  81\n", "\n  100")
                .hasMessageNotContaining("\n  80\n");
        assertThat(directory.resolve("work").toFile().list()).containsExactly("main.go");
        assertThat(directory.resolve("cache")).isEmptyDirectory();
    }
}
