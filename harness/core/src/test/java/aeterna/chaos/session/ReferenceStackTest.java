package aeterna.chaos.session;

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
import aeterna.chaos.wiring.RunRequest;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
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
        git("add", ".");
        git(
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
                "first");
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
        return ReferenceStack.read(run, Harness.of(run, programs, environment).plan(wanted), programs, environment);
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
    void aStackFileThatTheRevisionLacksIsNamed() throws IOException {
        stack = Files.copy(stack, stack.resolveSibling("new.yaml"));
        assertThatThrownBy(() -> contents("HEAD")).hasMessageEndingWith("the commit has no my site/new.yaml");
        assertThat(files(cache)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "crash:, death:, only the release has death",
        "crash:, death:, only the reference has crash",
        "abruptly, gracefully, crash is {kill-pod-gracefully",
        "deploy:, #, no 'deploy' key"
    })
    void versionsThatCannotBeComparedAreRefused(String from, String to, String message) throws IOException {
        edit("stack.yaml", from, to);
        assertThatThrownBy(() -> contents("HEAD")).isInstanceOf(Problem.class).hasMessageContaining(message);
    }

    @Test
    void onlyTheSelectedExperimentsMustBeTheSame() throws IOException {
        edit("stack.yaml", "promises:", "  stop: {fault: {kill-pod-gracefully: {workload: web}}}\npromises:");
        try (var reference = read("HEAD", Map.of("nginx", "web:1"), "crash")) {
            assertThat(reference.request().flavours().images()).containsEntry("nginx", "web:1");
        }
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
