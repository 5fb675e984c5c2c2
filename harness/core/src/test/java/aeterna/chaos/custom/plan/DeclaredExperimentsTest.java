package aeterna.chaos.custom.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.existing.Scope.Removal;
import aeterna.chaos.custom.deploy.CustomManifests;
import aeterna.chaos.fakes.AddressedTestbed;
import aeterna.chaos.fakes.FakeTime;
import aeterna.chaos.fakes.FakeWorld;
import aeterna.chaos.fakes.ForeignTestbed;
import aeterna.chaos.model.BlastRadius;
import aeterna.chaos.model.Observation.Extent;
import aeterna.chaos.model.Promise;
import aeterna.chaos.model.testbed.Capability;
import aeterna.chaos.own.OwnStack;
import aeterna.chaos.plan.AimedFault;
import aeterna.chaos.plan.FaultSelection;
import aeterna.chaos.session.CustomRequest;
import aeterna.chaos.session.ExistingCluster;
import aeterna.chaos.stack.StackSettings;
import aeterna.chaos.stackfile.StackFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeclaredExperimentsTest {
    private final FakeWorld world = new FakeWorld() {
        @Override
        public Optional<String> object(String apiVersion, String kind, String namespace, String name) {
            return Optional.of(kind + "/" + name)
                    .filter("Service/db-rw"::equals)
                    .map(any -> "{spec: {selector: {role: primary}}}");
        }
    };

    private final Testbed testbed = AddressedTestbed.of(world.testbed());

    private final CustomManifests manifests = CustomManifests.parse("app.yaml", """
        {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: app}, spec: {replicas: 6}}
        ---
        {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {replicas: 4}}
        ---
        {apiVersion: apps/v1, kind: DaemonSet, metadata: {name: agent}}
        ---
        {apiVersion: v1, kind: Service, metadata: {name: app}, spec: {selector: {a: b}, ports: [{port: 80}]}}
        ---
        {apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: db-creates-its-services}}
        """);

    @TempDir
    private Path directory;

    private StackFile file;
    private CustomFaults faults;

    @BeforeEach
    void deploy() {
        world.add("db-1", "node-1", Map.of("tier", "data"), "StatefulSet/db");
        world.add("db-3", "node-3", Map.of("tier", "data", "role", "primary"), "StatefulSet/db");
        world.add("db-5", "node-5", Map.of("tier", "data"), "StatefulSet/db");
        world.add("agent-2", "node-2", Map.of("tier", "data"), "DaemonSet/agent");
    }

    private void declare(String... entries) throws IOException {
        file = StackFile.read(Files.writeString(
                directory.resolve("stack.yaml"),
                """
            stack: aeterna
            deploy: {manifests: .}
            clients: {web: {tcp: "app:80"}}
            leaders: {db: {label: role=primary}, wide: {label: role=primary, members: tier=data}}
            promises: {recoveryTime: 30s, redundancyTime: 3m}
            experiments:
            """ + String.join("\n", entries).indent(2)));
        faults = new CustomFaults(file, manifests, false);
    }

    private OwnStack stack() {
        return new OwnStack(
                file,
                manifests,
                Map.of(),
                new StackSettings(testbed, OwnStack.profile(file), Map.of(), new FakeTime()));
    }

    private List<AimedFault> select(String... names) {
        var selection = new FaultSelection(List.of(names), false);
        selection.planned(faults, testbed.topology());
        return faults.resolve(selection.on(faults, testbed), this::stack);
    }

    private BlastRadius hit(AimedFault fault) {
        return fault.on(stack()).prepare(testbed, new Random(1)).planned().hit();
    }

    @Test
    void theSectionReplacesTheDefaultFaultsWhichStillRunByName() throws IOException {
        declare(
                "kill-container: {fault: {kill-container: {leader: db, container: main}}, promises: {totalDowntime: 9s}}",
                "kill-leader: {fault: {kill-pod-gracefully: {leader: db}}}");

        assertThat(select())
                .extracting(faults::experimentName)
                .containsExactly("aeterna.kill-container", "aeterna.kill-leader");
        assertThat(select("kill-leader", "kill-container", "drain-node"))
                .extracting(AimedFault::name)
                .containsExactly("kill-leader", "kill-container", "drain-node");
        assertThat(faults.experiment(select("kill-container").get(0), stack()).promises())
                .extracting(Promise::id)
                .contains("totalDowntime");
        assertThat(faults.experiment(select("drain-node").get(0), stack()).promises())
                .isEqualTo(file.allPromises());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        {kill-container: {leader: db, container: main}}            | db-3
        {freeze-process: {followers: db, process: postgres}}       | db-1 db-5
        {fill-volume: {service: db-rw, path: /data}}               | db-3
        {lose-volume: {workload: app, pick: all}}                  | app-1 app-2 app-3 app-4 app-5 app-6
        {kill-pod-abruptly: {workload: agent}}                     | agent-2
        {kill-pod-abruptly: {label: k8s-app=kube-dns, namespace: kube-system}} | kube-system/dns
        {freeze-pod: {followers: wide}}                            | agent-2 db-1 db-5
        {roll-out: {workload: db}}                                 | db-1 db-3 db-5
        {freeze-node: {leader: db}}                                | node-3
        {freeze-node: {node: node-2}}                              | node-2
        {power-off-zone: {leader: db}}                             | node-3 node-4
        {partition-leader: {leader: db}}                           | db-1 db-3 db-5
        {partition: {from: {leader: db}, to: {workload: db}}}      | db-1 db-3 db-5
        {latency: {from: {nodeOf: {leader: db}}, to: {zone: zone-a}}} | node-1 node-2 node-3
        {cut-dependency: {from: {workload: agent}, to: {service: db-rw}}} | agent-2 db-3
        """)
    void aTargetIsFoundByItsRole(String fault, String expected) throws IOException {
        declare("one: {fault: " + fault + "}");
        var hit = hit(select().get(0));

        assertThat(Stream.concat(hit.pods().stream(), hit.nodes().stream()).map(name -> name.replace("aeterna/", "")))
                .containsExactly(expected.split(" "));
    }

    @ParameterizedTest
    @CsvSource({"minority, 2", "majority, 4", "3, 3", "one, 1"})
    void pickSaysHowMany(String pick, int pods) throws IOException {
        declare("one: {fault: {freeze-pod: {workload: app, pick: " + pick + "}}}");

        assertThat(hit(select().get(0)).pods()).hasSize(pods);
    }

    @Test
    void eachCandidateGetsItsOwnExperiment() throws IOException {
        declare("zones: {fault: {freeze-zone: {members: db, pick: each}}}");

        assertThat(select()).extracting(AimedFault::name).containsExactly("zones[1]", "zones[2]", "zones[3]");
        assertThat(select()).flatExtracting(turn -> hit(turn).zones()).containsExactly("zone-a", "zone-b", "zone-c");
        assertThat(select("zones[2]")).flatExtracting(turn -> hit(turn).zones()).containsExactly("zone-b");
        assertThatThrownBy(() -> select("zones[4]")).hasMessageContaining("unknown experiment");
    }

    @Test
    void aTurnHitsTheReplacementOfItsPodAndNoOther() throws IOException {
        declare("pods: {fault: {freeze-pod: {followers: db, pick: each}}}");
        var turns = select();

        world.takeBack("db-1");
        assertThatThrownBy(() -> hit(turns.get(0))).hasMessageContaining("nothing has taken its place");
        world.add("db-9", "node-6", Map.of(), "StatefulSet/db");
        assertThat(turns).flatExtracting(turn -> hit(turn).pods()).containsExactly("aeterna/db-9", "aeterna/db-5");
    }

    @Test
    void aSequenceOfKillsRunsInOrder() throws Exception {
        declare(
                "one: {fault: {in-sequence: {faults: [{kill-pod-gracefully: {leader: db}}, {kill-pod-gracefully: {workload: agent}}]}}}");
        var prepared = select().get(0).on(stack()).prepare(testbed, new Random(1));

        assertThat(prepared.planned().hit().pods()).containsExactly("aeterna/db-3");
        prepared.inject(new FakeTime());
        assertThat(prepared.witness().look().seen()).isEqualTo(Extent.LANDED);
        assertThat(world.pods())
                .noneMatch(pod -> List.of("uid-db-3", "uid-agent-2").contains(pod.uid()));
    }

    @Test
    void aDaemonSetPodThatNeverReturnsIsNotHealthy() throws IOException {
        declare("one: {fault: {kill-pod-abruptly: {workload: agent}}}");
        var check = select().get(0).checks().apply(stack()).get(0);

        assertThat(check.look().steady()).isTrue();
        world.takeBack("agent-2");
        assertThat(check.look().steady()).isFalse();
        world.add("agent-new", "node-2", Map.of(), "DaemonSet/agent");
        assertThat(check.look().steady()).isTrue();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        {freeze-pod: {workload: agnet}}         | the manifests have no workload
        {freeze-pod: {label: a=b}}              | no Ready pod
        {freeze-pod: {service: other}}          | does not exist
        {freeze-pod: {workload: db, pick: 4}}   | there are 3
        {freeze-node: {node: node-9}}           | there is no node
        {freeze-zone: {zone: zone-x}}           | no node in zone
        """)
    void aMissingTargetIsRefusedWithItsLine(String fault, String message) throws IOException {
        declare("one: {fault: " + fault + "}");

        assertThatThrownBy(this::select).hasMessageContainingAll("stack.yaml:7: ", message);
    }

    @Test
    void anExperimentThatTheTestbedCannotRunIsRefusedAndNotLeftOut() throws IOException {
        declare("disk: {fault: {fill-volume: {leader: db, path: /data}}}");
        world.capabilities.remove(Capability.VOLUMES);

        assertThatThrownBy(this::select).hasMessageContainingAll("disk", Capability.VOLUMES.requirement());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        fault: {repeatedly: {fault: {kill-pod-gracefully: {leader: db}}}}   | needs a testbed
        fault: {kill-pod-gracefully: {workload: db, pick: 2}}               | several pods
        fault: {kill-pod-gracefully: {followers: db}}                       | several pods
        fault: {kill-pod-gracefully: {workload: db, namespace: other}}      | another namespace
        fault: {evict-node: {leader: db}}, blastRadius: {pods: 99}          | blast radius
        """)
    void anExistingClusterRefusesWhatTheDefaultFaultsNeverDo(String entry, String reason) throws IOException {
        declare("risky: {" + entry + "}", "mild: {fault: {kill-pod-gracefully: {leader: db}}}");
        var existing = new CustomFaults(file, manifests, true);
        var cluster = new ForeignTestbed(world);
        var all = new FaultSelection(List.of(), false);

        assertThatThrownBy(() -> all.planned(existing, cluster.topology())).hasMessageContainingAll("risky", reason);
        assertThatThrownBy(() -> all.on(existing, cluster)).hasMessageContainingAll("risky", reason);
        assertThat(new FaultSelection(List.of("mild"), false).on(existing, cluster))
                .hasSize(1);
    }

    @Test
    void permissionsFollowTheFaultAndNotTheName() throws IOException {
        declare("kill-all: {fault: {pod-latency: {leader: db}}}");

        assertThat(ExistingCluster.scope(new CustomRequest(file, List.of("kill-all")))
                        .removals())
                .containsExactly(Removal.DELAY);
        assertThat(ExistingCluster.scope(new CustomRequest(file, List.of())).removals())
                .contains(Removal.DELAY);
        assertThat(faults.declared()).extracting(AimedFault::mechanism).containsExactly("pod-latency");
    }
}
