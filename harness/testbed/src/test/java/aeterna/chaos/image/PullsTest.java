package aeterna.chaos.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import aeterna.chaos.fakes.FakePrograms;
import aeterna.chaos.fakes.FakeTime;
import aeterna.chaos.fakes.RecordedProgress;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.testbed.Image;
import aeterna.chaos.process.Output;
import aeterna.chaos.time.Retries;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Pulls that fail from a registry that answers. */
class PullsTest {
    @TempDir
    private Path folder;

    private final FakePrograms programs = new FakePrograms().installed("docker");

    private Image serverAfter(int failures) throws IOException {
        var recipes = folder.resolve("images");
        RecipeFolder.base(recipes);
        RecipeFolder.server(recipes);
        var pulls = new AtomicInteger();
        programs.when(
                "docker pull",
                invocation -> pulls.incrementAndGet() > failures
                        ? new Output(0, "", "")
                        : new Output(1, "", "toomanyrequests"));
        programs.when(
                "docker image ls",
                invocation -> new Output(0, pulls.get() > failures ? "example.org/server:v1" : "", ""));
        return new Images(
                        Recipes.read(recipes),
                        ImageMode.AUTO,
                        programs,
                        new BuildCache(folder),
                        host -> true,
                        null,
                        new HubMirror(""),
                        new Retries(new FakeTime()))
                .ensure(List.of("server"), new RecordedProgress())
                .get("server");
    }

    @Test
    void twoFailuresChangeNothing() throws IOException {
        assertThat(serverAfter(2).flavour()).isEqualTo(Image.Flavour.REAL);
    }

    @Test
    void theThirdEndsTheCommandWithTheEnginesWordsAndBuildsNoSubstitute() {
        var problem = catchThrowableOfType(Problem.class, () -> serverAfter(3));

        assertThat(problem)
                .hasMessage(
                        "example.org/server:v1 cannot be pulled, although its registry is reachable: toomanyrequests");
        assertThat(problem.remedy())
                .contains("docker login", "TESTCONTAINERS_HUB_IMAGE_NAME_PREFIX", "--image-source offline");
        assertThat(programs.commands("docker pull")).hasSize(3);
    }

    @Test
    void withoutPullsEveryMissingImageIsNamed() {
        programs.prints("docker image ls", "");
        var resolver = new ImageResolver(
                programs,
                new HubMirror(""),
                new Retries(new FakeTime()),
                new ConfigDigests(programs, new BuildCache(folder)),
                false);

        var problem = catchThrowableOfType(Problem.class, () -> resolver.requireObtainable(List.of("web:1", "db:2")));

        assertThat(problem).hasMessageContainingAll("web:1", "db:2");
        assertThat(programs.commands("docker pull")).isEmpty();
    }
}
