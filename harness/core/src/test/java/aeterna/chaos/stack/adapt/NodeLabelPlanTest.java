package aeterna.chaos.stack.adapt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.model.Zone;
import aeterna.chaos.yaml.Yaml;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NodeLabelPlanTest {
    private final Map<String, Map<String, String>> nodes = new HashMap<>();

    NodeLabelPlanTest() {
        nodes.put("control", new HashMap<>());
        List.of("a1", "a2", "b1", "b2").forEach(this::worker);
    }

    private void worker(String name) {
        nodes.put(name, new HashMap<>(Map.of(Zone.LABEL, name.substring(0, 1), "kubernetes.io/os", "linux")));
    }

    private static String affinity(String expressions) {
        return "nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: ["
                + expressions + "]}]}}";
    }

    private static String requiring(String expressions) {
        return "affinity: {" + affinity(expressions) + "}";
    }

    private String planned(String... podSpecs) {
        var objects = Arrays.stream(podSpecs)
                .map(spec -> Yaml.parse(
                        "app.yaml",
                        "{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {template: {spec: {"
                                + spec + "}}}}"))
                .toList();
        return new TreeMap<>(new NodeLabelPlan(nodes, NodeSelection.in(objects)).added()).toString();
    }

    @Test
    void compatibleSelectorsGetEveryWorker() {
        assertThat(planned(
                        "nodeSelector: {pool: web, kubernetes.io/os: linux}",
                        requiring("{key: ssd, operator: Exists}")))
                .isEqualTo(
                        "{a1={pool=web, ssd=true}, a2={pool=web, ssd=true}, b1={pool=web, ssd=true}, b2={pool=web, ssd=true}}");
    }

    @Test
    void poolsShareEachZoneEvenly() {
        List.of("a3", "a4").forEach(this::worker);

        assertThat(planned("nodeSelector: {disk: hdd, pool: web}", "nodeSelector: {disk: ssd, pool: db}"))
                .isEqualTo(
                        "{a1={disk=hdd, pool=web}, a2={disk=ssd, pool=db}, a3={disk=hdd, pool=web}, a4={disk=ssd, pool=db},"
                                + " b1={disk=hdd, pool=web}, b2={disk=ssd, pool=db}}");
    }

    @Test
    void aPodThatAvoidsAPoolKeepsAWorkerInEachZone() {
        assertThat(planned(requiring("{key: pool, operator: NotIn, values: [db]}"), "nodeSelector: {pool: db}"))
                .isEqualTo("{a1={pool=db}, b1={pool=db}}");
    }

    @Test
    void morePoolsThanAZoneHasWorkersAreRefused() {
        assertThatThrownBy(
                        () -> planned("nodeSelector: {pool: a}", "nodeSelector: {pool: b}", "nodeSelector: {pool: c}"))
                .hasMessageContainingAll("app.yaml:1", "'web'", "pool=c", "a1 has pool=a; a2 has pool=b");
    }

    @Test
    void aChoiceOfValuesJoinsAPoolThatIsNeededAnyway() {
        assertThat(planned(requiring("{key: pool, operator: In, values: [spare, web]}"), "nodeSelector: {pool: web}"))
                .isEqualTo("{a1={pool=web}, a2={pool=web}, b1={pool=web}, b2={pool=web}}");
    }

    @Test
    void theTopologysLabelsAreNeitherChangedNorCopied() {
        nodes.get("a2").put("pool", "db");

        assertThat(planned("nodeSelector: {pool: db}")).isEqualTo("{}");
        assertThat(planned("nodeSelector: {pool: db, disk: ssd}")).isEqualTo("{a2={disk=ssd}}");
        assertThat(planned("nodeSelector: {pool: web}")).isEqualTo("{a1={pool=web}, b1={pool=web}, b2={pool=web}}");
    }

    @Test
    void aPodThatIsPinnedToAZoneStaysThere() {
        assertThat(planned("nodeSelector: {pool: db, topology.kubernetes.io/zone: b}"))
                .isEqualTo("{b1={pool=db}, b2={pool=db}}");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "topology.kubernetes.io/zone",
                "topology.kubernetes.io/region",
                "failure-domain.beta.kubernetes.io/zone",
                "topology.ebs.csi.aws.com/zone",
                "availability-zone",
                "kubernetes.io/hostname",
                "kubernetes.io/arch",
                "kubernetes.io/os",
                "node-role.kubernetes.io/master"
            })
    void whereAndWhatANodeIsAreNeverInvented(String key) {
        assertThat(planned("nodeSelector: {pool: web, " + key + ": other}")).isEqualTo("{}");
    }

    @Test
    void aSelectionThatContradictsItselfGetsNothing() {
        assertThat(planned("nodeSelector: {pool: a}, " + requiring("{key: pool, operator: In, values: [b]}")))
                .isEqualTo("{}");
    }

    @Test
    void anOperatorsResourceIsReadLikeAPod() {
        var cluster = Yaml.parse(
                "db.yaml",
                "{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, spec: {affinity: {nodeSelector: {pool: db}, "
                        + affinity("{key: generation, operator: Gt, values: ['5']}") + "}}}");

        assertThat(new NodeLabelPlan(nodes, NodeSelection.in(List.of(cluster))).added())
                .hasSize(4)
                .containsEntry("b2", Map.of("pool", "db", "generation", "6"));
    }
}
