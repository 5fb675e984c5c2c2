package aeterna.chaos.aeterna;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.aeterna.deploy.StackSources;
import aeterna.chaos.aeterna.plan.ManifestAudit;
import aeterna.chaos.audit.rules.AuditRules;
import aeterna.chaos.fakes.FakeCluster;
import aeterna.chaos.fakes.FakeMachines;
import aeterna.chaos.fakes.FakeTime;
import aeterna.chaos.stack.Component;
import aeterna.chaos.stack.Profile;
import aeterna.chaos.stack.StackDefinition;
import aeterna.chaos.topology.TopologyFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PartnerGatewayTest {
    private static final Path FOLDER = Path.of("stack");
    private static final Profile RECOMMENDED = Profile.read(FOLDER, "recommended");
    private static final Profile PARTNERS = Profile.read(FOLDER, "partners");

    private final FakeCluster cluster = new FakeCluster();

    private static List<String> images(Profile profile) {
        return StackDefinition.images(AeternaStack.DEFINITION.deployedBy(profile), Set.of());
    }

    private AeternaStack stack(Profile profile) {
        return new AeternaStack(new StackSources(FOLDER, StackImages.OPERATORS)
                .settings(cluster.on(new FakeMachines("node-1")), profile, StackImages.of(), new FakeTime()));
    }

    @Test
    void isThereOnlyWhereAProfileAsksForIt() {
        assertThat(stack(RECOMMENDED).components()).extracting(Component::id).doesNotContain(PartnerGateway.ID);
        assertThat(stack(RECOMMENDED).manifests().objects())
                .extracting(object -> object.get("metadata").get("name").text())
                .doesNotContain("aeterna-partner-gateway");

        assertThat(stack(PARTNERS).component(PartnerGateway.class).endpoints()).hasToString("[partner-gateway]");
        assertThat(stack(PARTNERS).stateless()).contains("aeterna-partner-gateway");
        assertThat(images(PARTNERS)).isEqualTo(images(RECOMMENDED));
    }

    @Test
    void itsManifestsAreSound() {
        var objects = stack(PARTNERS).manifests().objects();
        assertThat(objects.stream()
                        .filter(object ->
                                object.get("metadata").get("name").text().equals("aeterna-partner-gateway"))
                        .map(object -> object.get("kind").text()))
                .containsExactlyInAnyOrder("Deployment", "PodDisruptionBudget", "Service");
        for (var name : List.of("three-zones", "two-zones")) {
            var topology = new TopologyFile(Path.of("kind-config")).read(name);
            assertThat(new ManifestAudit(AuditRules.all()).of(objects, topology))
                    .allMatch(PARTNERS.expected().on(topology)::has);
        }
    }

    @Test
    void waitsForWhatItNeedsAndForNothingElse() {
        assertThat(AeternaStack.DEFINITION.withNeeds(PartnerGateway.ID))
                .containsExactly("postgres", "pooler", "qdrant", "cache", "api", "partner-gateway");

        var stack = stack(PARTNERS);
        var steady = stack.steadyWithNeeds(stack.component(PartnerGateway.class));
        assertThat(steady.look().seen()).startsWith("endpoint postgres accepts no connection");

        assertThat(stack.steadyWithNeeds(stack.qdrant()).look().seen()).isEqualTo("aeterna-qdrant is not deployed");
    }
}
