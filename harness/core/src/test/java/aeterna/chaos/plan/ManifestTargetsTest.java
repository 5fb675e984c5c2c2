package aeterna.chaos.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.custom.deploy.CustomManifests;
import aeterna.chaos.custom.plan.CustomFaults;
import aeterna.chaos.fakes.FakeWorld;
import aeterna.chaos.model.Problem;
import aeterna.chaos.stackfile.StackFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ManifestTargetsTest {
    private static final String MANIFESTS = """
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: web}
        spec:
          replicas: 3
          template:
            metadata: {labels: {app: web, part: shop}}
            spec: {containers: [{name: web}]}
        ---
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: db}
        spec:
          template:
            metadata: {labels: {app: db, part: shop}}
            spec: {containers: [{name: db, volumeMounts: [{name: data, mountPath: /data/}]}]}
        ---
        {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}
        """;

    @TempDir
    private Path directory;

    private List<AimedFault> planned(String fault, String moreManifests) throws IOException {
        var file = StackFile.read(Files.writeString(directory.resolve("stack.yaml"), """
            stack: shop
            deploy: {manifests: .}
            clients: {visitor: {http: "web:80/"}}
            promises: {recoveryTime: 30s, redundancyTime: 3m}
            leaders: {main: {label: role=primary}}
            experiments:
              tried:
                fault: %s
            """.formatted(fault)));
        return new CustomFaults(file, CustomManifests.parse("app.yaml", MANIFESTS + moreManifests), false)
                .planned(new FakeWorld().topology())
                .orElseThrow();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        {kill-container: {workload: web, container: wbe}}                     | no container 'wbe'
        {kill-container: {service: web, container: db}}                       | no container 'db'
        {kill-container: {leader: main, container: dbs}}                      | no container 'dbs'
        {fill-volume: {workload: db, path: /dta}}                             | no volume at '/dta'
        {stall-disk: {label: app=web, path: /data}}                           | no volume at '/data'
        {kill-pod-abruptly: {workload: web, pick: 4}}                         | the manifests have 3
        {freeze-node: {label: part=shop, pick: 5}}                            | the manifests have 4
        {partition: {from: {workload: web}, to: {workload: db, pick: 2}}}     | the manifests have 1
        {repeatedly: {fault: {kill-pod-abruptly: {workload: db, pick: 2}}}}   | the manifests have 1
        {delay-dependency: {from: {label: part=shop}, to: {workload: db}}}    | db would be on both sides
        {latency: {from: {nodeOf: {workload: db}}, to: {node: node-0}}}       | the control-plane node
        """)
    void anExperimentThatCannotRunIsRefusedWithItsLine(String fault, String reason) {
        assertThatThrownBy(() -> planned(fault, ""))
                .isInstanceOf(Problem.class)
                .hasMessageContaining("stack.yaml:8:")
                .hasMessageContaining(reason);
    }

    @Test
    void theLineIsThatOfTheParameter() {
        assertThatThrownBy(() -> planned("\n      kill-container:\n        workload: web\n        container: wbe", ""))
                .hasMessageContaining("stack.yaml:11:");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        {kill-container: {leader: main, container: db}}     | ''
        {fill-volume: {workload: db, path: /data}}          | ''
        {kill-pod-abruptly: {label: part=shop, pick: 4}}    | ''
        {kill-pod-abruptly: {workload: web, pick: 4}}       | kind: HorizontalPodAutoscaler, spec: {scaleTargetRef: {name: web}}
        {kill-container: {workload: web, container: proxy}} | kind: MutatingWebhookConfiguration
        {kill-container: {leader: main, container: pg}}     | kind: Cluster
        """)
    void anExperimentThatMayRunIsAccepted(String fault, String object) throws IOException {
        var version = object.equals("kind: Cluster") ? "postgresql.cnpg.io/v1" : "v1";
        var manifest = "---\n{apiVersion: " + version + ", metadata: {name: a}, " + object + "}";
        assertThat(planned(fault, object.isEmpty() ? "" : manifest))
                .extracting(AimedFault::name)
                .contains("tried");
    }

    @Test
    void aLongScheduleIsToldItsLimitOfSteps() throws IOException {
        var step = "{at: 0s, fault: {kill-pod-abruptly: {workload: web}}}, ";
        assertThat(planned("{schedule: {steps: [" + step.repeat(31) + "]}}", ""))
                .isNotEmpty();
        assertThatThrownBy(() -> planned("{schedule: {steps: [" + step.repeat(32) + "]}}", ""))
                .hasMessageContaining("a schedule has at most 31 steps");
    }

    @Test
    void aRollOutOfAnArgoRolloutIsRefused() {
        var rollout =
                "---\n{apiVersion: argoproj.io/v1alpha1, kind: Rollout, metadata: {name: shop}, spec: {replicas: 2}}";

        assertThatThrownBy(() -> planned("{roll-out: {workload: shop}}", rollout))
                .hasMessageContainingAll("stack.yaml:8:", "Argo Rollout");
    }
}
