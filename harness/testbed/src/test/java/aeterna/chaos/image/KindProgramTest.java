package aeterna.chaos.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.fakes.FakePrograms;
import aeterna.chaos.fakes.RecordedProgress;
import aeterna.chaos.model.Problem;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KindProgramTest {
    @TempDir
    private Path state;

    private final FakePrograms programs = new FakePrograms().installed("docker", "go", "kind");
    private KindProgram kind;

    @BeforeEach
    void machine() {
        programs.prints("go env GOVERSION", "go1.27.5");
        kind = new KindProgram(programs, Map.of("HOME", state.toString()));
    }

    private Path require() {
        var images = Images.of(Path.of(""), ImageMode.OFFLINE, programs, Map.of("XDG_CACHE_HOME", state.toString()));
        return kind.require(images, new RecordedProgress());
    }

    @Test
    void theMachinesOwnIsUsedWhereItIsNewEnough() {
        programs.prints("kind version", "kind v0.31.0 go1.25.5 linux/amd64");
        assertThat(require()).isEqualTo(Path.of("/usr/bin/kind"));
        assertThat(kind.outlook()).contains("v0.31.0, /usr/bin/kind");
        programs.prints("kind version", "kind v1.0.0 go1.30.0 linux/amd64");
        assertThat(require()).isEqualTo(Path.of("/usr/bin/kind"));
    }

    @Test
    void anOlderOneIsPassedOverForOneThatIsBuilt() {
        programs.prints("kind version", "kind v0.20.0 go1.20.4 linux/amd64");
        assertThat(kind.outlook()).contains("kind on the PATH is v0.20.0, older than v0.31: --provider kind builds it");
        var tag = Recipes.read(Path.of("images")).get(KindProgram.RECIPE).tag();
        programs.prints("docker image ls", tag);
        programs.prints("docker create", "container-1");
        assertThat(require()).isNotEqualTo(Path.of("/usr/bin/kind")).hasFileName("kind");
    }

    @Test
    void aMacDoesNotGetTheLinuxProgramOfTheImage() {
        programs.removed("kind").when("go build", GoCompilerTest::made);
        programs.prints(
                "docker image ls",
                Recipes.read(Path.of("images")).get(KindProgram.RECIPE).tag());
        kind = new KindProgram(GoCompiler.forHost(programs, Map.of("HOME", state.toString()))
                .targeting(new Platform("darwin", "arm64")));

        assertThat(require()).hasContent("darwin-arm64");
    }

    @Test
    void withoutGoTheMessageNamesBoth() {
        programs.removed("go");
        programs.prints("kind version", "kind v0.20.0 go1.20.4 linux/amd64");
        assertThat(kind.outlook()).isEmpty();
        assertThatThrownBy(this::require)
                .isInstanceOf(Problem.class)
                .hasMessage("kind on the PATH is v0.20.0, but v0.31 or newer is needed; Go is not available to"
                        + " build it");
        programs.removed("kind");
        assertThatThrownBy(this::require)
                .isInstanceOf(Problem.class)
                .hasMessage("kind is not on the PATH; Go is not available to build it");
    }
}
