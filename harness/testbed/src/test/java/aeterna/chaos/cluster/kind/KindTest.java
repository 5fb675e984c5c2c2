package aeterna.chaos.cluster.kind;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.cluster.TestbedRequest;
import aeterna.chaos.cluster.docker.Addresses;
import aeterna.chaos.cluster.docker.NodeContainer;
import aeterna.chaos.cluster.docker.SharedStorage.SharedVolume;
import aeterna.chaos.cluster.docker.testbed.Blueprint;
import aeterna.chaos.fakes.FakePrograms;
import aeterna.chaos.fakes.RecordedProgress;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.testbed.Image;
import aeterna.chaos.process.EngineAddress;
import aeterna.chaos.process.Output;
import aeterna.chaos.topology.NodeTimersFile;
import aeterna.chaos.topology.TopologyFile;
import aeterna.chaos.yaml.Yaml;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What kind is told and asked for; no engine is there. */
class KindTest {
    private static final Path CONFIGURATION = Path.of("kind-config");

    @TempDir
    private Path state;

    private final FakePrograms programs = new FakePrograms().installed("docker", "kind");
    private final RecordedProgress progress = new RecordedProgress();
    private final List<Yaml> told = new ArrayList<>();
    private final TestbedRequest request = new TestbedRequest(
            "t",
            new TopologyFile(CONFIGURATION).read("two-zones"),
            new NodeTimersFile(CONFIGURATION.resolve("node-timers.yaml")).read("tuned"),
            "kind");

    @BeforeEach
    void kind() {
        programs.when("kind create cluster", invocation -> {
            var file = invocation.command().stream()
                    .filter(word -> word.startsWith("--config="))
                    .map(word -> Path.of(word.substring("--config=".length())))
                    .findFirst()
                    .orElseThrow();
            try {
                told.add(Yaml.parse(file.toString(), Files.readString(file)));
            } catch (IOException gone) {
                throw new UncheckedIOException(gone);
            }
            return new Output(0, " • Preparing nodes 📦 📦  ...\n ✓ Preparing nodes 📦 📦 ", "");
        });
    }

    private void make(Image.Flavour flavour) {
        var node = new Image("kind-node", flavour, "nodes:1");
        var materials = new Blueprint.Materials(node, node, node, List.of(), List.of(), true, Path.of("netops"));
        var addresses = new Addresses(
                "172.28.3",
                EngineAddress.of(
                        programs, Map.of("DOCKER_HOST", "tcp://far:1", EngineAddress.BIND_ADDRESS, "0.0.0.0")));
        new Kind(programs, shown -> Path.of("kind"), state)
                .starts(
                        materials,
                        new NodeContainer(
                                request, addresses, Map.of(), 6443, new SharedVolume("shared", "/volumes/shared")),
                        progress)
                .forEach(Runnable::run);
    }

    private static Yaml patch(Yaml level, int which) {
        return Yaml.parse(
                "patch", level.get("kubeadmConfigPatches").list().get(which).text());
    }

    @Test
    void itMakesTheSameNodesByTheSameNames() {
        make(Image.Flavour.OFFLINE);
        var nodes = told.get(0).get("nodes").list();
        assertThat(nodes).hasSameSizeAs(request.topology().nodes());
        for (var place = 0; place < nodes.size(); place++) {
            var wanted = request.topology().nodes().get(place);
            assertThat(nodes.get(place).find("labels").orElseThrow().textMap()).isEqualTo(wanted.labels());
            var registration = patch(nodes.get(place), 0);
            assertThat(registration.get("kind").text())
                    .isEqualTo(place == 0 ? "InitConfiguration" : "JoinConfiguration");
            assertThat(registration.textAt("nodeRegistration", "name")).contains(wanted.name());
        }
        assertThat(patch(nodes.get(0), 0).get("nodeRegistration").get("taints").list())
                .singleElement()
                .satisfies(taint -> assertThat(taint.textMap())
                        .isEqualTo(Map.of(
                                "key", "node-role.kubernetes.io/control-plane", "value", "", "effect", "NoSchedule")));
        assertThat(told.get(0).textAt("networking", "apiServerAddress")).contains("0.0.0.0");
        assertThat(patch(told.get(0), 0).get("apiServer").get("certSANs").list())
                .extracting(Yaml::text)
                .containsExactly("localhost", "127.0.0.1", "far");
        assertThat(told.get(0).get("kubeadmConfigPatches").list().get(1).text())
                .as("numbers are numbers")
                .contains("\"nodeLeaseDurationSeconds\":12");
    }

    /** kubeadm's DNS would stand in the way of ours; our own node image has no image of kube-proxy. */
    @Test
    void whatTheAddOnsAndTheNodesBringIsLeftOut() {
        make(Image.Flavour.OFFLINE);
        make(Image.Flavour.REAL);
        assertThat(told)
                .extracting(all -> all.textAt("networking", "kubeProxyMode").orElseThrow())
                .containsExactly("none", "iptables");
        assertThat(told)
                .extracting(all -> patch(all.get("nodes").list().get(0), 0).get("skipPhases").list().stream()
                        .map(Yaml::text)
                        .toList())
                .containsExactly(
                        List.of("preflight", "addon/coredns", "addon/kube-proxy"),
                        List.of("preflight", "addon/coredns"));
    }

    /** kind knows no labels for containers and no registry; and it has the engine start again what a fault switches off. */
    @Test
    void whatKindCannotBeToldIsDoneAfterwards() {
        make(Image.Flavour.OFFLINE);
        var creation = programs.invocations().stream()
                .filter(invocation -> invocation.program().equals("kind"))
                .findFirst()
                .orElseThrow();
        assertThat(creation.environment()).containsEntry("KIND_EXPERIMENTAL_DOCKER_NETWORK", "t");
        assertThat(creation.toString()).contains("--kubeconfig=" + state.resolve("t.kubeconfig"));
        assertThat(programs.commands("docker update"))
                .containsExactly(
                        "docker update --restart=no t-control-plane t-worker t-worker2 t-worker3",
                        "docker update --cpu-shares=160 t-control-plane",
                        "docker update --cpu-shares=80 t-worker",
                        "docker update --cpu-shares=80 t-worker2",
                        "docker update --cpu-shares=80 t-worker3");
        assertThat(programs.commands("docker exec"))
                .filteredOn(command -> command.contains("http://172.28.3.2:5000"))
                .hasSize(4);
        assertThat(programs.commands("docker cp")).hasSize(4).contains("docker cp netops t-worker:/netops");
        assertThat(programs.commands("docker exec"))
                .filteredOn(command -> command.contains("ExecStartPre=/netops boot"))
                .hasSize(4);
        assertThat(progress.lines()).isNotEmpty();
        assertThat(state).isEmptyDirectory();
    }

    @Test
    void whyItFailedIsSaidInItsOwnWords() {
        programs.fails(
                "kind create cluster",
                " ✗ Preparing nodes 📦 \nERROR: failed to init node\n\nCommand Output: I1 x\nerror: no space left");
        assertThatThrownBy(() -> make(Image.Flavour.OFFLINE))
                .isInstanceOf(Problem.class)
                .hasMessage("kind failed to create the cluster t: failed to init node; no space left");
    }

    @Test
    void dockersReasonIsKeptSoThatATakenPortIsRetried() {
        assertThat(KindSteps.trouble(List.of(
                        "ERROR: exit status 125", "docker: Error response from daemon: port is already allocated.")))
                .isEqualTo("exit status 125; port is already allocated.");
    }

    @Test
    void theProvisionerOfUpstreamsNodeImageMakesWayForTheTestbeds() {
        make(Image.Flavour.OFFLINE);
        assertThat(programs.commands()).noneMatch(command -> command.contains("kubectl"));

        make(Image.Flavour.REAL);
        assertThat(programs.commands("docker exec --privileged t-control-plane"))
                .filteredOn(command -> command.contains("kubectl"))
                .singleElement()
                .asString()
                .contains(
                        "KUBECONFIG=/etc/kubernetes/admin.conf",
                        "delete namespace local-path-storage",
                        "annotate storageclass standard storageclass.kubernetes.io/is-default-class-");
    }
}
