package aeterna.chaos.observe;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.fakes.FakeCluster;
import aeterna.chaos.fakes.FakeMachines;
import java.util.Set;
import org.junit.jupiter.api.Test;

class StackSecretsTest {
    @Test
    void onlyPermittedSecretsAreReadByName() {
        var cluster = new FakeCluster();
        cluster.objects.put("Secret/db", "{kind: Secret, data: {password: dHVsaXA=, token: c2hvcA==}}");
        cluster.objects.put("Secret/other", "{kind: Secret, data: {password: cm9zZQ==}}");
        try (var secrets = new StackSecrets()) {
            secrets.follow(cluster.on(new FakeMachines("node-1")), "shop", Set.of("db", "missing"));
            assertThat(secrets.mask().of("tulip rose shop")).isEqualTo("[redacted] rose shop");
        }
    }
}
