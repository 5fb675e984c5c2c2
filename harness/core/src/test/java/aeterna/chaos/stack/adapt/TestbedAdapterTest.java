package aeterna.chaos.stack.adapt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.cluster.Refusal;
import aeterna.chaos.cluster.state.NodeStatus;
import aeterna.chaos.fakes.FakeCluster;
import aeterna.chaos.fakes.FakeMachines;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.model.Zone;
import aeterna.chaos.yaml.Yaml;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TestbedAdapterTest {
    private static final String PRODUCTION = """
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: db}
        spec:
          volumeClaimTemplates: [{spec: {storageClassName: gp3}}]
          template:
            spec:
              priorityClassName: gold
              nodeSelector: {pool: db}
              containers: [{resources: {requests: {cpu: 16, memory: 64Gi}}}]
        """;

    private static final String SMALL = "{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {}}";
    private static final String POLICY = "MutatingAdmissionPolicy/aeterna-chaos-allocatable";
    private static final String CLOUD_CLASS =
            "{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: gp3}, provisioner: ebs.csi.aws.com}";

    private final FakeCluster cluster = new FakeCluster();
    private final TestbedAdapter adapter = new TestbedAdapter(cluster.on(new FakeMachines()));

    TestbedAdapterTest() {
        label(Map.of());
        report("4");
        cluster.applied = text -> Yaml.parseAll("applied", text).forEach(object -> {
            if (KubeObjects.kind(object).equals("Node")) {
                label(object.textsAt("metadata", "labels"));
            } else {
                cluster.objects.put(KubeObjects.id(object), object.document());
            }
        });
        cluster.deleted = text ->
                Yaml.parseAll("deleted", text).forEach(object -> cluster.objects.remove(KubeObjects.id(object)));
    }

    private void label(Map<String, String> applied) {
        var labels = new HashMap<>(applied);
        labels.put(Zone.LABEL, "zone-a");
        cluster.nodes.put("node-1", new NodeStatus("node-1", true, "", "", "", labels, false, ""));
    }

    private void report(String cpus) {
        cluster.objects.put(
                "Node/node-1", "status: {capacity: {cpu: 4, memory: 16Gi}, allocatable: {cpu: " + cpus + "}}");
    }

    private Adaptations adapt(String... manifests) {
        return adapter.adaptTo(Yaml.parseAll("app.yaml", String.join("\n---\n", manifests)));
    }

    @Test
    void suppliesAndRecordsWhatProductionValuesName() {
        var first = adapt(PRODUCTION);

        assertThat(cluster.objects).containsKeys("PriorityClass/gold", POLICY);
        assertThat(cluster.objects.get("StorageClass/gp3")).contains("rancher.io/local-path", "WaitForFirstConsumer");
        assertThat(cluster.nodes.get("node-1").labels()).containsEntry("pool", "db");
        assertThat(Adaptations.of(cluster).statements())
                .containsExactly(
                        "StorageClass gp3 (node-local volumes)",
                        "PriorityClass gold (value 0)",
                        "node label pool=db (node-1)",
                        "512 CPUs and 4Ti allocatable on each node (capacity is not tested)");
        assertThat(adapt(PRODUCTION)).isEqualTo(first);
    }

    @Test
    void waitsUntilTheNodesReportTheirRaisedResources() {
        var adaptations = adapt(PRODUCTION);
        assertThat(adapter.pending(adaptations)).isPresent();
        assertThat(cluster.acts).contains("resubmit node-1");

        report("512");

        assertThat(adapter.pending(adaptations)).isEmpty();
    }

    @Test
    void aStackThatNeedsNothingChangesNothing() {
        assertThat(adapt(SMALL).statements()).isEmpty();
        assertThat(cluster.acts).isEmpty();
    }

    @Test
    void theNextStackDoesNotInheritAdaptations() {
        adapt(PRODUCTION);

        adapt(SMALL);

        assertThat(Adaptations.of(cluster).statements()).isEmpty();
        assertThat(cluster.objects).doesNotContainKeys("StorageClass/gp3", "PriorityClass/gold", POLICY);
        assertThat(cluster.nodes.get("node-1").labels()).containsOnlyKeys(Zone.LABEL);
    }

    @Test
    void theResourcesStayRaisedWhileLargePodsOfAnEarlierStackRun() {
        adapt(PRODUCTION);
        cluster.pod("earlier", "db-0", "node-1", Map.of());
        cluster.objects.put(
                "Pod/db-0", "{apiVersion: v1, kind: Pod, spec: {containers: [{resources: {requests: {cpu: 16}}}]}}");

        assertThat(adapt(SMALL)).isEqualTo(new Adaptations(List.of(), List.of(), List.of(), Map.of(), true, List.of()));
        assertThat(cluster.objects).containsKey(POLICY);
    }

    @Test
    void classesThatOthersCreatedAreLeftAlone() {
        cluster.objects.put("StorageClass/gp3", "{}");

        var adaptations =
                adapt(PRODUCTION, "{apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: gold}}");
        adapt(SMALL);

        assertThat(adaptations.storageClasses()).isEmpty();
        assertThat(adaptations.priorityClasses()).isEmpty();
        assertThat(cluster.objects).containsEntry("StorageClass/gp3", "{}");
    }

    @Test
    void findsTheClassesOfOperatorsResourcesButNotThoseOfStaticVolumes() {
        var adaptations = adapt(
                """
            apiVersion: example.org/v1
            kind: Database
            spec:
              priorityClassName: system-invented
              storage: {storageClass: fast}
              volumes: [{type: persistent-claim, class: logs}, {class: none}, {storageClassName: ""}, {storageClassName: manual}]
            """,
                "{apiVersion: v1, kind: PersistentVolume, spec: {storageClassName: manual}}",
                "{apiVersion: v1, kind: ConfigMap, data: {storageClass: text}}");

        assertThat(adaptations.storageClasses()).containsExactly("fast", "logs");
        assertThat(adaptations.priorityClasses()).isEmpty();
    }

    @Test
    void aDefinedClassGetsLocalVolumesUnlessItsDriverIsDeployed() {
        assertThat(adapt(PRODUCTION, CLOUD_CLASS, "{kind: CSIDriver, metadata: {name: ebs.csi.aws.com}}")
                        .localClasses())
                .isEmpty();

        var adaptations = adapt(PRODUCTION, CLOUD_CLASS);

        assertThat(adaptations.localClasses()).containsExactly("gp3");
        assertThat(cluster.objects).doesNotContainKey("StorageClass/gp3");
        assertThat(cluster.objects.get("MutatingAdmissionPolicy/aeterna-chaos-local-volumes"))
                .contains("gp3");
        report("512");
        cluster.refusals.put("aeterna-chaos-probe", new Refusal("provisioner", "Required value"));
        assertThat(adapter.pending(adaptations)).isPresent();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "replicas: 3, resources: {requests: {cpu: 1, memory: 4Gi}} | false",
                "replicas: 4, template: {resources: {requests: {cpu: 1}}} | true",
                "instances: 3, resources: {requests: {memory: 5Gi}} | true",
                "resources: {requests: {cpu: 4}} | true",
                "resources: {limits: {cpu: 8}} | true",
                "resources: {requests: {cpu: 100m}, limits: {cpu: 8}} | false",
                "resources: {requests: {cpu: many}} | false"
            })
    void raisesTheResourcesOnlyIfTheStackDoesNotFitOnOneNode(String spec, boolean raised) {
        assertThat(adapt("{apiVersion: example.org/v1, kind: Database, spec: {" + spec + "}}")
                        .allocatable())
                .isEqualTo(raised);
    }

    @Test
    void countsThePodsThatAnAutoscalerMayAdd() {
        assertThat(adapt(
                                SMALL.replace("{}", "{template: {resources: {requests: {cpu: 500m}}}}"),
                                "{kind: HorizontalPodAutoscaler, spec: {scaleTargetRef: {name: web}, maxReplicas: 20}}")
                        .allocatable())
                .isTrue();
    }

    @Test
    void aTestbedWithoutThePolicyApiIsToBeRecreated() {
        cluster.refusals.put("kind: MutatingAdmissionPolicy", new Refusal("kind", "there is no kind"));

        assertThatThrownBy(() -> adapt(PRODUCTION)).hasMessageContaining("earlier version");
    }

    @Test
    void sharesTheVolumesOfReadWriteManyClaimsUnlessTheStackProvidesThem() {
        var claim =
                "{apiVersion: v1, kind: PersistentVolumeClaim, spec: {accessModes: [ReadWriteMany], storageClassName: efs}}";
        var volume = "{apiVersion: v1, kind: PersistentVolume, spec: {storageClassName: standard}}";
        var policy = "MutatingAdmissionPolicy/aeterna-chaos-shared-volumes";

        assertThat(adapt(claim, volume).sharedClasses()).containsExactly("local-path", "efs");
        assertThat(cluster.objects).containsKey(policy);

        assertThat(adapt(PRODUCTION).sharedClasses()).isEmpty();
        assertThat(cluster.objects).doesNotContainKey(policy);
    }
}
