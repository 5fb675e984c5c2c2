package aeterna.chaos.stackfile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import aeterna.chaos.cluster.Destination;
import aeterna.chaos.model.Problem;
import aeterna.chaos.stackfile.LeaderSpec.Sign;
import aeterna.chaos.yaml.Yaml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StackFileTest {
    private static final String SHOP = """
        stack: shop
        deploy: {manifests: k8s}
        clients:
          orders: {http: "web:8080/orders", write: {post: '{"id": "${id}"}'}, read: "/orders/${id}"}
          db: {postgres: "db-rw:5432/shop", secret: db-app}
          queue: {tcp: "queue:amqp"}
        leaders:
          db: {label: role=primary}
          queue: {lease: queue-leader}
        promises: {served again within: 30s, redundant again within: 3m, nothing lost: [orders, db]}
        """;

    @TempDir
    Path folder;

    @Test
    void readsAllSections() throws Exception {
        Files.createDirectory(folder.resolve("k8s"));

        var shop = StackFile.read(Yaml.parse("shop.yaml", SHOP), folder);

        assertThat(shop.namespace()).isEqualTo("shop");
        assertThat(((DeployStep.ApplyStep) shop.source().orElseThrow().steps().get(0)).source())
                .get()
                .extracting(ManifestSource::path)
                .isEqualTo(folder.resolve("k8s"));
        assertThat(shop.clients())
                .extracting(
                        ClientSpec::name,
                        client -> client.protocol().name(),
                        ClientSpec::service,
                        ClientSpec::port,
                        ClientSpec::writes)
                .containsExactly(
                        tuple("orders", "http", "web", "8080", true),
                        tuple("db", "postgres", "db-rw", "5432", true),
                        tuple("queue", "tcp", "queue", "amqp", false));
        assertThat(shop.leaders()).extracting(LeaderSpec::sign).containsExactly(Sign.LABEL, Sign.LEASE);
        assertThat(shop.promises().recoveryTime()).isEqualTo(Duration.ofSeconds(30));
        assertThat(shop.promises().noDataLoss()).containsExactly("orders", "db");
        assertThat(shop.clientTimeout()).isEqualTo(Duration.ofMinutes(5));
        assertThat(StackFile.read(Yaml.parse("shop.yaml", SHOP + "clients end after: 30s\n"), folder)
                        .clientTimeout())
                .isEqualTo(Duration.ofSeconds(30));
    }

    @Test
    void nothingOutsideIsAllowedUnlessListed() throws Exception {
        Files.createDirectory(folder.resolve("k8s"));

        assertThat(StackFile.read(Yaml.parse("shop.yaml", SHOP), folder).egress())
                .isEmpty();
        assertThat(StackFile.read(Yaml.parse("shop.yaml", SHOP + "egress: [db.test:5432, 10.8.0.0/24]"), folder)
                        .egress())
                .containsExactly(new Destination("db.test", "", 5432), new Destination("", "10.8.0.0/24", 0));
        assertThatThrownBy(() -> StackFile.read(Yaml.parse("shop.yaml", SHOP + "egress: ['*.test']"), folder))
                .hasMessageContaining("'egress'");
    }

    @Test
    void reportsAllErrorsTogether() {
        var file = Yaml.parse("shop.yaml", """
            stack: The Shop
            deploy: {manifests: nowhere}
            clients:
              a: {http: "web:8080", write: {post: "always the same"}, read: /all}
              b: {postgres: "db:5432"}
              c: {smtp: "mail:25"}
            leaders:
              db: {label: primary}
            promises: {served again within: soon}
            """);

        assertThatThrownBy(() -> StackFile.read(file, folder))
                .isInstanceOf(Problem.class)
                .hasMessageContaining("line 1: invalid name 'The Shop'")
                .hasMessageContaining("line 2: " + folder.resolve("nowhere"))
                .hasMessageContaining("line 4: the write does not contain ${id}")
                .hasMessageContaining("line 5: the address has no database name")
                .hasMessageContaining("line 6: the protocol 'smtp' is not supported")
                .hasMessageContaining("line 8: invalid label 'primary'")
                .hasMessageContaining("line 9: ");
    }

    @Test
    void readsExpectedVerdicts() {
        var shop = StackFile.read(Yaml.parse("shop.yaml", """
            stack: shop
            clients: {web: {http: "web:80/"}}
            promises: {served again within: 1s, redundant again within: 1s}
            expected:
              kill-pod-abruptly: {BROKEN: one replica}
              kill-pod-abruptly[web]: HELD
              power-of-node: "HELD or BROKEN: who knows"
            """), folder);
        var expected = shop.expectations();

        assertThat(expected.of("shop.kill-pod-abruptly[db]", "shop", "k3s")).hasToString("BROKEN: one replica");
        assertThat(expected.of("shop.kill-pod-abruptly[web]", "shop", "k3s")).hasToString("HELD");
        assertThat(expected.of("shop.roll-out[web]", "shop", "k3s")).hasToString("HELD");
        assertThatThrownBy(() -> shop.requireExpectedAmong(
                        List.of("kill-pod-abruptly", "kill-pod-abruptly[web]", "power-off-node", "roll-out")))
                .hasMessage("shop.yaml:7: unknown fault 'power-of-node' for this stack")
                .extracting(problem -> ((Problem) problem).remedy())
                .isEqualTo("Did you mean power-off-node?");
    }

    @Test
    void reportsAllInvalidVerdictsTogether() {
        assertThatThrownBy(() -> StackFile.read(Yaml.parse("shop.yaml", """
            stack: shop
            clients: {web: {http: "web:80/"}}
            promises: {served again within: 1s, redundant again within: 1s}
            expected:
              roll-out: BROKEN
              evict-node: "FINE: so what"
            """), folder))
                .hasMessageContaining("line 5: ")
                .hasMessageContaining("line 6: ")
                .hasMessageContaining("'FINE'");
    }

    @Test
    void rejectsMoreClientsThanNodePorts() {
        var clients = new StringBuilder();
        for (var number = 0; number <= StackFile.MAX_CLIENTS; number++) {
            clients.append("  c").append(number).append(": {tcp: \"web:80\"}\n");
        }

        assertThatThrownBy(() -> StackFile.read(
                        Yaml.parse(
                                "many.yaml",
                                "stack: many\nclients:\n" + clients
                                        + "promises: {served again within: 1s, redundant again within: 1s}\n"),
                        folder))
                .hasMessageContaining("9 clients, and the maximum is 8");
    }

    private static final String MINIMAL = """
        stack: shop
        clients: {db: {postgres: "db:5432/shop", secret: db}}
        leaders: {db: {client: db}}
        promises: {recoveryTime: 30s, redundancyTime: 3m, noDataLoss: db, singleLeader: yes}
        """;

    private StackFile read(String text) throws IOException {
        return StackFile.read(Files.writeString(folder.resolve("stack.yaml"), text));
    }

    /** The stack files of the second release, unchanged. */
    @ParameterizedTest
    @CsvSource({"website, 20, 120, 0", "feeds, 30, 180, 1"})
    void readsReleasedFiles(String name, int recovery, int redundancy, int writers) {
        var file = Yaml.read(Path.of("harness/core/src/test/resources/stack-format-2", name + ".yaml"));

        var promises = StackFile.read(file, Path.of("examples", name)).promises();

        assertThat(file.get("promises").map()).containsKey("served again within");
        assertThat(promises.recoveryTime()).hasSeconds(recovery);
        assertThat(promises.redundancyTime()).hasSeconds(redundancy);
        assertThat(promises.noDataLoss()).hasSize(writers);
    }

    @Test
    void clientTimeoutHasOneSpellingInAFile() throws IOException {
        assertThat(read(MINIMAL + "clientTimeout: 1m").clientTimeout()).hasMinutes(1);
        assertThatThrownBy(() -> read(MINIMAL + "clientTimeout: 1m\nclients end after: 1m"))
                .hasMessageContainingAll("stack.yaml:6", "old spelling of 'clientTimeout'");
    }

    @ParameterizedTest
    @CsvSource({"0.5s, 500", "1m30s, 90000", "2 min, 120000"})
    void readsCommonDurationFormats(String text, long millis) throws IOException {
        assertThat(read(MINIMAL + "clientTimeout: " + text).clientTimeout()).hasMillis(millis);
    }

    @Test
    void nullMeansAbsentAndOneNameIsAList() throws IOException {
        var shop = read(MINIMAL + "namespace: null\ndeploy:\nobservation: ~\nnodeTimers:");

        assertThat(shop.namespace()).isEqualTo("shop");
        assertThat(shop.source()).isEmpty();
        assertThat(shop.nodeTimers()).isEmpty();
        assertThat(shop.promises().noDataLoss()).containsExactly("db");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        secret: db      | secret: db, expect: 200        | 2: 'expect' does not apply to postgres clients
        secret: db      | secrte: db                     | 2: unknown key 'secrte'
        clients:        | client:                        | 2: unknown key 'client'
        leaders:        | leader:                        | 3: unknown key 'leader'
        recoveryTime    | recoverytime                   | 4: unknown key 'recoverytime'
        stack: shop     | nodeTimers: stock              | 1: the required key 'stack' is missing
        {client: db}    | {label: 'a==b'}                | 3: invalid label 'a==b'
        """)
    void oneMistakeGivesOneError(String right, String wrong, String error) {
        assertThatThrownBy(() -> read(MINIMAL.replace(right, wrong)))
                .hasMessage(folder.resolve("stack.yaml") + ":" + error);
    }

    @Test
    void rejectsSettingsThatWouldBeIgnored() {
        assertThatThrownBy(() -> read(MINIMAL + "---\n" + MINIMAL)).hasMessageContaining("single YAML document");
        assertThatThrownBy(() -> read(MINIMAL + "nodeTimers: fast")).hasMessageContaining("invalid nodeTimers 'fast'");
        assertThatThrownBy(() -> read(MINIMAL + "deploy: {manifests: ., set: a=b}"))
                .hasMessageContaining("only to a Helm chart");
        assertThatThrownBy(() -> read(MINIMAL + "expected: {'loss[db]': HELD, 'packet-loss[db]': HELD}"))
                .hasMessageContaining("names the same fault");
    }

    @Test
    void theSizeLimitIsCheckedBeforeParsing() throws IOException {
        var largest = MINIMAL + "#".repeat(StackFile.MAX_BYTES - MINIMAL.length());

        assertThat(read(largest).name()).isEqualTo("shop");
        assertThatThrownBy(() -> read("{" + largest)).hasMessageContaining("larger than 256 KiB");
    }

    @Test
    void noDataLossRequiresAWritingClient() {
        assertThatThrownBy(() -> StackFile.read(Yaml.parse("shop.yaml", """
            stack: shop
            clients: {web: {http: "web:80/"}}
            promises: {served again within: 1s, redundant again within: 1s, nothing lost: [web]}
            """), folder))
                .hasMessageContaining("'web' is not a client that writes");
    }
}
