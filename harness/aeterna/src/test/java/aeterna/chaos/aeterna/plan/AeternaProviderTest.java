package aeterna.chaos.aeterna.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.aeterna.deploy.RealFlavours;
import aeterna.chaos.fakes.FakeCluster;
import aeterna.chaos.fakes.FakePrograms;
import aeterna.chaos.fakes.ForeignTestbed;
import aeterna.chaos.plan.FlavourChoice;
import aeterna.chaos.session.Harness;
import aeterna.chaos.session.Stacks;
import aeterna.chaos.session.TestbedDefaults;
import aeterna.chaos.stack.Component;
import aeterna.chaos.stack.Profile;
import aeterna.chaos.time.Timekeeper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AeternaProviderTest {
    @Test
    void theBuiltInStackIsInspectedInItsDefaultProfileWhereNoneIsDeployed() {
        var stack = new Harness(Path.of("").toAbsolutePath(), "any", new FakePrograms(), Map.of())
                .plan(FlavourChoice.none(), Optional.empty())
                .deployedOn(new ForeignTestbed(new FakeCluster()), Timekeeper.system());
        assertThat(stack.profile().name()).isEqualTo(AeternaPlan.PROFILE);
        assertThat(Stacks.isStack(stack.getClass())).isTrue();
        assertThat(stack.components()).extracting(Component::id).contains("postgres", "api");
    }

    @Test
    void customStacksGetTheLocalBuildsOfItsOperators() {
        var postgres = RealFlavours.read(Path.of("stack")).get("postgres");
        var recipes = Stacks.localBuilds(Path.of(""));

        assertThat(recipes.apply(postgres.operator().orElseThrow())).contains("cloudnative-pg");
        assertThat(recipes.apply(postgres.images().get("postgres"))).contains("postgresql-18");
        assertThat(recipes.apply("nginx:1")).isEmpty();
    }

    @Test
    void aMalformedChangeIsRejectedBeforeATestbedIsRequested(@TempDir Path stack) throws IOException {
        Files.writeString(
                Files.createDirectory(stack.resolve("profiles")).resolve("p.yaml"), "changes: [{remov: Service/a}]");
        var profile = Profile.read(stack, "p");

        assertThatThrownBy(() -> TestbedDefaults.request(Path.of(""), profile, "any", "", "", remark -> {}))
                .hasMessageContainingAll("p.yaml:1", "remov");
    }
}
