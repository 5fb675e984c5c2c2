package aeterna.chaos.custom.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.fakes.FakeCluster;
import aeterna.chaos.model.Problem;
import aeterna.chaos.stackfile.StackFile;
import aeterna.chaos.yaml.Yaml;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LeadersTest {
    private static final String HTTP = "http: 'search:9200/_cat/master?h=node'";

    private final FakeCluster cluster = new FakeCluster();
    private final Leaders leaders = new Leaders(new StackObjects(cluster, "shop", "kubectl"), List.of());

    @BeforeEach
    void pods() {
        cluster.pod("shop", "es-1", "a", Map.of("app", "es"));
        cluster.pod("shop", "es-10", "b", Map.of("app", "other"));
        cluster.objects.put("Service/search", "{spec: {ports: [{port: 9200}]}}");
        cluster.objects.put(
                "Endpoints/search",
                "{subsets: [{ports: [{port: 80}], addresses: [{targetRef: {name: es-1}}, {targetRef: {name: es-10}}]}]}");
    }

    private static StackFile file(String leader) {
        return StackFile.read(
                Yaml.parse(
                        "stack.yaml",
                        "{stack: shop, clients: {web: {http: web}}, leaders: {es: {" + leader
                                + "}}, promises: {recoveryTime: 30s, redundancyTime: 3m}}"),
                Path.of("."));
    }

    private String found(String leader) {
        return leaders.now(file(leader).leaders().get(0)).stream()
                .map(PodStatus::name)
                .collect(Collectors.joining(" "));
    }

    @ParameterizedTest
    @CsvSource({
        "es-10, es-10.search:9300, '', es-10",
        "es-1, es-10, '', es-1 es-10",
        "none, es-1, '', ''",
        "error, es-1, '', es-1",
        "error, error, '', ''",
        "follower, leader, expect: leader, es-10",
        "error, leader, expect: leader, es-10",
        "leader, leader, expect: leader, es-1 es-10"
    })
    void everyPodOfTheServiceIsAsked(String first, String second, String keys, String expected) {
        cluster.http = address -> {
            var response = address.equals("es-1:80/_cat/master?h=node") ? first : second;
            if (response.equals("error")) {
                throw new Problem("503 not the leader", "Ask another.");
            }
            return response + "\n";
        };
        assertThat(found(HTTP + ", " + keys)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"10.0.0.1:6379, es-1", "10.0.0.12, ''"})
    void aCommandRunsOnlyInMembersAndMayPrintAnAddress(String output, String expected) {
        cluster.exec = command -> output;
        assertThat(found("command: who, members: app=es")).isEqualTo(expected);
        assertThat(cluster.acts).containsExactly("exec es-1 sh -c who");
    }

    @Test
    void podsThatCannotBeAskedAreAGapInTheWatch() {
        cluster.http = address -> {
            throw new IllegalStateException("no API server");
        };
        assertThatThrownBy(() -> found(HTTP)).hasMessageContaining("no API server");
    }

    @Test
    void anErrorQuotesTheResponses() {
        cluster.http = address -> "node-7";
        assertThatThrownBy(() -> leaders.one(file(HTTP).leaders().get(0))).hasMessageContaining("es-1: node-7");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "command: who | needs 'members'",
                "command: [], members: a=b | is empty",
                "label: a=b, expect: x | no effect",
                "http: 'https://search/' | TLS",
                "http: search.other | another namespace",
                "http: 'search/${pod}' | unknown placeholder",
                "http: search.shop | existing cluster"
            })
    void aQueryThatCannotWorkIsRefused(String leader, String message) {
        assertThatThrownBy(() -> PodClients.requireSupported(file(leader))).hasMessageContaining(message);
    }
}
