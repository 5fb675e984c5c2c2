package aeterna.chaos.cluster.docker.testbed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.k3s.K3s;
import aeterna.chaos.fakes.FakeCluster;
import aeterna.chaos.fakes.FakeMachines;
import aeterna.chaos.fakes.FakePrograms;
import aeterna.chaos.fakes.FakeTime;
import aeterna.chaos.fakes.FakeWorld;
import aeterna.chaos.image.ImageMode;
import aeterna.chaos.image.Recipes;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Progress;
import aeterna.chaos.session.testbed.LocalTestbeds;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeFallbackTest {
    private static final Path HOME = Path.of("").toAbsolutePath();
    private static final Recipes RECIPES = Recipes.read(HOME.resolve("images"));
    private static final String UPSTREAM = RECIPES.get("node").real().orElseThrow();
    private static final String OURS = RECIPES.get("node").tag();

    private final FakeCluster cluster = new FakeCluster();
    private final FakeMachines machines = new FakeMachines("node-1");
    private final Testbed testbed = cluster.on(machines);
    private final List<String> tried = new ArrayList<>();
    private final List<String> told = new ArrayList<>();
    private final Problem exited = new Problem("the testbed's containers did not start", "");
    private Problem withOurs;

    @TempDir
    private Path cache;

    /** Docker has both flavours of every image, so no registry is asked. */
    private Testbed make(ImageMode mode, Consumer<Runnable> withUpstream) {
        var programs = new FakePrograms()
                .installed("docker")
                .prints(
                        "docker image ls",
                        RECIPES.names().stream()
                                .map(RECIPES::get)
                                .flatMap(recipe -> Stream.concat(Stream.of(recipe.tag()), recipe.real().stream()))
                                .collect(Collectors.joining("\n")));
        Progress progress = (what, expected) -> {
            told.add(what);
            return Progress.none().begin(what, expected);
        };
        var blueprint = new LocalTestbeds(HOME, mode, programs, Map.of("XDG_CACHE_HOME", cache.toString()))
                .blueprint(new K3s(), progress);
        return new NodeFallback(blueprint, new NodeImageResults(cache, "netops:1"), progress)
                .make((materials, blameNodes) -> {
                    tried.add(materials.node().reference());
                    if (materials.node().reference().equals(UPSTREAM)) {
                        withUpstream.accept(blameNodes);
                    } else if (withOurs != null) {
                        failing(withOurs).accept(blameNodes);
                    }
                    return testbed;
                });
    }

    private static Consumer<Runnable> failing(Problem problem) {
        return blameNodes -> {
            blameNodes.run();
            throw problem;
        };
    }

    @Test
    void upstreamsNodeStaysIfItWorks() {
        assertThat(make(ImageMode.AUTO, _ -> {})).isSameAs(testbed);
        assertThat(tried).containsExactly(UPSTREAM);
        assertThat(told).isEmpty();
    }

    @Test
    void ourNodeReplacesOneThatDoesNotStart() {
        assertThat(make(ImageMode.AUTO, failing(exited))).isSameAs(testbed);
        assertThat(tried).containsExactly(UPSTREAM, OURS);
        assertThat(told)
                .satisfiesExactly(
                        cause -> assertThat(cause).contains(UPSTREAM, exited.getMessage()),
                        substitute -> assertThat(substitute).contains("this project's node image"));
    }

    @Test
    void ourNodeReplacesOneThatFailsTheSelfTest() {
        var selfTest = new TestbedSelfTest(
                cluster, machines, new FakeWorld().disks, new FakeTime(), "node-0", "node-1", "busybox");
        make(ImageMode.AUTO, blameNodes -> {
            blameNodes.run();
            // No pod ever starts in this cluster.
            selfTest.run(true, true);
        });
        assertThat(tried).containsExactly(UPSTREAM, OURS);
        assertThat(told).first().asString().contains("failed the self-test");
    }

    @Test
    void aNodeThatTheUserAskedForIsNotReplaced() {
        assertThatThrownBy(() -> make(ImageMode.REAL, failing(exited))).isSameAs(exited);
        assertThat(tried).containsExactly(UPSTREAM);
    }

    @Test
    void aFailureOfOurNodeEndsTheCommand() {
        withOurs = new Problem("no space left", "");
        assertThatThrownBy(() -> make(ImageMode.AUTO, failing(exited))).isSameAs(withOurs);
        assertThat(new NodeImageResults(cache, "netops:1").failed(UPSTREAM)).isFalse();
        assertThat(tried).containsExactly(UPSTREAM, OURS);
    }

    @Test
    void aFailureWithAnotherCauseKeepsTheNode() {
        var subnet = new Problem("no free subnet", "");
        assertThatThrownBy(() -> make(ImageMode.AUTO, blameNodes -> {
                    throw subnet;
                }))
                .isSameAs(subnet);
        assertThat(tried).containsExactly(UPSTREAM);
    }

    @Test
    void aFailureIsRememberedUntilTheImagePasses() {
        make(ImageMode.AUTO, failing(exited));
        tried.clear();
        make(ImageMode.AUTO, _ -> {});
        assertThat(told).last().asString().contains(UPSTREAM + " has failed on this machine");
        make(ImageMode.REAL, _ -> {});
        make(ImageMode.AUTO, _ -> {});
        assertThat(tried).containsExactly(OURS, UPSTREAM, UPSTREAM);
        assertThat(new NodeImageResults(cache, "netops:2").passed(UPSTREAM)).isFalse();
    }
}
