package aeterna.chaos.observe;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.cluster.state.Subscription;
import aeterna.chaos.fakes.FakeWorld;
import aeterna.chaos.yaml.Yaml;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class StackSecretsTest {
    @Test
    void imagesProgramsAndTheHarnessesRecordsStayReadable() {
        var objects = """
            {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {template: {spec: {containers: [
              {name: web, image: "acme/web:9f3c1e7ab2d4", command: [python3], env: [
                {name: SIDECAR, value: "acme/web:9f3c1e7ab2d4"}, {name: KEY, value: x9Qz7Lk2pW}]}]}}}}
            ---
            {apiVersion: v1, kind: ConfigMap, metadata: {name: aeterna-chaos-images}, data: {one: "store:4be1c07d93fa"}}
            """;
        var world = new FakeWorld() {
            @Override
            public Subscription watchConfiguration(Consumer<Yaml> listener) {
                Yaml.parseAll("objects", objects).forEach(listener);
                return () -> {};
            }
        };
        var readable = "python3 in \"acme/web:9f3c1e7ab2d4\" and store:4be1c07d93fa got ";

        try (var secrets = new StackSecrets()) {
            secrets.follow(world.testbed(), "shop", Set.of());

            assertThat(secrets.mask().of(readable + "x9Qz7Lk2pW")).isEqualTo(readable + "[redacted]");
        }
    }
}
