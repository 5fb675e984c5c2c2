package aeterna.chaos.image;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.fakes.FakePrograms;
import aeterna.chaos.fakes.FakeTime;
import aeterna.chaos.model.Progress;
import aeterna.chaos.model.testbed.Image;
import aeterna.chaos.process.Output;
import aeterna.chaos.time.Retries;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The alternative to upstream's node image, for a user who is not root. */
class LocalNodeTest {
    private final Recipes recipes = Recipes.read(Path.of("images"));
    private final List<String> engine = new ArrayList<>();
    private final FakePrograms programs = new FakePrograms().installed("docker");

    @TempDir
    private Path temporary;

    @Test
    void theBaseStartsFromDebiansImage() {
        images("offline").ensure(List.of("base"), Progress.none());
        assertThat(programs.commands("docker pull")).containsExactly("docker pull debian:bookworm-slim");
        assertThat(programs.commands("docker build")).singleElement().asString().contains("BASE=debian:bookworm-slim");
    }

    @Test
    void allOtherImagesStayUpstreams() {
        var node = recipes.get("node");
        engine.addAll(List.of(node.tag(), node.real().orElseThrow()));
        assertThat(images("local-node")
                        .ensure(List.of("node", "coredns"), Progress.none())
                        .values())
                .extracting(Image::flavour)
                .containsExactly(Image.Flavour.OFFLINE, Image.Flavour.REAL);
    }

    private Images images(String mode) {
        programs.when("docker image ls", invocation -> new Output(0, String.join("\n", engine), ""));
        programs.when("docker pull", invocation -> added(invocation.toString().replace("docker pull ", "")));
        programs.when("docker build", invocation -> added(recipes.get("base").tag()));
        var cache = new BuildCache(temporary);
        var retries = new Retries(new FakeTime());
        var builder = new Builder(
                new GoCompiler(
                        programs,
                        cache,
                        new GoToolchain(programs, Map.of()),
                        new CondaForge(programs, Map.of(), retries),
                        Platform.ofHost()),
                DiskSpace.HostDisks.ofMachine(),
                false);
        return new Images(
                recipes, ImageMode.of(mode), programs, cache, host -> true, builder, new HubMirror(""), retries);
    }

    private Output added(String reference) {
        engine.add(reference);
        return new Output(0, "", "");
    }
}
