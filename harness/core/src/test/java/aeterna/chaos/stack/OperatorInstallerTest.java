package aeterna.chaos.stack;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.fakes.FakeCluster;
import org.junit.jupiter.api.Test;

class OperatorInstallerTest {
    private static final String LIVE = "CustomResourceDefinition/dbs.example.org";
    private static final String DEFINITION =
            "---\nkind: CustomResourceDefinition\nmetadata:\n  name: dbs.example.org\n";
    private static final String OPERATOR = "---\nkind: Deployment\nmetadata:\n  name: operator\n";

    private final FakeCluster cluster = new FakeCluster();

    private String sent(String manifest) {
        var sent = new StringBuilder();
        cluster.applied = text -> {
            if (text.contains("ConfigMap")) {
                cluster.objects.put("ConfigMap/aeterna-chaos-definitions", text);
            } else {
                sent.append(text);
            }
        };
        new OperatorInstaller(cluster).apply(manifest);
        return sent.toString();
    }

    @Test
    void aDefinitionIsSkippedUntilItsTextOrItsObjectChanges() {
        var whole = DEFINITION + OPERATOR;
        for (var generation = 1; generation <= 2; generation++) {
            cluster.objects.put(LIVE, "{\"metadata\": {\"generation\": " + generation + "}}");
            assertThat(sent(whole)).isEqualTo(whole);
            assertThat(sent(whole)).isEqualTo(OPERATOR);
        }
        var upgrade = DEFINITION + "spec: {}\n";
        assertThat(sent(upgrade)).isEqualTo(upgrade);
        cluster.objects.remove(LIVE);
        assertThat(sent(upgrade)).isEqualTo(upgrade);
    }
}
