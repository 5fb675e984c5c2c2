package aeterna.chaos.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.fakes.FakePrograms;
import aeterna.chaos.model.Progress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PlatformTest {
    @TempDir
    private Path home;

    private final FakePrograms programs = new FakePrograms().installed("docker", "go", "python3");

    @Test
    void eachEngineGetsItsOwnProgramsFromOneCache() {
        programs.prints("go env GOVERSION", "go1.27.5").when("go build", GoCompilerTest::made);
        var host = GoCompiler.forHost(programs, Map.of("HOME", home.toString()));
        var builder = new Builder(host, folder -> new DiskSpace.HostDisk("disk", 1L << 40), false);
        var recipes = Recipes.read(Path.of("images"));

        Map.of("amd64", "x86_64", "arm64", "aarch64").forEach((architecture, ofWheels) -> {
            programs.forget();
            programs.prints("docker version", architecture);

            builder.build(
                    List.of(recipes.get("netops"), recipes.get("opal")),
                    recipes,
                    new EngineCommand(programs),
                    Progress.none());

            assertThat(programs.invocations())
                    .filteredOn(one -> one.toString().startsWith("go build"))
                    .extracting(one -> one.environment().get("GOARCH"))
                    .containsOnly(architecture);
            assertThat(programs.commands("python3")).singleElement().asString().contains(ofWheels);
            assertThat(programs.commands("docker build").get(0)).contains("TARGETARCH=" + architecture);
        });
    }

    @Test
    void anotherArchitectureIsRefused() {
        assertThatThrownBy(() -> Platform.ofEngine(programs.prints("docker version", "s390x")))
                .hasMessageContaining("s390x");
    }
}
