package aeterna.chaos.extension.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.client.ClientDraft;
import aeterna.chaos.client.ClientProtocol;
import aeterna.chaos.client.ClientSession;
import aeterna.chaos.client.CustomEndpoint;
import aeterna.chaos.client.Endpoint;
import aeterna.chaos.client.EndpointSpec;
import aeterna.chaos.client.EndpointTraits;
import aeterna.chaos.client.FakeRedis;
import aeterna.chaos.client.ForwardingEndpoint;
import aeterna.chaos.client.Reply;
import aeterna.chaos.client.ServicePort;
import aeterna.chaos.client.protocol.BuiltInProtocols;
import aeterna.chaos.client.protocol.ExtensionEndpoint;
import aeterna.chaos.client.protocol.TestClients;
import aeterna.chaos.custom.deploy.ImageOverrides;
import aeterna.chaos.custom.plan.CustomPlan;
import aeterna.chaos.extension.Key;
import aeterna.chaos.extension.ValueType;
import aeterna.chaos.fakes.ExtensionPath;
import aeterna.chaos.fakes.FakeTime;
import aeterna.chaos.fakes.Histories;
import aeterna.chaos.model.Ledger;
import aeterna.chaos.model.Op;
import aeterna.chaos.stackfile.ClientSection;
import aeterna.chaos.stackfile.StackFile;
import aeterna.chaos.workload.AckedWrites;
import aeterna.chaos.yaml.Yaml;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A user's protocol: how it is loaded and used, and which of its defects the contract finds. */
class CustomProtocolTest {
    @TempDir
    private Path directory;

    private ExtensionPath extension;

    /** The Redis client with a defect. */
    public static class DefectiveProtocol implements ClientProtocol {
        private static final Key<String> DEFECT =
                Key.optional("defect", ValueType.text(), "The defect.").withDefault("none");

        @Override
        public String name() {
            return "store";
        }

        @Override
        public String description() {
            return "A store.";
        }

        @Override
        public Set<Feature> features() {
            return Set.of(Feature.WRITES, Feature.DURABLE, Feature.LIMITED_CONNECTIONS);
        }

        @Override
        public Authentication authentication() {
            return Authentication.PASSWORD;
        }

        @Override
        public List<Key<?>> keys() {
            return List.of(DEFECT);
        }

        @Override
        public Optional<ClientDraft> draft(ServicePort port) {
            return port.named("3306") ? Optional.of(ClientDraft.of(this, port.address())) : Optional.empty();
        }

        @Override
        public Endpoint endpoint(EndpointSpec client) {
            return new DefectiveEndpoint(
                    BuiltInProtocols.named("redis").endpoint(client), client.get(DEFECT), new ConcurrentHashMap<>());
        }
    }

    /** Its name is a key of http clients. */
    public static final class ClashingProtocol extends DefectiveProtocol {
        @Override
        public String name() {
            return "read";
        }
    }

    private record DefectiveEndpoint(Endpoint delegate, String defect, Map<String, Integer> sent)
            implements ForwardingEndpoint {
        @Override
        public ClientSession open(Op.Connection connection) throws Exception {
            var session = delegate.open(defect.equals("pools") ? Op.Connection.REUSED : connection);
            return new ClientSession() {
                @Override
                public Reply write(String key, Duration within) {
                    sent.put(key, 1);
                    var reply = send(() -> session.write(key, within));
                    return defect.equals("refuses") ? reply.ofRead() : reply;
                }

                @Override
                public Reply read(Duration within) {
                    return send(() -> session.read(defect.equals("hangs") ? Duration.ofHours(1) : within));
                }

                @Override
                public void close() {
                    session.close();
                }
            };
        }

        private Reply send(Supplier<Reply> request) {
            var reply = defect.equals("leaks") ? Reply.fail("bad " + TestClients.PASSWORD) : request.get();
            return defect.equals("retries") && !reply.error().isEmpty() ? request.get() : reply;
        }

        @Override
        public Map<String, Integer> storedKeys(String prefix) throws Exception {
            return switch (defect) {
                case "remembers" -> sent;
                case "unfiltered" -> delegate.storedKeys("");
                case "swallows" -> ping().error().isEmpty() ? delegate.storedKeys(prefix) : Map.of();
                case "leaks" -> throw new IOException("bad " + TestClients.PASSWORD);
                default -> delegate.storedKeys(prefix);
            };
        }
    }

    @BeforeEach
    void register() throws IOException {
        extension = ExtensionPath.of(directory, ClientProtocol.class, DefectiveProtocol.class.getName());
    }

    @AfterEach
    void unregister() throws IOException {
        extension.close();
    }

    private static void runContract(String test, String defect) throws Exception {
        try (var redis = new FakeRedis()) {
            var contract = new ProtocolContract() {
                @Override
                protected String client() {
                    return "{store: db, defect: " + defect + "}";
                }

                @Override
                protected InetSocketAddress server() {
                    return new InetSocketAddress(InetAddress.getLoopbackAddress(), redis.port());
                }

                @Override
                protected void loseData() {
                    redis.keys.clear();
                }

                @Override
                protected Duration hangsAfter() {
                    return defect.equals("hangs") ? Duration.ofSeconds(1) : super.hangsAfter();
                }
            };
            try {
                ProtocolContract.class.getDeclaredMethod(test).invoke(contract);
            } finally {
                contract.closeRelay();
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "pools, opensAndReusesConnectionsAsRequested",
        "retries, aReadWithoutAResponseFailsAndIsNotRetried",
        "hangs, aRequestToASilentServerTimesOut",
        "unfiltered, concurrentWritesAreReadBackOnceEach",
        "remembers, lostWritesAreNotReadBack",
        "swallows, aFailedReadBackThrows",
        "retries, aWriteWithoutAResponseIsNeitherAcknowledgedNorWronglyRefused",
        "refuses, aWriteWithoutAResponseIsNeitherAcknowledgedNorWronglyRefused"
    })
    void theContractFindsEachDefect(String defect, String test) throws Exception {
        runContract(test, "none");
        assertThatThrownBy(() -> runContract(test, defect)).hasCauseInstanceOf(AssertionError.class);
    }

    private static CustomEndpoint endpoint(String keys, FakeRedis redis) {
        var client = TestClients.parse("db", keys);
        return ExtensionEndpoint.of(client.protocol(), TestClients.spec(client, "127.0.0.1:" + redis.port()));
    }

    @Test
    void theLedgerFindsALostWrite() throws Exception {
        var time = new FakeTime();
        var histories = new Histories();
        try (var redis = new FakeRedis();
                var running = AckedWrites.to(endpoint("store: db", redis)).start(time, histories::add)) {
            time.pass(Duration.ofMillis(300));
            running.stop();
            var lost = redis.keys.keySet().iterator().next();
            redis.keys.remove(lost);
            running.readBack().forEach(histories::add);

            assertThat(Ledger.of(histories.history()).lost()).containsExactly(lost.replace("chaos:", ""));
        }
    }

    @Test
    void itsEndpointHidesThePasswordAndLimitsConnections() throws Exception {
        try (var redis = new FakeRedis()) {
            var endpoint = endpoint("store: db, secret: login, defect: leaks", redis);

            assertThat(endpoint.prove("a", "b").error()).endsWith("bad [redacted]");
            assertThatThrownBy(() -> endpoint.storedKeys("a"))
                    .hasMessageEndingWith("bad [redacted]")
                    .hasNoCause();
            assertThat(endpoint.traits()).isEqualTo(EndpointTraits.DATABASE);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        store: db, tls: true   | 'tls' does not apply to store
        redis: db, defect: a   | 'defect' does not apply to redis
        store: db, defcet: a   | unknown key 'defcet'
        store: db/a            | a store address cannot have a path
        stoer: db              | the protocol 'stoer' is not supported
        """, quoteCharacter = '"')
    void whatItDoesNotDeclareIsRejected(String keys, String error) {
        assertThatThrownBy(() -> TestClients.parse("db", keys)).hasMessageContaining("stack.yaml:1: " + error);
    }

    @Test
    void aNameThatIsAlsoAKeyIsRefused(@TempDir Path other) throws IOException {
        try (var ignored = ExtensionPath.of(other, ClientProtocol.class, ClashingProtocol.class.getName())) {
            assertThatThrownBy(ClientSection::protocols).hasMessageContainingAll("'read'", "ClashingProtocol");
        }
    }

    @Test
    void anExistingClusterRefusesItWhenTheRunIsPlanned() {
        var file = StackFile.read(
                Yaml.parse(
                        "stack.yaml",
                        "{stack: a, clients: {db: {store: db}}, promises: {recoveryTime: 30s, redundancyTime: 3m, noDataLoss: db}}"),
                directory);

        assertThat(new CustomPlan(null, null, file, Optional.empty(), new ImageOverrides(Map.of())).namespace())
                .isEqualTo("a");
        assertThatThrownBy(() -> new CustomPlan(null, null, file, Optional.of("probe"), new ImageOverrides(Map.of())))
                .hasMessageContaining("stack.yaml:1: the protocol 'store' is an extension");
    }
}
