package aeterna.chaos.custom.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.client.Routes;
import aeterna.chaos.cluster.state.NodeStatus;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.custom.deploy.CustomManifests;
import aeterna.chaos.fakes.FakeCluster;
import aeterna.chaos.fakes.FakeTestbed;
import aeterna.chaos.fakes.FakeTime;
import aeterna.chaos.fakes.ForeignTestbed;
import aeterna.chaos.model.testbed.Image;
import aeterna.chaos.own.OwnStack;
import aeterna.chaos.probe.Probes;
import aeterna.chaos.stack.StackSettings;
import aeterna.chaos.stackfile.StackFile;
import aeterna.chaos.yaml.Yaml;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import mockwebserver3.MockResponse;
import mockwebserver3.MockWebServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A client meets the user's Service as it is. */
class ClientRoutingTest {
    private final FakeCluster cluster = new FakeCluster();
    private final List<String> applied = new ArrayList<>();

    private static StackFile file(String client) {
        return StackFile.read(Yaml.parse("stack.yaml", """
            stack: shop
            clients: {web: {%s}}
            promises: {recoveryTime: 30s, redundancyTime: 3m}
            """.formatted(client)), Path.of("."));
    }

    private NodePortEndpoint opened(String client, String spec, int port) {
        cluster.applied = applied::add;
        cluster.objects.put(
                "Service/web", "spec: {selector: {app: web}, ports: [{port: 80, targetPort: http}], " + spec + "}");
        var endpoint = new NodePortEndpoint(
                file(client).clients().get(0),
                new StackObjects(cluster, "shop", "kubectl"),
                new FakeTestbed(null, Set.of()),
                30800,
                "127.0.0.1:" + port,
                "node-0",
                Routes.DIRECT);
        endpoint.open();
        return endpoint;
    }

    private Yaml nodePortService() {
        return Yaml.parse("applied", applied.get(0));
    }

    private void podOn(String node) {
        cluster.pods.put(
                "web-" + node,
                new PodStatus(
                        "shop",
                        "web-" + node,
                        node,
                        "Running",
                        true,
                        false,
                        node,
                        0,
                        "",
                        Map.of("app", "web"),
                        "",
                        ""));
        cluster.objects.put("Pod/web-" + node, "spec: {containers: [{ports: [{name: http, containerPort: 8080}]}]}");
    }

    @Test
    void affinityAndUnreadyAddressesAreKept() {
        var endpoint = opened("http: web", """
            publishNotReadyAddresses: true, sessionAffinity: ClientIP, sessionAffinityConfig: {clientIP: {timeoutSeconds: 7}},
            trafficDistribution: PreferClose""", 1);

        var spec = nodePortService().get("spec");
        assertThat(spec.textAt("publishNotReadyAddresses")).contains("true");
        assertThat(spec.textAt("sessionAffinity")).contains("ClientIP");
        assertThat(spec.numberAt("sessionAffinityConfig", "clientIP", "timeoutSeconds"))
                .contains(7);
        assertThat(spec.textAt("trafficDistribution")).contains("PreferClose");
        assertThat(spec.listAt("ports").get(0).textMap())
                .isEqualTo(Map.of("port", "80", "targetPort", "http", "nodePort", "30800"));
        assertThat(endpoint.traits().caveat()).contains("sessionAffinity");
    }

    @Test
    void aNodeLocalServiceNeedsAPodWhereClientsEnter() {
        podOn("node-1");
        assertThatThrownBy(() -> opened("http: web", "internalTrafficPolicy: Local", 1))
                .hasMessageContainingAll("stack.yaml:2", "internalTrafficPolicy: Local", "node-0");

        podOn("node-0");
        assertThat(opened("http: web", "internalTrafficPolicy: Local", 1)
                        .traits()
                        .caveat())
                .contains("node-0");
        assertThat(nodePortService().textAt("spec", "externalTrafficPolicy")).contains("Local");
    }

    @Test
    void theResultSaysThatTheExternalPolicyIsNotTested() {
        assertThat(opened("http: web", "externalTrafficPolicy: Local", 1)
                        .traits()
                        .caveat())
                .contains("externalTrafficPolicy");
        assertThat(nodePortService().textAt("spec", "externalTrafficPolicy")).contains("Cluster");
        assertThat(opened("http: web", "", 1).traits().caveat()).isEmpty();
    }

    @Test
    void theNodePortServiceIsBesideTheUsersAndIsDeletedThere() {
        opened("http: web.edge", "", 1);
        assertThat(nodePortService().textAt("metadata", "namespace")).contains("edge");

        var claims = new NodePortClaims(cluster);
        claims.take(file("http: web.edge"));
        cluster.objects.put("ConfigMap/aeterna-chaos-ways-in", applied.get(1));
        claims.take(file("http: web.edge"));
        assertThat(cluster.acts).noneMatch(act -> act.startsWith("delete"));
        claims.take(file("http: web"));
        assertThat(cluster.acts).filteredOn(act -> act.startsWith("delete")).hasSize(1);
    }

    @Test
    void aPolicyIsNamedOnlyIfItDoesNotAdmitTheClientAndTheClientFails() throws IOException {
        podOn("node-1");
        var wall = "{metadata: {name: wall}, spec: {podSelector: {matchLabels: {app: web}}, ingress: [%s]}}";
        try (var server = new MockWebServer()) {
            server.start(InetAddress.getLoopbackAddress(), 0);
            server.enqueue(new MockResponse.Builder().build());
            var endpoint = opened("http: web, deadline: 30s", "", server.getPort());
            Runnable admitted = () -> ClientPolicies.requireAdmitted(
                    new StackObjects(cluster, "shop", "kubectl"),
                    file("http: web").clients().get(0),
                    endpoint);
            cluster.objects.put("NetworkPolicy/wall", wall.formatted("{from: [{podSelector: {}}]}"));
            admitted.run();

            server.close();
            assertThatThrownBy(admitted::run).hasMessageContainingAll("stack.yaml:2", "NetworkPolicy wall");

            cluster.objects.put("NetworkPolicy/wall", wall.formatted("{ports: [{port: 8080}]}"));
            admitted.run();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        redis: "cart.edge:6379"        | cannot write to a Service in another namespace
        tcp: "cart.edge:6379", send: x | cannot write to a Service in another namespace
        http: "web.edge:http"          | cannot look up the port
        redis: "a:1", configMap: login | does not read credentials
        redis: "a:1", credentialsFrom: Deployment/a | does not read credentials
        https: web, tls: {ca: edge/ca} | does not read the Secret edge/ca
        """)
    void anExistingClusterRefusesWhatItsOwnerHasNotAllowed(String client, String error) {
        var file = file(client);
        var settings = new StackSettings(
                new ForeignTestbed(cluster),
                OwnStack.profile(file),
                Map.of(Probes.IMAGE, new Image("probe", Image.Flavour.REAL, "registry/probe:1")),
                new FakeTime());

        assertThatThrownBy(() -> new OwnStack(file, new CustomManifests(List.of()), Map.of(), settings))
                .hasMessageContainingAll("stack.yaml:2", error);
    }

    @Test
    void aServiceWithoutASelectorIsUsedOnlyIfItsLabelsIdentifyThePods() {
        var endpoint = opened("http: web", "", 1);
        var service = "{metadata: {labels: {application: spilo, cluster-name: db, %s}}, spec: {ports: [{port: 80}]}}";
        cluster.objects.put("Service/web", service.formatted("team: a"));
        assertThatThrownBy(endpoint::open).hasMessageContaining("no selector");

        applied.clear();
        cluster.objects.put("Service/web", service.formatted("team: a, spilo-role: master"));
        endpoint.open();

        assertThat(nodePortService().textsAt("spec", "selector"))
                .isEqualTo(Map.of("application", "spilo", "cluster-name", "db", "spilo-role", "master"));
        assertThat(endpoint.traits().caveat()).contains("role label");
    }

    @Test
    void aCompanionAdmitsOnlyTheEntryNodeToThePodsThatThePolicyIsolates() {
        cluster.applied = applied::add;
        cluster.nodes.put(
                "node-0", new NodeStatus("node-0", true, "", "172.18.0.2", "", Map.of(), false, "10.42.0.0/24"));
        cluster.objects.put(
                "NetworkPolicy/wall",
                "{metadata: {name: wall, uid: u}, spec: {podSelector: {matchLabels: {app: web}}}}");
        cluster.objects.put(
                "NetworkPolicy/out", "{metadata: {name: out}, spec: {podSelector: {}, policyTypes: [Egress]}}");
        var exceptions = new PolicyExceptions(cluster, "node-0");

        assertThat(exceptions.update("shop", false)).isEmpty();
        assertThat(exceptions.update("shop", true)).get().asString().startsWith("NetworkPolicy wall (");
        assertThat(applied).singleElement().asString().contains("app: web", "172.18.0.2/32", "10.42.0.0/31");
    }
}
