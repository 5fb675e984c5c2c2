package aeterna.chaos.cluster.existing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.existing.Scope.Removal;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.fakes.FakeChaosMesh.Behaviour;
import aeterna.chaos.fakes.SampleTargets;
import aeterna.chaos.fault.parts.PreparedFault;
import aeterna.chaos.model.BlastRadius;
import aeterna.chaos.model.Observation.Extent;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Progress;
import aeterna.chaos.model.Target;
import aeterna.chaos.model.testbed.Capability;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Abrupt kills through Chaos Mesh, with only the generated RBAC roles. Its own status reports are never trusted. */
class ChaosMeshTest {
    private static final Scope ABRUPTLY =
            new Scope("shop", Set.of("db-app"), Removal.of(List.of("kill-pod-abruptly[web]", "isolate-pod")));

    @TempDir
    private Path folder;

    private FakeExistingCluster staging;
    private PodStatus victim;

    @BeforeEach
    void install() {
        staging = new FakeExistingCluster(folder);
        staging.server.chaosMesh.installed = true;
        staging.server.grant(new Grant("jane", ABRUPTLY).manifest());
        victim = staging.server.pods.values().iterator().next();
    }

    @AfterEach
    void close() {
        staging.close();
    }

    /** As a run does: its clients come once the conditions are met. */
    private Testbed open() {
        var testbed = staging.provider(ABRUPTLY).up(null, Progress.none());
        staging.server.jobs.add("aeterna-chaos/chaos-probe-1");
        return testbed;
    }

    private PreparedFault prepare(Testbed testbed) {
        Target pod = random -> BlastRadius.of(List.of(victim.id()), List.of(), List.of());
        var fault = new SampleTargets(pod, pod, pod, pod, pod, "", "", "").fault("kill-pod-abruptly");
        assertThat(testbed.capabilities()).containsAll(fault.requires());
        return fault.prepare(testbed, new Random(7));
    }

    @Test
    void itKillsThePodByNameAndThenThePodIsDeleted() throws Exception {
        try (var testbed = open()) {
            var prepared = prepare(testbed);
            assertThat(prepared.witness().look().seen()).isEqualTo(Extent.NOTHING);
            prepared.inject(new BackoffTime());
            assertThat(prepared.witness().look().seen()).isEqualTo(Extent.LANDED);
        }
        var name = staging.server.chaosMesh.made.keySet().iterator().next();
        assertThat(staging.server.acts)
                .containsExactly(
                        "patch podchaos aeterna-chaos/" + name,
                        "delete podchaos aeterna-chaos/" + name,
                        "delete pods shop/web-5f-0");
        var object = staging.server.chaosMesh.made.get(name);
        assertThat(object.path("spec"))
                .hasToString("{\"mode\":\"all\",\"selector\":{\"pods\":{\"shop\":[\"web-5f-0\"]}},\"duration\":\"60s\","
                        + "\"action\":\"container-kill\",\"containerNames\":[\"main\"]}");
        assertThat(object.path("metadata").path("labels")).hasToString("{\"aeterna.chaos/run\":\"run-1\"}");
        assertThat(object.path("metadata")
                        .path("ownerReferences")
                        .path(0)
                        .path("uid")
                        .asString())
                .isEqualTo("job-1");
        assertThat(staging.server.chaosMesh.objects).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "LIES, success, chaos-daemon runs on node-1",
        "SAYS_GOODBYE, success, chaos-daemon runs on node-1",
        "NO_DAEMON, cannot find daemonIP on node node-1, chaos-daemon runs on node-1",
        "MISSES, that it selected no pod, kubectl annotate namespace shop chaos-mesh.org/inject=enabled"
    })
    void whatItSaysIsNotBelieved(Behaviour behaviour, String word, String remedy) {
        staging.server.chaosMesh.behaviour = behaviour;
        try (var testbed = open()) {
            var prepared = prepare(testbed);
            assertThatThrownBy(() -> prepared.inject(new BackoffTime()))
                    .isInstanceOf(Problem.class)
                    .hasMessageStartingWith("Chaos Mesh did not kill main of shop/web-5f-0; it reports ")
                    .hasMessageContaining(word)
                    .satisfies(
                            problem -> assertThat(((Problem) problem).remedy()).contains(remedy));
        }
        assertThat(staging.server.acts).noneMatch(act -> act.startsWith("delete pods"));
        assertThat(staging.server.chaosMesh.objects).isEmpty();
        assertThat(staging.server.pods).containsKey(victim.uid());
    }

    @Test
    void itIsHeldToTheSameRulesAsDeletion() {
        try (var testbed = open()) {
            var prepared = prepare(testbed);
            staging.server.deployments.put("shop/web", 4);
            assertThatThrownBy(() -> prepared.inject(new BackoffTime())).hasMessageContaining("would be unavailable");
            staging.server.namespaces.put("shop", Map.of());
            assertThatThrownBy(() -> prepared.inject(new BackoffTime())).hasMessageContaining("has no label");
        }
        assertThat(staging.server.acts).isEmpty();
    }

    @Test
    void withoutTheClientsJobItWouldOutliveTheRun() {
        try (var testbed = open()) {
            var prepared = prepare(testbed);
            staging.server.jobs.clear();
            assertThatThrownBy(() -> prepared.inject(new BackoffTime()))
                    .hasMessageContaining("cannot identify the Job of this run");
        }
        assertThat(staging.server.chaosMesh.made).isEmpty();
        assertThat(staging.server.pods).containsKey(victim.uid());
    }

    @Test
    void withoutItOrTheRightsToItNothingIsKilledAbruptly() {
        staging.server.grant(new Grant("jane", FakeExistingCluster.SHOP).manifest());
        assertThat(capabilities()).isEmpty();
        staging.server.grantAll();
        assertThat(capabilities()).containsExactlyInAnyOrder(Capability.POD_KILL, Capability.POD_NETWORK);
        staging.server.chaosMesh.installed = false;
        assertThat(capabilities()).isEmpty();
        assertThatThrownBy(this::open).hasMessageContaining("Chaos Mesh: not installed");
    }

    private Set<Capability> capabilities() {
        try (var testbed = staging.provider(ABRUPTLY).find("").orElseThrow()) {
            return testbed.capabilities();
        }
    }

    /** Nothing is made for it. */
    @Test
    void whatTheOwnersWebhookSaysToItsObjectsIsHeardBeforeARun() {
        staging.server.chaosMesh.objection = "no chaos on Fridays";
        assertThatThrownBy(this::open)
                .hasMessageContaining("admission: a PodChaos for killing pods abruptly is refused: no chaos on Fridays;"
                        + " a NetworkChaos for isolating pods is refused: no chaos on Fridays");
        staging.server.chaosMesh.objection = "";
        open().close();
        assertThat(staging.server.chaosMesh.made).isEmpty();
        assertThat(staging.server.acts).isEmpty();
        assertThat(staging.server.asked)
                .filteredOn(asked -> asked.verb().equals("patch"))
                .extracting(asked -> asked.resource() + "/" + asked.name())
                .contains("podchaos/dry-run", "networkchaos/dry-run");
    }

    @Test
    void whatARunHasLeftIsRemovedOrNamed() throws Exception {
        staging.server.chaosMesh.behaviour = Behaviour.HANGS;
        try (var testbed = open()) {
            prepare(testbed).inject(new BackoffTime());
        }
        staging.server.jobs.clear();
        assertThatThrownBy(this::open).hasMessageContaining("Chaos Mesh: an earlier run left PodChaos/kill-");
        var told = new ArrayList<String>();
        try (var api = staging.connect()) {
            var mesh = new ChaosMesh(api);
            assertThatThrownBy(() -> mesh.heal(new BackoffTime(), told::add))
                    .hasMessageStartingWith("Chaos Mesh did not finish removing PodChaos/kill-");
            staging.server.chaosMesh.behaviour = Behaviour.OBEYS;
            mesh.heal(new BackoffTime(), told::add);
            assertThat(mesh.left()).isEmpty();
        }
        assertThat(told).singleElement().asString().startsWith("removed PodChaos/kill-");
    }
}
