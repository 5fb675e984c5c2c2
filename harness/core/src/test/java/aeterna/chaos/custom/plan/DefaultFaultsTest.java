package aeterna.chaos.custom.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.state.PodParts;
import aeterna.chaos.custom.deploy.CustomManifests;
import aeterna.chaos.fakes.AddressedTestbed;
import aeterna.chaos.fakes.FakeTime;
import aeterna.chaos.fakes.FakeWorld;
import aeterna.chaos.own.OwnStack;
import aeterna.chaos.plan.AimedFault;
import aeterna.chaos.plan.FaultSelection;
import aeterna.chaos.stack.StackSettings;
import aeterna.chaos.stackfile.StackFile;
import aeterna.chaos.yaml.Yaml;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DefaultFaultsTest {
    private static final String WEB = """
    {apiVersion: apps/v1, kind: Deployment, metadata: {name: admin}}
    ---
    {apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {template: {metadata: {labels: {app: web}}}}}
    ---
    {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}
    ---
    """;
    private static final String PERCONA =
            "{apiVersion: pxc.percona.com/v1, kind: PerconaXtraDBCluster, metadata: {name: orders}, spec: {pxc: {size: 3}}}";

    private final Map<String, String> objects = new HashMap<>();
    private final FakeWorld world = new FakeWorld() {
        @Override
        public Optional<String> object(String apiVersion, String kind, String namespace, String name) {
            return Optional.ofNullable(objects.get(kind + "/" + name));
        }

        @Override
        public Optional<PodParts> parts(String namespace, String pod) {
            return super.parts(namespace, pod)
                    .map(parts -> pod.contains("proxy")
                            ? new PodParts(parts.uid(), parts.containers(), Map.of(), Map.of())
                            : parts);
        }
    };
    private final Testbed testbed = AddressedTestbed.of(world.testbed());
    private OwnStack stack;

    private List<AimedFault> select(String resource, String... names) {
        var file = StackFile.read(Yaml.parse("stack.yaml", """
    stack: aeterna
    deploy: {manifests: .}
    clients: {web: {tcp: "web:80"}}
    promises: {recoveryTime: 30s, redundancyTime: 3m}
    """), Path.of("."));
        var manifests = CustomManifests.parse("app.yaml", WEB + resource);
        stack = new OwnStack(
                file,
                manifests,
                Map.of(),
                new StackSettings(testbed, OwnStack.profile(file), Map.of(), new FakeTime()));
        var faults = new CustomFaults(file, manifests, false);
        return faults.resolve(new FaultSelection(List.of(names), false).on(faults, testbed), () -> stack);
    }

    private List<String> nodesHit(AimedFault fault) {
        var random = new Random(1);
        return IntStream.range(0, 20)
                .boxed()
                .flatMap(trial -> fault.on(stack).prepare(testbed, random).planned().hit().nodes().stream())
                .toList();
    }

    @Test
    void theDatabaseAndTheClientsDeploymentAreHitByDefault() {
        assertThat(select(PERCONA))
                .extracting(AimedFault::name)
                .contains(
                        "kill-pod-abruptly[orders]", "power-off-zone[orders]", "power-off-zone[web]", "power-off-zone")
                .doesNotContain("power-off-zone[admin]");
        assertThat(select(PERCONA, "power-off-zone"))
                .extracting(AimedFault::name)
                .containsExactly("power-off-zone");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
    example.test/v1 | Vault         | nodes: [{count: 3, storage: {size: 1Gi}}]               | true
    example.test/v1 | RedisFailover | redis: {replicas: 3}                                    | true
    example.test/v1 | KafkaTopic    | replicas: 3                                             | false
    example.test/v1 | Stream        | replicas: 3, storage: file                              | false
    apps/v1         | Deployment    | template: {spec: {containers: [{image: "postgres:17"}]}} | true
    apps/v1         | Deployment    | template: {spec: {containers: [{image: "worker:1"}]}}    | false
    """)
    void onlyWhatHoldsDataGetsItsOwnNodeFaults(String version, String kind, String spec, boolean aimed) {
        var faults =
                select("{apiVersion: %s, kind: %s, metadata: {name: x}, spec: {%s}}".formatted(version, kind, spec));

        assertThat(faults.stream().anyMatch(fault -> fault.name().equals("drain-node[x]")))
                .isEqualTo(aimed);
    }

    @ParameterizedTest
    @ValueSource(strings = {"StatefulSet", "StrimziPodSet"})
    void theFaultHitsAPodWithDataWhichMustReturn(String kind) {
        world.add("data-0", "node-3", Map.of(), kind + "/data");
        world.add("proxy-0", "node-4", Map.of(), "StatefulSet/proxy");
        objects.put("Pod/data-0", "metadata: {ownerReferences: [{apiVersion: a.test/v1, kind: " + kind + "}]}");
        List.of(kind + "/data", "StatefulSet/proxy")
                .forEach(owner -> objects.put(owner, "metadata: {ownerReferences: [{name: orders}]}"));
        var fault = select(PERCONA, "power-off-node[orders]").get(0);
        var checks = fault.checks().apply(stack);

        assertThat(nodesHit(fault)).containsOnly("node-3");
        assertThat(checks).allMatch(check -> check.look().steady());
        world.takeBack("data-0");
        assertThat(checks).anyMatch(check -> !check.look().steady());
    }

    @Test
    void aDeploymentDoesNotHideADatabaseOfTheSameName() {
        world.add("web-a", "node-2", Map.of(), "ReplicaSet/web-5f");
        world.add("web-1", "node-3", Map.of(), "Cluster/web");
        var database = "{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, metadata: {name: web}}";

        assertThat(nodesHit(select(database, "power-off-node[operated_web]").get(0)))
                .containsOnly("node-3");
    }

    @Test
    void aDatabaseWithoutPodsCannotPass() {
        var fault = select(PERCONA, "power-off-node[orders]").get(0);

        assertThatThrownBy(() -> nodesHit(fault)).hasMessageContaining("no pod of orders");
    }
}
