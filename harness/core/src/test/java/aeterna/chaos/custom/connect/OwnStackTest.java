package aeterna.chaos.custom.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.client.EndpointSpec;
import aeterna.chaos.client.EndpointSpec.Credentials;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.custom.CustomComponent;
import aeterna.chaos.custom.deploy.CustomManifests;
import aeterna.chaos.fakes.FakeCluster;
import aeterna.chaos.fakes.FakeMachines;
import aeterna.chaos.fakes.FakeTime;
import aeterna.chaos.fakes.ForeignTestbed;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.testbed.Image;
import aeterna.chaos.own.OwnStack;
import aeterna.chaos.probe.Probes;
import aeterna.chaos.stack.StackSettings;
import aeterna.chaos.stackfile.ClientSection;
import aeterna.chaos.stackfile.StackFile;
import aeterna.chaos.yaml.Yaml;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Where the clients of a stack that is there already work from. */
class OwnStackTest {
    private static final StackFile FILE = StackFile.read(Yaml.parse("stack.yaml", """
        stack: shop
        clients:
          web: {http: "web:http/orders", write: {post: "${id}"}, read: "/orders/${id}"}
          db: {postgres: "db:5432/shop", secret: login}
        promises: {served again within: 30s, redundant again within: 3m, nothing lost: [web]}
        """), Path.of("."));

    private static final Map<String, Image> IMAGES =
            Map.of(Probes.IMAGE, new Image("probe", Image.Flavour.REAL, "registry/probe:1"));

    private final FakeCluster cluster = new FakeCluster();
    private final List<String> applied = new ArrayList<>();

    @BeforeEach
    void cluster() {
        cluster.applied = applied::add;
        cluster.objects.put(
                "Service/web",
                "{\"spec\": {\"selector\": {\"app\": \"web\"}, \"ports\": [{\"name\": \"http\", \"port\": 80}]}}");
        cluster.objects.put(
                "Service/db", "{\"spec\": {\"selector\": {\"app\": \"db\"}, \"ports\": [{\"port\": 5432}]}}");
        cluster.objects.put("Secret/login", "{\"data\": {\"username\": \"YXBw\", \"password\": \"c2VjcmV0\"}}");
    }

    private OwnStack stack(Testbed testbed, Map<String, Image> images) {
        return new OwnStack(
                FILE,
                new CustomManifests(List.of()),
                Map.of(),
                new StackSettings(testbed, OwnStack.profile(FILE), images, new FakeTime()));
    }

    private static void settle(OwnStack stack) {
        stack.component(CustomComponent.class).settle(stack.profile());
    }

    @Test
    void inAClusterOfOthersTheyWorkInsideAndNothingIsMadeInTheStacksNamespace() {
        var stack = stack(new ForeignTestbed(cluster), IMAGES);
        assertThat(applied).isEmpty();
        var probes = stack.probes().orElseThrow();

        // The Job would get its uid from the API server.
        cluster.applied = manifest -> {
            applied.add(manifest);
            cluster.objects.put("Job/chaos-probe-" + probes.run() + "-1", "{\"metadata\": {\"uid\": \"1\"}}");
        };
        assertThatThrownBy(() -> settle(stack)).hasMessageContaining("0 of 2");

        assertThat(applied).hasSize(2).allSatisfy(manifest -> {
            var metadata = Yaml.parse("applied", manifest).get("metadata");
            assertThat(metadata.get("namespace").text()).isEqualTo("aeterna-chaos");
            assertThat(metadata.textsAt("labels")).containsEntry("aeterna.chaos/run", probes.run());
        });
        var plan = new String(
                Base64.getDecoder()
                        .decode(Yaml.parse("applied", applied.get(1))
                                .get("data")
                                .get("plan.json")
                                .text()),
                StandardCharsets.UTF_8);
        assertThat(plan)
                .contains("\"web.shop.svc:80\"", "\"db.shop.svc:5432\"", "\"app\"", "\"secret\"")
                .contains("\"writes\":true", "\"writes\":false");
        assertThat(stack.clients()).hasToString("web and db from inside the cluster");
        assertThat(stack.clientHealthChecks()).hasSize(1);
    }

    @Test
    void aStackWhoseClientsHaveOtherNamesNowGivesItsOldWaysInBack() {
        var ports = new NodePortClaims(cluster);
        cluster.objects.put(
                "ConfigMap/aeterna-chaos-ways-in", "{\"data\": {\"namespace\": \"shop\", \"clients\": \"web db\"}}");

        ports.take("shop", List.of("web", "db"));
        assertThat(cluster.acts).noneMatch(act -> act.startsWith("delete"));
        ports.take("shop", List.of("db", "web"));
        assertThat(cluster.acts).filteredOn(act -> act.startsWith("delete")).hasSize(2);
    }

    @Test
    void redisHasAPasswordWithOrWithoutAUser() {
        var client = StackFile.read(Yaml.parse("stack.yaml", """
            stack: shop
            clients: {cart: {redis: "cart:6379", secret: login}}
            leaders: {cart: {client: cart}}
            promises: {served again within: 30s, redundant again within: 3m, nothing lost: [cart]}
            """), Path.of("."))
                .clients()
                .get(0);
        var objects = new StackObjects(cluster, "shop", "kubectl");

        assertThat(objects.endpoint(client, "cart:6379").credentials()).contains(new Credentials("app", "secret"));
        cluster.objects.put("Secret/login", "{\"data\": {\"password\": \"c2VjcmV0\"}}");
        assertThat(objects.endpoint(client, "cart:6379").credentials()).contains(new Credentials("", "secret"));
        cluster.objects.put("Secret/login", "{\"data\": {\"redis-password\": \"c2VjcmV0\"}}");
        assertThatThrownBy(() -> objects.endpoint(client, "cart:6379"))
                .hasMessageContaining("no Secret 'login' with the key 'password' exists in the namespace shop");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        postgres: db/shop, username: reader, passwordKey: pw | reader | shop
        postgres: db/shop, usernameKey: user, passwordKey: pw | app | shop
        redis: cart, usernameKey: user, passwordKey: pw | app | ''
        redis: cart, passwordKey: pw | '' | ''
        """)
    void credentialsComeFromTheNamedKeys(String settings, String user, String database) {
        cluster.objects.put("Secret/login", "{\"data\": {\"user\": \"YXBw\", \"pw\": \"c2VjcmV0\"}}");
        var client = ClientSection.read(
                "db", Yaml.parse("stack.yaml", "{secret: login, " + settings + "}"), Optional.empty());

        assertThat(new StackObjects(cluster, "shop", "kubectl").endpoint(client, "db:1"))
                .extracting(EndpointSpec::credentials, EndpointSpec::path)
                .containsExactly(Optional.of(new Credentials(user, "secret")), database);
    }

    @Test
    void whatTheFileNamesAndIsMissingIsSaidWithItsLine() {
        cluster.objects.remove("Service/web");
        assertThatThrownBy(() -> settle(stack(new ForeignTestbed(cluster), IMAGES)))
                .hasMessageContaining("stack.yaml:3")
                .hasMessageContaining("the Service 'web' does not exist in the namespace shop")
                .extracting(problem -> ((Problem) problem).remedy())
                .isEqualTo("List the Services with: kubectl --context staging get services -n shop.");
        assertThat(applied).isEmpty();
    }

    @Test
    void withoutAnImageItIsSaidAtOnce() {
        assertThatThrownBy(() -> stack(new ForeignTestbed(cluster), Map.of()))
                .isInstanceOf(Problem.class)
                .hasMessage("no image is specified for the client pods");
    }

    @Test
    void onATestbedOfTheHarnessTheyComeThroughItsPorts() {
        var stack = stack(cluster.on(new FakeMachines("node-1")), Map.of());
        settle(stack);
        assertThat(applied)
                .filteredOn(manifest -> manifest.contains("type: NodePort"))
                .hasSize(2);
        assertThat(stack.probes()).isEmpty();
        assertThat(stack.clientHealthChecks()).isEmpty();
        assertThat(stack.clients())
                .hasToString("web write new and web write reused (with reads) and db read new and db read reused");
    }
}
