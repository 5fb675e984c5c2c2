package aeterna.chaos.aeterna.plan.checks;

import static aeterna.chaos.aeterna.plan.checks.ChecklistItem.Standing.MET;
import static aeterna.chaos.aeterna.plan.checks.ChecklistItem.Standing.NOT_MET;
import static aeterna.chaos.aeterna.plan.checks.ChecklistItem.Standing.UNKNOWN;
import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.audit.Manifests;
import aeterna.chaos.topology.TopologyFile;
import aeterna.chaos.yaml.Yaml;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChecklistTest {
    private static final String SPREAD = """
        [{maxSkew: 1, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: DoNotSchedule,
          labelSelector: {matchLabels: {%s}}}]\
        """;

    private static final String SOUND = workload("Deployment", "aeterna")
            + workload("StatefulSet", "qdrant")
            + """
            apiVersion: postgresql.cnpg.io/v1
            kind: Cluster
            metadata: {name: db}
            spec: {instances: 3, topologySpreadConstraints: %s}
            ---
            apiVersion: postgresql.cnpg.io/v1
            kind: ScheduledBackup
            metadata: {name: nightly}
            spec: {schedule: "0 0 2 * * *", cluster: {name: db}}
            ---
            apiVersion: autoscaling/v2
            kind: HorizontalPodAutoscaler
            metadata: {name: aeterna}
            spec: {minReplicas: 3, maxReplicas: 5, scaleTargetRef: {kind: Deployment, name: aeterna}}
            ---
            apiVersion: monitoring.coreos.com/v1
            kind: PrometheusRule
            metadata: {name: alerts}
            spec: {groups: [{name: alerts, rules: [{alert: Down, expr: up == 0}]}]}
            """.formatted(SPREAD.formatted("cnpg.io/cluster: db"));

    private static String workload(String kind, String name) {
        return """
            apiVersion: apps/v1
            kind: %1$s
            metadata: {name: %2$s}
            spec:
              replicas: 3
              selector: {matchLabels: {app.kubernetes.io/name: %2$s}}
              template:
                metadata: {labels: {app.kubernetes.io/name: %2$s}}
                spec: {containers: [{name: %2$s, image: "%2$s:1"}], topologySpreadConstraints: %3$s}
            ---
            apiVersion: policy/v1
            kind: PodDisruptionBudget
            metadata: {name: %2$s}
            spec: {maxUnavailable: 1, selector: {matchLabels: {app.kubernetes.io/name: %2$s}}}
            ---
            """.formatted(kind, name, SPREAD.formatted("app.kubernetes.io/name: " + name));
    }

    private static List<ChecklistItem> answers(String manifests, String topology) {
        return Checklist.of(Manifests.of(
                Yaml.parseAll("test", manifests), new TopologyFile(Path.of("kind-config")).read(topology)));
    }

    @Test
    void whatOnlyAFailureTellsNamesItsScenario() {
        assertThat(answers(SOUND, "three-zones"))
                .extracting(ChecklistItem::standing)
                .containsExactly(MET, UNKNOWN, MET, MET, MET, MET, UNKNOWN, UNKNOWN, MET, UNKNOWN);
        assertThat(answers(SOUND, "three-zones"))
                .allMatch(
                        item -> (item.standing() == UNKNOWN) == item.scenario().isPresent())
                .flatExtracting(item -> item.scenario().stream().toList())
                .allMatch(name -> Path.of("scenarios/java/aeterna/chaos/scenarios", name + ".java")
                        .toFile()
                        .exists());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "2 | instances: 3 | instances: 2 | PostgreSQL can run only 2",
                "3 | maxUnavailable: 1, selector: {matchLabels: {app.kubernetes.io/name: qdrant}} | selector:"
                        + " {matchLabels: {app: x}} | qdrant",
                "4 | topologySpreadConstraints: | spread: | share a node or a zone: aeterna, qdrant",
                "5 | topology.kubernetes.io/zone | kubernetes.io/hostname | no pod is spread over zones",
                "6 | HorizontalPodAutoscaler | ConfigMap | no HorizontalPodAutoscaler",
                "7 | ScheduledBackup | Publication | no backup is scheduled",
                "8 | up == 0 | kube_pod_gone > 0 | Down",
                "8 | alert: Down | record: down | 0 alerts",
            })
    void whatIsMissingIsNamed(int item, String there, String instead, String because) {
        assertThat(SOUND).contains(there);

        var answer = answers(SOUND.replace(there, instead), "three-zones").get(item);

        assertThat(answer.standing()).isEqualTo(NOT_MET);
        assertThat(answer.because()).contains(because);
        assertThat(answer).hasToString("not met  " + answer.text() + ": " + answer.because());
    }

    @Test
    void ofReplicasThoseCountForWhichThereIsRoom() {
        var apart = SOUND.replace("containers: [{name: qdrant", """
            affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution:
              [{topologyKey: topology.kubernetes.io/zone, labelSelector: {matchLabels: {app.kubernetes.io/name: qdrant}}}]}},
            containers: [{name: qdrant\
            """);

        assertThat(answers(apart, "three-zones").get(2).standing()).isEqualTo(MET);
        assertThat(answers(apart, "two-zones").get(2))
                .hasToString("not met  " + answers(apart, "two-zones").get(2).text() + ": Qdrant can run only 2");
    }
}
