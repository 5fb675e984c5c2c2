package aeterna.chaos.image;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.fakes.FakePrograms;
import aeterna.chaos.fakes.FakeTime;
import aeterna.chaos.fakes.RecordedProgress;
import aeterna.chaos.process.Invocation;
import aeterna.chaos.process.Output;
import aeterna.chaos.time.Retries;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.apache.commons.io.FileUtils;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GoCompilerTest {
    @TempDir
    private Path temporary;

    private final FakePrograms programs = new FakePrograms().installed("go");
    private final RecordedProgress progress = new RecordedProgress();

    @BeforeEach
    void go() {
        programs.prints("go env GOVERSION", "go1.27.5");
        programs.prints("go list", "");
        programs.when("go build", GoCompilerTest::made);
    }

    @Test
    void whatCondaForgeHasCompiledIsNotCompiledHere() throws IOException {
        try (var channel = new CondaChannel("one", "two")) {
            var compiled = compile(channel, channel.packages());
            assertThat(compiled.resolve("one.conda")).hasContent("one");
            assertThat(compiled.resolve("two.conda")).hasContent("two");
        }
        assertThat(programs.commands("go build")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "micromamba, {\"channel_alias\": \"URL\"}",
        "mamba, {\"channel_alias\": \"URL\"}",
        "conda, channel_alias: URL"
    })
    void packagesComeFromTheServerOfAnInstalledTool(String tool, String answer) throws IOException {
        try (var channel = new CondaChannel("one")) {
            programs.installed(tool)
                    .prints(
                            tool + " config",
                            answer.replace("URL", channel.environment().get("CONDA_CHANNEL_ALIAS")));
            assertThat(compile(Map.of(), channel.packages()).resolve("one.conda"))
                    .hasContent("one");
        }
    }

    @Test
    void withoutAToolOrAMirrorTheProgramIsCompiled() throws IOException {
        try (var channel = new CondaChannel("one")) {
            assertThat(compile(Map.of(), channel.packages())).isDirectoryContaining("glob:**/packed");
        }
        assertThat(progress.lines()).anyMatch(line -> line.contains("Install micromamba"));
    }

    @Test
    void aDownloadThatFailsTwiceCompilesNothing() throws IOException {
        try (var channel = new CondaChannel("one")) {
            channel.failures.set(2);
            assertThat(compile(channel, channel.packages()).resolve("one.conda"))
                    .hasContent("one");
        }
    }

    @Test
    void whatCondaForgeLacksIsCompiledAndTheReasonTold() throws IOException {
        try (var channel = new CondaChannel("one")) {
            assertThat(compile(channel, channel.packages().replace("one.conda", "gone.conda")))
                    .isDirectoryContaining("glob:**/packed")
                    .isDirectoryNotContaining("glob:**.conda");
        }
        assertThat(progress.lines())
                .anyMatch(line -> line.contains("compiling packed locally") && line.contains("404"));
    }

    @Test
    void aPackageThatHoldsSomethingElseIsNotTaken() throws IOException {
        try (var channel = new CondaChannel("one")) {
            assertThat(compile(channel, channel.packages().replaceAll("sha256: .", "sha256: x")))
                    .isDirectoryNotContaining("glob:**.conda");
        }
        assertThat(progress.lines()).anyMatch(line -> line.contains("does not match its SHA-256"));
    }

    @Test
    void aTruncatedPackageIsNotCached() throws IOException {
        try (var channel = new CondaChannel("one")) {
            channel.truncates = true;
            assertThat(compile(channel, channel.packages())).isDirectoryNotContaining("glob:**.conda");
        }
    }

    @Test
    void aPackageNeedsNoGoUntilItsSourcesChange() throws IOException {
        var copy = temporary.resolve("images/netops");
        FileUtils.copyDirectory(Path.of("images/netops").toFile(), copy.toFile());
        var recipes = Recipes.read(copy.getParent());
        var recipe = recipes.get("netops");
        ShippedPrograms.write(recipe, GoCompiler.forHost(programs, Map.of("HOME", temporary + "/builder")), copy);
        var user = GoCompiler.forHost(programs.removed("go"), Map.of("HOME", temporary + "/user"));

        for (var platform : Platform.ENGINES) {
            assertThat(user.targeting(platform).lacks(recipe, recipe.go().get(0)))
                    .isFalse();
            assertThat(user.targeting(platform).program(recipe, progress))
                    .isExecutable()
                    .hasContent(platform.toString());
        }
        assertThat(Recipes.read(copy.getParent()).get("netops").tag()).isEqualTo(recipe.tag());
        assertThat(ShippedPrograms.areIn(recipes)).isTrue();

        Files.writeString(copy.resolve("new.go"), "package main");
        assertThat(ShippedPrograms.areIn(recipes)).isFalse();
    }

    /** Makes the program of a recipe that names packages; the folder that it is in then. */
    private Path compile(CondaChannel channel, String packages) throws IOException {
        return compile(channel.environment(), packages);
    }

    private Path compile(Map<String, String> environment, String packages) throws IOException {
        RecipeFolder.packed(temporary, packages);
        var recipe = Recipes.read(temporary).get("packed");
        var compiler = new GoCompiler(
                programs,
                new BuildCache(temporary.resolve("cache")),
                new GoToolchain(programs, Map.of("HOME", temporary.toString())),
                new CondaForge(programs, environment, new Retries(new FakeTime())),
                Platform.ofHost());
        compiler.compile(recipe, recipe.go().get(0), progress);
        return compiler.compiled(recipe, recipe.go().get(0));
    }

    /** Writes a program whose content is its platform. */
    static Output made(Invocation build) {
        try {
            Files.writeString(
                    Path.of(build.command().get(build.command().indexOf("-o") + 1)),
                    build.environment().get("GOOS") + "-" + build.environment().get("GOARCH"));
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
        return new Output(0, "", "");
    }
}
