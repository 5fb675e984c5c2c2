package aeterna.chaos.driver.mysql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.client.CustomEndpoint;
import aeterna.chaos.client.RegisterReply;
import aeterna.chaos.client.RegisterRequest;
import aeterna.chaos.client.Reply;
import aeterna.chaos.client.TestCertificates;
import aeterna.chaos.client.TlsSettings;
import aeterna.chaos.client.protocol.TestClients;
import aeterna.chaos.extension.testing.ProtocolContract;
import aeterna.chaos.fakes.FakeTime;
import aeterna.chaos.model.KeyOp.KeyFunction;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Problem;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MySqlProtocolTest extends ProtocolContract {
    private static final String CLIENT = "mysql: 'db:3306/shop', secret: db, every: 2s, deadline: 30s";
    private static final Duration DEADLINE = Duration.ofSeconds(30);

    private final FakeMySql mysql = new FakeMySql();

    @Override
    protected String client() {
        return "{" + CLIENT + "}";
    }

    @Override
    protected InetSocketAddress server() {
        return mysql.server.socketAddress();
    }

    @Override
    protected Map<String, String> secret(String name) {
        return Map.of("username", "app", "password", TestClients.PASSWORD);
    }

    @Override
    protected void loseData() {
        mysql.keys.clear();
    }

    @AfterEach
    void stop() throws IOException {
        mysql.server.close();
    }

    private CustomEndpoint endpointWith(String keys) {
        return new MySqlProtocol()
                .endpoint(TestClients.spec(TestClients.parse("db", CLIENT + keys), mysql.server.address()));
    }

    @Test
    void aReplicaIsNoLeaderAndCannotVouchForMissingRows() throws Exception {
        var endpoint = endpointWith("");
        mysql.keys.addAll(List.of("a", "a"));
        assertThat(endpoint.ping()).isEqualTo(Reply.ok("db-1", 0));
        assertThat(endpoint.storedKeys("a")).isEqualTo(Map.of("a", 2));

        mysql.readOnly = true;

        assertThat(endpoint.ping()).isEqualTo(Reply.ok("", 0));
        assertThatThrownBy(() -> endpoint.storedKeys("b")).hasMessageContaining("read-only");
        assertThat(endpoint.lookup().orElseThrow().find(List.of("a", "b"))).isEqualTo(Map.of("a", true, "b", false));
    }

    @Test
    void anIdleConnectionIsReplacedOnlyIfTheServerClosedIt() throws Exception {
        var time = new FakeTime();
        var server = new MySqlServer(TestClients.spec(TestClients.parse("db", CLIENT), mysql.server.address()));
        try (var session = new MySqlEndpoint(server, time).open(Op.Connection.REUSED)) {
            session.write("a", DEADLINE);
            var connections = mysql.sockets.size();
            time.pass(Duration.ofSeconds(1));
            session.write("b", DEADLINE);
            assertThat(mysql.sockets).hasSize(connections);

            mysql.sockets.get(connections - 1).close();
            time.pass(Duration.ofSeconds(1));
            assertThat(session.write("c", DEADLINE)).isEqualTo(Reply.ok("", 0));
        }
        assertThat(mysql.keys).containsExactly("a", "b", "c");
    }

    @Test
    void aLostTableIsLostDataButALostQuorumIsNot() throws Exception {
        var endpoint = endpointWith("");
        mysql.tableError = 1146;
        assertThat(endpoint.storedKeys("a")).isEmpty();

        mysql.tableError = 1047;
        assertThatThrownBy(() -> endpoint.storedKeys("a")).isInstanceOf(SQLException.class);
        assertThat(endpoint.ping().outcome()).isEqualTo(Op.Outcome.FAIL);
    }

    @ParameterizedTest
    @CsvSource({
        "1290, FAIL",
        "1047, FAIL",
        "1213, FAIL",
        "1180, UNKNOWN",
        "1053, UNKNOWN",
        "1317, UNKNOWN",
        "2013, UNKNOWN"
    })
    void onlyARefusalIsAFailedWrite(int code, Op.Outcome outcome) throws Exception {
        try (var session = endpointWith("").open(Op.Connection.NEW)) {
            mysql.tableError = code;
            assertThat(session.write("a", DEADLINE)).isEqualTo(new Reply(outcome, code + " refused", "", 0));
        }
    }

    @Test
    void onlyTheFinalReadOfARegisterWaitsForTheCluster() throws Exception {
        try (var registers = endpointWith("").registers().orElseThrow().connect(DEADLINE)) {
            assertThat(registers.send(new RegisterRequest(KeyFunction.FINAL_READ, "k", 0, 0)))
                    .isEqualTo(RegisterReply.read(2));
            assertThat(registers.send(RegisterRequest.read("k"))).isEqualTo(RegisterReply.read(1));
        }
    }

    @Test
    void onlyATableThatTheClientCreatedIsDropped() throws Exception {
        endpointWith("").removeTestData();
        assertThat(mysql.statements).contains("delete from chaos_write").noneMatch(sql -> sql.startsWith("drop"));

        mysql.tableError = 1146;
        assertThatThrownBy(() -> endpointWith("").open(Op.Connection.NEW)).isInstanceOf(SQLException.class);
        assertThat(mysql.statements).anyMatch(sql -> sql.matches("create table .* comment = 'aeterna-chaos'"));

        mysql.tableError = 0;
        mysql.comment = "aeterna-chaos";
        endpointWith("").removeTestData();
        assertThat(mysql.statements)
                .filteredOn(sql -> sql.startsWith("drop"))
                .containsExactly("drop table chaos_write");
    }

    @ParameterizedTest
    @CsvSource({"false", "true"})
    void worksBehindAProxyThatSplitsReads(boolean dirtyReads) throws Exception {
        mysql.splitsReads = true;
        mysql.dirtyReads = dirtyReads;
        var endpoint = endpointWith("");

        assertThat(endpoint.prove("a1", "a2").error()).isEmpty();
        assertThat(endpoint.lookup().orElseThrow().find(List.of("a1"))).isEqualTo(Map.of("a1", true));
        endpoint.registers().orElseThrow().prepare();
        endpoint.removeTestData();
        assertThat(mysql.statements.contains("set session wsrep_dirty_reads = 0"))
                .isEqualTo(dirtyReads);
    }

    @Test
    void sessionVariablesStayValues() {
        endpointWith(", sessionVariables: {a: 1, b: \"x'; drop\"}").ping();

        assertThat(mysql.statements).contains("set session a = 1", "set session b = 'x\\'; drop'");
    }

    @Test
    void tlsSendsTheClientCertificateAndVerifiesTheServer(@TempDir Path directory) throws Exception {
        var certificates = new TestCertificates(directory);
        mysql.tls = certificates.server().getSocketFactory();
        var sound = certificates.mutual();

        assertThat(ping(sound).error()).isEmpty();
        assertThat(ping(new TlsSettings("other", true, sound.ca(), "", "")).error())
                .contains("not valid for other");
    }

    private Reply ping(TlsSettings tls) {
        return new MySqlProtocol()
                .endpoint(TestCertificates.spec("postgres", server().getPort(), tls, false))
                .ping();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        mysql: "db:3306"                                         | database name
        mysql: "db:3306/shop?allowLocalInfile=true"              | database name
        mysql: "db:3306/a`b"                                     | database name
        mysql: "db:3306/shop", sessionVariables: {AutoCommit: 0} | data loss
        mysql: "db:3306/shop", sessionVariables: {"a=1,b": 0}    | invalid variable name
        """)
    void rejects(String keys, String reason) {
        assertThatThrownBy(() -> TestClients.parse("db", keys + ", secret: db"))
                .isInstanceOf(Problem.class)
                .hasMessageContaining(reason);
    }

    @ParameterizedTest
    @CsvSource({"false, 0", "true, 1"})
    void aConnectionToAReadOnlyServerIsKeptByDefault(boolean reconnects, int connections) throws Exception {
        try (var session = endpointWith(", sessionVariables: {a: 1}, reconnectOnError: " + reconnects)
                .open(Op.Connection.REUSED)) {
            mysql.tableError = 1290;
            session.write("a", DEADLINE);
            mysql.statements.clear();
            session.write("b", DEADLINE);
        }
        assertThat(mysql.statements).filteredOn("set session a = 1"::equals).hasSize(connections);
    }
}
