package aeterna.chaos.session;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.aeterna.plan.AeternaPlan;
import aeterna.chaos.cluster.EffectiveNodeTimers;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.fakes.FakeCluster;
import aeterna.chaos.fakes.FakePrograms;
import aeterna.chaos.fakes.ForeignTestbed;
import aeterna.chaos.model.ExperimentConditions;
import aeterna.chaos.plan.FlavourChoice;
import aeterna.chaos.plan.StackConditions;
import aeterna.chaos.session.parts.RunConditions;
import aeterna.chaos.stack.Profile;
import aeterna.chaos.topology.NodeTimersFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunConditionsTest {
    private static final Path WEBSITE = Path.of("examples/website/stack.yaml");

    private static Testbed madeWith(String timers) {
        var cluster = new FakeCluster();
        cluster.applied = manifest -> cluster.objects.put("ConfigMap/aeterna-chaos-node-timers", manifest);
        new EffectiveNodeTimers(cluster).note(new NodeTimersFile(Path.of("kind-config/node-timers.yaml")).read(timers));
        return new ForeignTestbed(cluster);
    }

    private static StackRequest custom(Path file) {
        return StackRequest.own(file, List.of(), Duration.ofMinutes(1), false);
    }

    private static StackConditions of(StackRequest request, Set<String> components, Set<String> images) {
        return new Harness(Path.of("").toAbsolutePath(), "any", new FakePrograms(), Map.of())
                .plan(request)
                .conditions(components, images, request.profile());
    }

    @Test
    void substitutesAreTheDeployedComponentsThatDoNotRunUpstreamsSoftware() {
        var aeterna = new StackRequest(
                Profile.read(Path.of("stack"), AeternaPlan.PROFILE),
                FlavourChoice.none(),
                Duration.ofMinutes(1),
                false);
        assertThat(RunConditions.onTestbed(
                        madeWith("tuned"),
                        of(
                                aeterna.with(aeterna.profile().without(Set.of("opal", "cache", "monitoring"))),
                                Set.of("postgres", "api", "qdrant"),
                                Set.of("api", "real.qdrant")),
                        List.of(),
                        List.of()))
                .isEqualTo(new ExperimentConditions(
                                "tuned",
                                Duration.ofSeconds(40),
                                Duration.ofSeconds(320),
                                List.of("Aeterna API"),
                                "",
                                "")
                        .withComponents(
                                List.of("postgres", "pooler", "qdrant", "api", "backup"),
                                List.of("cache", "monitoring", "opal"))
                        .withFaultRevision(3));
    }

    @Test
    void aCustomStackHasItsFileAndStockTimersAddNothing() {
        assertThat(RunConditions.onTestbed(
                        madeWith("stock"), of(custom(WEBSITE), Set.of("api"), Set.of()), List.of(), List.of()))
                .isEqualTo(new ExperimentConditions(
                                "stock", Duration.ZERO, Duration.ZERO, List.of(), WEBSITE.toString(), "")
                        .withFaultRevision(3));
    }

    @Test
    void anExistingClusterHasItsContextAndUnknownTimers(@TempDir Path folder) throws IOException {
        var file = Files.writeString(
                folder.resolve("stack.yaml"), Files.readString(WEBSITE).replaceAll("(?m)^deploy:.*$", ""));
        var request = custom(file).in(new CustomRequest.ClusterRequest("staging", "probe:1"));
        assertThat(request.existingCluster().orElseThrow().conditions(of(request, Set.of(), Set.of())))
                .isEqualTo(new ExperimentConditions(
                                "", Duration.ZERO, Duration.ZERO, List.of(), file.toString(), "staging")
                        .withProbes("probe:1", false));
    }
}
