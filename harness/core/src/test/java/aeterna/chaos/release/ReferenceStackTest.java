package aeterna.chaos.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.format.RunOption;
import aeterna.chaos.format.RunOptions;
import aeterna.chaos.image.ImageMode;
import aeterna.chaos.model.Problem;
import aeterna.chaos.plan.StackContents;
import aeterna.chaos.process.Invocation;
import aeterna.chaos.process.Programs;
import aeterna.chaos.process.SystemPrograms;
import aeterna.chaos.report.Reports;
import aeterna.chaos.session.StackRequest;
import aeterna.chaos.session.TestbedDefaults;
import aeterna.chaos.wiring.ReportRequest;
import aeterna.chaos.wiring.RunRequest;
import aeterna.chaos.wiring.TrialRequest;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.commons.io.FileUtils;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code --against} reads and refuses before there is a testbed. */
class ReferenceStackTest {
    private final Programs programs = new SystemPrograms(System.getenv("PATH"));
    private final Path home = Path.of("").toAbsolutePath();

    @TempDir
    private Path repository;

    @TempDir
    private Path cache;

    private Path stack;

    @BeforeEach
    void commitAStack() throws IOException {
        FileUtils.copyDirectory(
                home.resolve("examples/website").toFile(),
                repository.resolve("my site").toFile());
        stack = repository.resolve("my site/stack.yaml");
        edit(
                "stack.yaml",
                "promises:",
                "experiments:\n  crash: {fault: {kill-pod-abruptly: {workload: web}}}\npromises:");
        Files.writeString(repository.resolve(".gitattributes"), "*.yaml export-ignore\n");
        git("init");
        git("config", "core.splitIndex", "true");

        commit(repository);
    }

    private void commit(Path root) {
        git("-C", root.toString(), "add", "--all");
        git(
                "-C",
                root.toString(),
                "-c",
                "user.name=t",
                "-c",
                "user.email=t@example.org",
                "-c",
                "commit.gpgSign=false",
                "-c",
                "maintenance.auto=false",
                "commit",
                "-m",
                "next");
    }

    private void write(String name, String text) throws IOException {
        FileUtils.write(repository.resolve(name).toFile(), text, StandardCharsets.UTF_8);
    }

    private void git(String... arguments) {
        var result =
                programs.capture(Invocation.of("git").and(List.of(arguments)).in(repository));
        assertThat(result.ok()).as(result.err()).isTrue();
    }

    private void edit(String name, String from, String to) throws IOException {
        var file = stack.resolveSibling(name);
        Files.writeString(file, Files.readString(file).replace(from, to));
    }

    private ReferenceStack read(String source, Map<String, String> images, String... selected) {
        var wanted = StackRequest.own(stack, List.of(selected), Duration.ofMinutes(1), false);
        var run = new RunRequest(
                home,
                TestbedDefaults.request(home, wanted.profile(), "unused", "", "", line -> {}),
                ImageMode.OFFLINE,
                wanted,
                new TrialRequest(
                        OptionalLong.empty(),
                        2,
                        true,
                        Optional.empty(),
                        false,
                        Optional.empty(),
                        Optional.empty(),
                        Optional.of(new ReferenceRequest(source, images, List.of())),
                        RunOptions.none()),
                ReportRequest.of(new Reports(cache), "", ""),
                List.of(),
                List.of());
        var environment = Map.of("XDG_CACHE_HOME", cache.toString());
        var harness = run.harness(programs, environment);
        return ReferenceStack.read(
                run.trials().against().orElseThrow(),
                wanted,
                harness,
                cache,
                other -> run.unpaired(harness.plan(wanted), other));
    }

    private StackContents contents(String source) {
        try (var reference = read(source, Map.of())) {
            return reference.plan().contents(reference.request().profile(), Map.of());
        }
    }

    private static Map<File, Long> files(Path directory) {
        return FileUtils.listFiles(directory.toFile(), null, true).stream()
                .collect(Collectors.toMap(file -> file, File::lastModified));
    }

    @Test
    void aRevisionIsReadWithoutChangingTheRepository() throws IOException {
        var committed = contents(stack.toString());
        edit("website.yaml", "periodSeconds: 2", "periodSeconds: 9");
        var before = files(repository);

        assertThat(contents("HEAD").sameAs(committed)).isTrue();
        assertThat(contents(stack.toString()).sameAs(committed)).isFalse();
        assertThat(files(repository)).isEqualTo(before);
        assertThat(files(cache)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"v9", "HEAD~1", "--all", "^HEAD", "missing.yaml"})
    void anUnknownRevisionIsNamed(String revision) {
        assertThatThrownBy(() -> contents(revision))
                .isInstanceOf(Problem.class)
                .hasMessageStartingWith("unknown revision '" + revision + "'");
    }

    @Test
    void aBranchIsFoundUnderItsRemoteAndBehindAFileOfItsName() {
        git("update-ref", "refs/remotes/origin/pom.xml", "HEAD");

        try (var reference = read("pom.xml", Map.of())) {
            assertThat(reference.revision()).isPresent();
        }
    }

    @Test
    void aNewStackFileDescribesTheRevisionToo() throws IOException {
        var committed = contents("HEAD");
        stack = Files.copy(stack, stack.resolveSibling("new.yaml"));
        edit("website.yaml", "periodSeconds: 2", "periodSeconds: 9");

        assertThat(contents("HEAD").sameAs(committed)).isTrue();
    }

    @Test
    void aFirstDeploymentHasNoReference() throws IOException {
        FileUtils.copyDirectory(
                stack.getParent().toFile(), repository.resolve("other/chart").toFile());
        stack = Files.move(repository.resolve("other/chart/stack.yaml"), repository.resolve("other/stack.yaml"));
        Files.writeString(stack, Files.readString(stack).replace("website.yaml", "chart"));

        assertThatThrownBy(() -> contents("HEAD"))
                .isInstanceOfSatisfying(
                        Problem.class, problem -> assertThat(problem.remedy()).contains("--gate"));
        assertThat(files(cache)).isEmpty();
    }

    @Test
    void aMovedStackFileIsFound() throws IOException {
        var committed = contents("HEAD");
        git("mv", "my site", "k8s");
        stack = repository.resolve("k8s/stack.yaml");
        edit("website.yaml", "periodSeconds: 2", "periodSeconds: 9");

        assertThat(contents("HEAD").sameAs(committed)).isTrue();
    }

    @Test
    void aSubmoduleHasItsCommitOfTheRevision() throws IOException {
        var module = repository.resolve("my site/base");
        git("init", module.toString());
        Files.move(stack.resolveSibling("website.yaml"), module.resolve("website.yaml"));
        edit("stack.yaml", "website.yaml", "base/website.yaml");
        commit(module);
        commit(repository);
        var committed = contents(stack.toString());
        edit("base/website.yaml", "periodSeconds: 2", "periodSeconds: 9");
        commit(module);

        assertThat(contents("HEAD").sameAs(committed)).isTrue();
        assertThat(contents(stack.toString()).sameAs(committed)).isFalse();
    }

    @Test
    void codeIsToldFromWhatTheHarnessDeploys() throws IOException {
        write(".gitignore", "target/\n");
        write("src/gone.py", "1");
        commit(repository);
        Files.delete(repository.resolve("src/gone.py"));
        for (var file : List.of(
                "target/app.jar",
                "src/application.yaml",
                "chart/Chart.yaml",
                "chart/templates/_helpers.tpl",
                "chart/main.go")) {
            write(file, "a: b");
        }
        edit("website.yaml", "periodSeconds: 2", "periodSeconds: 9");
        edit("stack.yaml", "clients:", "# Edited\nclients:");

        try (var reference = read("HEAD", Map.of())) {
            assertThat(reference.changes())
                    .contains(new ChangedFiles(
                            List.of(
                                    "chart/Chart.yaml",
                                    "chart/templates/_helpers.tpl",
                                    "my site/stack.yaml",
                                    "my site/website.yaml"),
                            List.of("chart/main.go", "src/application.yaml", "src/gone.py"),
                            List.of()));
        }
    }

    @Test
    void codeBelowADockerfileThatNoBuildUsesIsUnbuilt() throws IOException {
        edit("stack.yaml", "clients:", "build: {nginx: {context: .., dockerfile: web/Dockerfile}}\nclients:");
        for (var directory : List.of("web", "worker", ".devcontainer")) {
            write(directory + "/Dockerfile", "FROM scratch");
        }
        commit(repository);
        for (var file : List.of("web/a.py", "worker/src/b.py", ".devcontainer/c.sh", "lib/d.py", "Dockerfile.base")) {
            write(file, "new");
        }

        try (var reference = read("HEAD", Map.of())) {
            assertThat(reference.changes().orElseThrow().unbuilt())
                    .containsExactlyInAnyOrder("worker/src/b.py", "Dockerfile.base");
        }
    }

    @Test
    void aRevisionWithoutABuildIsBuiltAsTheReleaseIsFromItsOwnSources() throws IOException {
        write(".gitignore", "wheels/\ndist/\n");
        write("Dockerfile", "FROM old");
        commit(repository);
        write("Dockerfile", "FROM new");
        write("wheels/a.whl", "download");
        write("dist/app.js", "the release's code");
        edit("stack.yaml", "clients:", "build: {nginx: {context: .., untracked: wheels}}\nclients:");

        try (var reference = read("HEAD", Map.of())) {
            var context = reference
                    .request()
                    .own()
                    .orElseThrow()
                    .file()
                    .build()
                    .builds()
                    .get(0)
                    .context();
            assertThat(context.resolve("Dockerfile")).hasContent("FROM old");
            assertThat(context.resolve("wheels/a.whl")).hasContent("download");
            assertThat(context.resolve("dist")).doesNotExist();
        }
    }

    @ParameterizedTest
    @CsvSource({"crash:, death:, website.death, website.crash", "abruptly, gracefully, website.crash,", "70s, 71s, ,"})
    void experimentsThatDifferRunOnTheReleaseAlone(String from, String to, String unpaired, String removed)
            throws IOException {
        edit("stack.yaml", from, to);

        try (var reference = read("HEAD", Map.of())) {
            assertThat(reference.identity().unpaired()).isEqualTo(unpaired == null ? Set.of() : Set.of(unpaired));
            assertThat(reference.removed()).isEqualTo(removed == null ? Set.of() : Set.of(removed));
        }
    }

    @Test
    void aNewExperimentCanBeSelected() throws IOException {
        edit("stack.yaml", "promises:", "  stop: {fault: {kill-pod-gracefully: {workload: web}}}\npromises:");

        try (var reference = read("HEAD", Map.of("nginx", "web:1"), "stop")) {
            assertThat(reference.identity().unpaired()).containsExactly("website.stop");
            assertThat(reference.removed()).isEmpty();
            assertThat(reference.request().flavours().images()).containsEntry("nginx", "web:1");
        }
    }

    @Test
    void aStackThatTheHarnessDoesNotDeployIsRefused() throws IOException {
        edit("stack.yaml", "deploy:", "#");

        assertThatThrownBy(() -> contents("HEAD")).isInstanceOf(Problem.class).hasMessageContaining("no 'deploy' key");
    }

    @Test
    void anImageThatReplacesNothingIsRefused() {
        assertThatThrownBy(() -> read("HEAD", Map.of("nginx:1", "web:1"))).hasMessageContaining("no image 'nginx:1'");
        assertThatThrownBy(() -> ReferenceRequest.of(RunOptions.none().with(RunOption.AGAINST_IMAGE, "nginx=web:1")))
                .hasMessage("--against-image needs --against");
        assertThatThrownBy(() -> ReferenceRequest.of(RunOptions.none().with(RunOption.AGAINST, "")))
                .hasMessage("--against is empty");
    }
}
