package aeterna.chaos.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.aeterna.plan.AeternaProvider;
import aeterna.chaos.fakes.FakeCluster;
import aeterna.chaos.fakes.FakeMachines;
import aeterna.chaos.fakes.FakePrograms;
import aeterna.chaos.session.Harness;
import aeterna.chaos.session.StackRequest;
import aeterna.chaos.session.Stacks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunExpectationsTest {
    @Test
    void aCustomStackHasTheExpectationsOfBothFiles(@TempDir Path home) throws IOException {
        Files.writeString(Files.createDirectory(home.resolve("scenarios")).resolve("expected.yaml"), """
            ShopIT: {any: {any: "BROKEN: of the scenario"}}
            shop.kill-pod: {any: {any: "BROKEN: overridden"}}
            """);
        var file = Files.writeString(home.resolve("stack.yaml"), """
            stack: shop
            clients: {web: {tcp: "web:80"}}
            promises: {recoveryTime: 30s, redundancyTime: 3m}
            expected: {kill-pod: "BROKEN: of the stack file"}
            """);
        var plan = new Harness(Path.of(""), "any", new FakePrograms(), Map.of())
                .plan(StackRequest.own(file, List.of(), Duration.ofMinutes(1), false));
        var testbed = new FakeCluster().on(new FakeMachines("node-1"));

        var expectations = new RunExpectations(home, plan);

        assertThat(Stacks.builtIn()).containsInstanceOf(AeternaProvider.class);
        assertThat(expectations.of("ShopIT.survives", "shop", testbed).reason()).isEqualTo("of the scenario");
        assertThat(expectations.of("shop.kill-pod[web]", "shop", testbed).reason())
                .isEqualTo("of the stack file");
    }
}
