package aeterna.chaos.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import aeterna.chaos.fakes.FakePrograms;
import aeterna.chaos.fakes.FakeTime;
import aeterna.chaos.fakes.RecordedProgress;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.testbed.Image;
import aeterna.chaos.process.Invocation;
import aeterna.chaos.process.Output;
import aeterna.chaos.time.Retries;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ImagesTest {
    private static final long PLENTY = 1L << 40;

    @TempDir
    private Path temporary;

    /** What the engine holds. */
    private final Set<String> engine = Collections.synchronizedSet(new TreeSet<>());

    private final List<String> asked = new ArrayList<>();
    private final RecordedProgress progress = new RecordedProgress();
    private final FakePrograms programs =
            new FakePrograms().installed("docker", "go", "debootstrap", "unshare", "python3", "cp", "tar", "rm");
    private Map<String, String> condaMirror = Map.of();
    private Path recipes;
    private boolean registriesAnswer;
    private boolean root = true;
    private long freeBytes = PLENTY;

    @BeforeEach
    void machine() throws IOException {
        recipes = temporary.resolve("images");
        RecipeFolder.base(recipes);
        RecipeFolder.server(recipes);
        programs.when("docker image ls", invocation -> new Output(0, String.join("\n", engine), ""));
        programs.prints("docker info", temporary.toString());
        programs.when("docker import", invocation -> remember(last(invocation)));
        programs.when("docker build", invocation -> remember(after(invocation, "--tag")));
        programs.when("docker pull", invocation -> remember(last(invocation)));
        programs.prints("go env GOVERSION", "go1.27.5");
        programs.prints("go env GOCACHE", temporary.resolve("gocache").toString());
        programs.prints(
                "go list",
                "stale build ID mismatch\nstale stale dependency: a\nstale not installed but available in build cache");
        programs.when("go build", invocation -> make(after(invocation, "-o"), "runtime\nmain"));
        programs.when("tar", invocation -> make(after(invocation, "-cf"), ""));
        programs.when("python3 -m pip", invocation -> make(destination(invocation) + "/thing-1.2.whl", ""));
    }

    @Test
    void everythingMissingIsBuiltInOrder() {
        Map<String, Image> images = images(ImageMode.OFFLINE).ensure(List.of("server"), progress);

        String tag = Recipes.read(recipes).get("server").tag();
        assertThat(images).containsExactly(Map.entry("server", new Image("server", Image.Flavour.OFFLINE, tag)));
        assertThat(programs.commands().stream()
                        .map(command -> command.substring(0, Math.min(command.length(), 13))
                                .strip())
                        .filter(command ->
                                Set.of("docker import", "docker build").contains(command)))
                .containsExactly("docker import", "docker build");
        assertThat(programs.commands("docker build").get(0))
                .contains(
                        "--build-arg BASE=" + Recipes.read(recipes).get("base").tag())
                .contains("--label aeterna.chaos/recipe=server", "--cpu-shares 32768")
                .containsPattern("--build-arg TARGETARCH=(amd64|arm64)");
        assertThat(programs.commands("unshare --mount debootstrap").get(0))
                .contains("--variant=minbase", "--include=a,b", " bookworm ");
        Invocation compiling = programs.invocations().stream()
                .filter(invocation -> invocation.toString().startsWith("go build"))
                .findFirst()
                .orElseThrow();
        assertThat(compiling.environment()).containsEntry("CGO_ENABLED", "0");
        assertThat(compiling.command())
                .contains("-trimpath", "-buildvcs=false", "-tags=small", "-ldflags=-s -w", "./cmd")
                .contains("-gcflags=all=-dwarf=false");
        assertThat(compiling.directory()).contains(recipes.resolve("server/big"));
    }

    @Test
    void whatNeedsNoCompilerIsMadeWhileItWorks() throws IOException {
        RecipeFolder.plain(recipes, "plain", "from: base");
        var plain = new CountDownLatch(1);
        programs.when("docker build", invocation -> {
            String tag = after(invocation, "--tag");
            if (tag.contains("/plain:")) {
                plain.countDown();
            }
            return remember(tag);
        });
        programs.when("go build", invocation -> {
            try {
                assertThat(plain.await(10, TimeUnit.SECONDS)).isTrue();
            } catch (InterruptedException interrupted) {
                throw new IllegalStateException(interrupted);
            }
            return make(after(invocation, "-o"), "");
        });

        assertThat(images(ImageMode.OFFLINE).ensure(List.of("server", "plain"), progress))
                .hasSize(2);
    }

    @Test
    void upcomingImagesJoinABuildButDoNotCauseOne() {
        var images = images(ImageMode.OFFLINE);
        Runnable base = () -> images.ensure(List.of("base"), progress);
        images.buildingAlso(List.of("server"), base);
        assertThat(engine.remove(images.recipes().get("server").tag())).isTrue();
        images.buildingAlso(List.of("server"), base);
        assertThat(images.have(List.of("server"))).isEmpty();
    }

    @Test
    void aDebianHostPrefersMmdebstrap() {
        programs.installed(DebianBase.MERGED_USR + "/essential00.sh", "apt-get")
                .prints("apt-get indextargets", "http://mirror.example/debian/");
        images(ImageMode.OFFLINE).ensure(List.of("base"), progress);
        assertThat(programs.commands("unshare --mount mmdebstrap --hook-dir"))
                .singleElement()
                .asString()
                .endsWith("http://mirror.example/debian/");
    }

    @Test
    void aPartOfThisProgramComesWithItsLibraries() throws IOException {
        RecipeFolder.plain(
                recipes,
                "part",
                "harness: {anchor: aeterna.chaos.time.Clock, packages: [time], libraries: [slf4j-api]}");
        programs.when("docker build", invocation -> {
            assertThat(Path.of(last(invocation), "lib")).isDirectoryContaining("glob:**/aeterna-chaos.jar");
            assertThat(Path.of(last(invocation), "lib")).isDirectoryContaining("glob:**/slf4j-api-*.jar");
            return remember(after(invocation, "--tag"));
        });
        assertThat(images(ImageMode.OFFLINE).ensure(List.of("part"), progress)).hasSize(1);
    }

    @Test
    void theProgressOfACompilationCountsPackages() {
        images(ImageMode.OFFLINE).ensure(List.of("server"), progress);
        assertThat(progress.lines())
                .contains(
                        "begin image server: compiling big",
                        "at image server: compiling big 1/2 runtime",
                        "at image server: compiling big 2/2 linking",
                        "end image server: compiling big");
    }

    @Test
    void whatIsThereIsNotBuiltAgain() {
        images(ImageMode.OFFLINE).ensure(List.of("server"), progress);
        programs.forget();
        images(ImageMode.OFFLINE).ensure(List.of("server"), progress);
        assertThat(programs.commands()).allMatch(command -> command.startsWith("docker image ls"));
    }

    @Test
    void anInterruptedBuildGoesOnWhereItStopped() {
        programs.when("go build -v -trimpath -buildvcs=false -o", invocation -> {
            make(after(invocation, "-o"), "");
            return new Output(1, "", "killed in the middle");
        });
        var problem = catchThrowableOfType(
                Problem.class, () -> images(ImageMode.OFFLINE).ensure(List.of("server"), progress));
        assertThat(problem).hasMessageContaining("image server: compiling little failed");

        programs.forget();
        programs.when("go build", invocation -> make(after(invocation, "-o"), ""));
        images(ImageMode.OFFLINE).ensure(List.of("server"), progress);

        // The half-made binary did not count; the other one was kept.
        assertThat(programs.commands("go build")).hasSize(1).allMatch(command -> command.contains("little"));
    }

    @Test
    void onlyWhatChangedIsCompiledAgain() throws IOException {
        images(ImageMode.OFFLINE).ensure(List.of("server"), progress);
        programs.forget();

        Files.writeString(recipes.resolve("server/Dockerfile"), "FROM base\nRUN true\n");
        images(ImageMode.OFFLINE).ensure(List.of("server"), progress);
        assertThat(programs.commands("go build")).isEmpty();
        assertThat(programs.commands("docker build")).hasSize(1);

        Files.writeString(recipes.resolve("server/little/main.go"), "package main // changed");
        images(ImageMode.OFFLINE).ensure(List.of("server"), progress);
        assertThat(programs.commands("go build")).hasSize(1);
    }

    @Test
    void theContextHoldsBinariesAndPackages() throws IOException {
        Files.writeString(Recipes.read(recipes).get("server").folder().resolve("pom.xml"), "<project/>");
        programs.installed("mvn");
        programs.when("mvn", invocation -> make(last(invocation).replace("-DoutputDirectory=", "") + "/thing.jar", ""));
        var seen = new ArrayList<String>();
        programs.when("docker build", invocation -> {
            Path context = Path.of(last(invocation));
            try (var files = Files.walk(context)) {
                files.filter(Files::isRegularFile)
                        .map(context::relativize)
                        .map(Path::toString)
                        .forEach(seen::add);
            } catch (IOException failed) {
                throw new UncheckedIOException(failed);
            }
            return remember(after(invocation, "--tag"));
        });
        images(ImageMode.OFFLINE).ensure(List.of("server"), progress);
        assertThat(seen)
                .contains(
                        "Dockerfile", "image.yaml", "bin/big", "bin/little", "wheels/thing-1.2.whl", "jars/thing.jar");
    }

    @Test
    void condaPackagesReachTheContextOnlyIfTheyAreIntactAndFitTheMachine() throws IOException {
        var recipe = Files.createDirectory(recipes.resolve("store")).resolve("image.yaml");
        Files.writeString(recipe.resolveSibling("Dockerfile"), "FROM scratch");
        programs.when("docker build", invocation -> {
            assertThat(Path.of(last(invocation), "conda/db.conda")).hasContent("db");
            return remember(after(invocation, "--tag"));
        });
        try (var channel = new CondaChannel("db")) {
            condaMirror = channel.environment();
            var sound = "{about: a store, conda: [" + channel.packages() + "]}";
            var defects = Map.of(
                    sound.replace("sha256: ", "sha256: f"),
                    "checksum",
                    sound.replace("linux-", "osx-"),
                    "no conda-forge packages");
            for (var defect : defects.entrySet()) {
                Files.writeString(recipe, defect.getKey());
                assertThat(catchThrowableOfType(
                                Problem.class, () -> images(ImageMode.OFFLINE).ensure(List.of("store"), progress)))
                        .hasMessageContaining(defect.getValue());
            }
            Files.writeString(recipe, sound);
            images(ImageMode.OFFLINE).ensure(List.of("store"), progress);
        }
        assertThat(programs.commands("docker build")).hasSize(1);
    }

    @Test
    void aRecipeWhoseCondaPackagesAreOutOfReachGivesWayToItsAlternative() throws IOException {
        RecipeFolder.plain(recipes, "older", "from: base");
        var recipe = Files.createDirectory(recipes.resolve("store")).resolve("image.yaml");
        Files.writeString(recipe.resolveSibling("Dockerfile"), "FROM scratch");
        try (var channel = new CondaChannel("db")) {
            var text = "{about: a store, withoutConda: older, conda: [" + channel.packages() + "]}";
            Files.writeString(recipe, text);
            assertThat(store()).as("without a server").contains("/older:");

            condaMirror = channel.environment();
            Files.writeString(recipe, text.replace("linux-", "osx-"));
            assertThat(store()).as("on another platform").contains("/older:");

            Files.writeString(recipe, text);
            assertThat(store()).contains("/store:");
            condaMirror = Map.of();
            assertThat(store()).as("once it is built").contains("/store:");
        }
    }

    private String store() {
        return images(ImageMode.OFFLINE)
                .ensure(List.of("store"), progress)
                .get("store")
                .reference();
    }

    @Test
    void anEngineWithoutTheClassicBuilderUsesItsOwn() {
        programs.when(
                "docker build",
                invocation -> invocation.environment().containsKey("DOCKER_BUILDKIT")
                        ? new Output(1, "", "ERROR: the legacy builder has been removed")
                        : remember(after(invocation, "--tag")));
        assertThat(images(ImageMode.OFFLINE).ensure(List.of("server"), progress))
                .containsKey("server");
        assertThat(programs.commands("docker build")).hasSize(2);
    }

    @Test
    void aFailedStepSaysWhatItSaidLastAndWhereTheRestIs() {
        programs.fails("go list", "line 1\nline 2\ndial tcp: lookup registry: no such host");
        var problem = catchThrowableOfType(
                Problem.class, () -> images(ImageMode.OFFLINE).ensure(List.of("server"), progress));
        assertThat(problem)
                .hasMessageContaining("image server: fetching the Go modules of big failed: 'go' exited with code 1")
                .hasMessageContaining("line 2\n");
        assertThat(problem.remedy())
                .contains("registry seems to be unreachable")
                .contains("server-big-modules.log");
        assertThat(temporary.resolve("cache/log/server-big-modules.log"))
                .content()
                .contains("line 1", "$ go list");
        assertThat(progress.lines()).anyMatch(line -> line.startsWith("failed image server: fetching"));
    }

    @Test
    void autoPrefersAnUpstreamImageThatIsThere() {
        engine.add("example.org/server:v1");
        assertThat(images(ImageMode.AUTO).ensure(List.of("server"), progress))
                .containsEntry("server", new Image("server", Image.Flavour.REAL, "example.org/server:v1"));
        assertThat(asked).isEmpty();
        assertThat(programs.commands("docker build")).isEmpty();
    }

    @Test
    void autoPullsWhereTheRegistryAnswers() {
        registriesAnswer = true;
        assertThat(images(ImageMode.AUTO)
                        .ensure(List.of("server"), progress)
                        .get("server")
                        .flavour())
                .isEqualTo(Image.Flavour.REAL);
        assertThat(asked).containsExactly("example.org");
    }

    @Test
    void autoBuildsWhereTheRegistryIsSilent() {
        assertThat(images(ImageMode.AUTO)
                        .ensure(List.of("server"), progress)
                        .get("server")
                        .flavour())
                .isEqualTo(Image.Flavour.OFFLINE);
        assertThat(programs.commands("docker pull")).isEmpty();
    }

    @Test
    void realNamesTheImageThatIsMissing() {
        var problem =
                catchThrowableOfType(Problem.class, () -> images(ImageMode.REAL).ensure(List.of("server"), progress));
        assertThat(problem).hasMessageContaining("example.org/server:v1 (server)");
        assertThat(programs.commands("docker build")).isEmpty();
    }

    @Test
    void realBuildsWhatHasNoUpstream() throws IOException {
        RecipeFolder.plain(recipes, "tool", "");
        assertThat(images(ImageMode.REAL)
                        .ensure(List.of("tool"), progress)
                        .get("tool")
                        .flavour())
                .isEqualTo(Image.Flavour.OFFLINE);
    }

    @Test
    void offlineIgnoresAnUpstreamImageThatIsThere() {
        engine.add("example.org/server:v1");
        assertThat(images(ImageMode.OFFLINE).have(List.of("server"))).isEmpty();
    }

    @Test
    void theDefaultRegistrysNamesAreTheEnginesOwn() throws IOException {
        RecipeFolder.plain(recipes, "tool", "real: docker.io/library/busybox:1.37.0");
        engine.add("busybox:1.37.0");
        assertThat(images(ImageMode.AUTO).have(List.of("tool"))).containsKey("tool");
    }

    @Test
    void lookingTakesOneCall() {
        images(ImageMode.AUTO).have(List.of("server", "base"));
        assertThat(programs.commands()).hasSize(1);
    }

    @Test
    void aMachineWithoutDockerIsToldSo() {
        programs.removed("docker");
        var problem =
                catchThrowableOfType(Problem.class, () -> images(ImageMode.AUTO).have(List.of("server")));
        assertThat(problem).hasMessage("the docker command is not installed");
    }

    @Test
    void anEngineThatDoesNotAnswerIsToldApartFromOneThatIsForbidden() {
        programs.fails("docker image ls", "Cannot connect to the Docker daemon. Is it running?");
        var gone =
                catchThrowableOfType(Problem.class, () -> images(ImageMode.AUTO).have(List.of("server")));
        assertThat(gone).hasMessageContaining("does not respond: Cannot connect");

        programs.fails("docker image ls", "permission denied while trying to connect");
        var forbidden =
                catchThrowableOfType(Problem.class, () -> images(ImageMode.AUTO).have(List.of("server")));
        assertThat(forbidden.remedy()).contains("docker group");
    }

    @Test
    void aFullDiskIsSeenBeforeAnythingIsDone() {
        freeBytes = 1L << 30;
        var problem = catchThrowableOfType(
                Problem.class, () -> images(ImageMode.OFFLINE).ensure(List.of("server"), progress));
        assertThat(problem).hasMessageContaining("1.0 GiB are free and ").hasMessageContaining("GiB needed");
        assertThat(programs.commands("go build")).isEmpty();
    }

    @Test
    void onlyLargeDependenciesNeedGibibytesOfDisk() {
        recipes = Path.of("images").toAbsolutePath();
        freeBytes = 1L << 30;

        assertThat(images(ImageMode.OFFLINE).ensure(List.of("netops"), progress))
                .containsKey("netops");

        var problem = catchThrowableOfType(
                Problem.class, () -> images(ImageMode.OFFLINE).ensure(List.of("coredns"), progress));
        assertThat(problem).hasMessageContaining("3.5 for Go's caches");
    }

    @Test
    void aGoThatIsTooOldFetchesANewOneWithoutRoot() {
        root = false;
        engine.add(Recipes.read(recipes).get("base").tag());
        programs.prints("go env GOVERSION", "go1.22.2");
        programs.fails("go mod download golang.org/toolchain", "no such host");
        var problem = catchThrowableOfType(
                Problem.class, () -> images(ImageMode.OFFLINE).ensure(List.of("server"), progress));
        assertThat(problem).hasMessageStartingWith("go mod download golang.org/toolchain@");
    }

    @Test
    void onlyRootMakesADebianTree() {
        root = false;
        var problem = catchThrowableOfType(
                Problem.class, () -> images(ImageMode.OFFLINE).ensure(List.of("base"), progress));
        assertThat(problem).hasMessageContaining("requires root");
    }

    private Images images(ImageMode mode) {
        var cache = new BuildCache(temporary.resolve("cache"));
        var retries = new Retries(new FakeTime());
        var builder = new Builder(
                new GoCompiler(
                        programs,
                        cache,
                        new GoToolchain(programs, Map.of("HOME", temporary.toString())),
                        new CondaForge(programs, condaMirror, retries),
                        Platform.ofHost()),
                folder -> new DiskSpace.HostDisk("disk", freeBytes),
                root);
        RegistryProbe registries = host -> {
            asked.add(host);
            return registriesAnswer;
        };
        return new Images(
                Recipes.read(recipes), mode, programs, cache, registries, builder, new HubMirror(""), retries);
    }

    private Output remember(String reference) {
        engine.add(reference);
        return new Output(0, "Step 1/1 : FROM x", "");
    }

    private static Output make(String file, String out) {
        try {
            Files.writeString(Path.of(file), "made");
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
        return new Output(0, out, "");
    }

    private static String after(Invocation invocation, String flag) {
        return invocation.command().get(invocation.command().indexOf(flag) + 1);
    }

    private static String last(Invocation invocation) {
        return invocation.command().getLast();
    }

    private static String destination(Invocation invocation) {
        return invocation.command().stream()
                .filter(argument -> argument.startsWith("--dest="))
                .findFirst()
                .orElseThrow()
                .substring("--dest=".length());
    }
}
