package aeterna.chaos.fault;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.cluster.ObjectId;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.fakes.FakeWorld;
import aeterna.chaos.manifest.KubernetesFields;
import aeterna.chaos.manifest.ManifestJson;
import aeterna.chaos.manifest.PodTemplates;
import aeterna.chaos.yaml.Yaml;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HeldRolloutTest {
    private final Map<String, PodStatus> running = new TreeMap<>();
    private final List<String> deleted = new ArrayList<>();
    private ObjectId id;

    private final FakeWorld world = new FakeWorld() {
        @Override
        public List<PodStatus> pods() {
            return List.copyOf(running.values());
        }

        @Override
        public void deletePod(String namespace, String pod, String uid, Optional<Duration> grace) {
            deleted.add(pod);
            running.remove(pod);
        }
    };

    private HeldRollout workload(String kind, String spec, Optional<Integer> leastReady) {
        var object =
                new ManifestJson(KubernetesFields.ofRelease()).of(Yaml.parse("workload", """
            apiVersion: apps/v1
            kind: %s
            metadata: {name: db, namespace: shop, annotations: {deprecated.daemonset.template.generation: new}}
            spec: {replicas: 3, %s}
            status: {updateRevision: new, currentRevision: new, availableReplicas: 3, desiredNumberScheduled: 3, numberAvailable: 3}
            """.formatted(kind, spec)));
        world.storedObjects.put(object);
        id = ObjectId.of(object);
        List.of("db-8", "db-9", "db-10").forEach(name -> pod(name, "old", true));
        return new HeldRollout(world, id, leastReady);
    }

    private void pod(String name, String revision, boolean ready) {
        var labels = Map.of(
                id.kind().equals("DaemonSet") ? "pod-template-generation" : "controller-revision-hash", revision);
        running.put(
                name,
                new PodStatus("shop", name, "node", "Running", ready, false, name, 0, "", labels, id.toString(), ""));
    }

    @ParameterizedTest
    @ValueSource(strings = {"StatefulSet", "DaemonSet"})
    void eachPodIsDeletedWhenTheLastOneIsReady(String kind) {
        var rollout = workload(kind, "updateStrategy: {type: OnDelete}", Optional.empty());

        for (var name : List.of("db-10", "db-9", "db-8")) {
            deleted.clear();
            assertThat(rollout.advance()).isPresent();
            rollout.advance();
            pod(name, "new", false);
            rollout.advance();
            assertThat(deleted).containsExactly(name);
            pod(name, "new", true);
        }

        assertThat(rollout.advance()).isEmpty();
    }

    @Test
    void standbysGoBeforeTheOnlyReadyPod() {
        var rollout = workload("StatefulSet", "updateStrategy: {type: OnDelete}", Optional.of(1));
        pod("db-8", "old", false);
        pod("db-9", "old", false);

        for (var step = 0; step < 3; step++) {
            rollout.advance();
            pod(deleted.get(step), "new", false);
        }

        assertThat(deleted).containsExactly("db-9", "db-8", "db-10");
    }

    @ParameterizedTest
    @CsvSource({"StatefulSet, 'updateStrategy: {rollingUpdate: {partition: 2}}'", "Deployment, 'paused: true'"})
    void aPartitionOrAPauseIsLifted(String kind, String spec) {
        var rollout = workload(kind, spec, Optional.empty());

        assertThat(rollout.advance()).isPresent();

        assertThat(PodTemplates.replacesItsPods(
                        Yaml.parse("live", world.storedObjects.all.get(id).toString())))
                .isTrue();
        assertThat(deleted).isEmpty();
    }

    @Test
    void anOperatorsWorkloadIsLeftToIt() {
        var rollout = workload("StatefulSet", "updateStrategy: {type: OnDelete}", Optional.empty());
        world.storedObjects
                .all
                .get(id)
                .withObject("metadata")
                .withArray("ownerReferences")
                .addObject();

        assertThat(rollout.advance()).isEmpty();
        assertThat(deleted).isEmpty();
    }
}
