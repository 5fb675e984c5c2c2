package aeterna.chaos.extension.testing;

import static org.apiguardian.api.API.Status.STABLE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import aeterna.chaos.client.ClientProtocol;
import aeterna.chaos.client.CustomEndpoint;
import aeterna.chaos.client.Endpoint;
import aeterna.chaos.client.Reply;
import aeterna.chaos.client.protocol.ExtensionEndpoint;
import aeterna.chaos.custom.connect.ClientSecrets;
import aeterna.chaos.extension.testing.FaultyRelay.RelayMode;
import aeterna.chaos.model.Op;
import aeterna.chaos.stackfile.ClientSection;
import aeterna.chaos.stackfile.ClientSpec;
import aeterna.chaos.workload.LedgerKeys;
import aeterna.chaos.yaml.Yaml;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.apiguardian.api.API;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Tests that a {@link ClientProtocol} gives the evidence that verdicts rely on. Extend it, and provide a real or fake server. The client
 * connects through a relay that withholds responses. The tests of writes are skipped for a client that only reads.
 */
@API(status = STABLE)
public abstract class ProtocolContract {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final int REQUESTS = 4;

    private final LedgerKeys keys = newKeys();
    private FaultyRelay relay;

    /** The client as in a stack file, such as <code>{redis: "cache:6379"}</code>. {@link #server} replaces its Service and port. */
    protected abstract String client();

    /** The address of a running server. */
    protected abstract InetSocketAddress server();

    /** Deletes all that the client wrote, directly on the server. Override it if the client writes. */
    protected void loseData() throws Exception {
        throw new AssertionError("the client writes, so the test must override loseData()");
    }

    /** The keys and plain-text values of a Secret that the client names. */
    protected Map<String, String> secret(String name) {
        return Map.of();
    }

    /** How long to wait for a request that should time out after 200 ms. */
    protected Duration hangsAfter() {
        return TIMEOUT;
    }

    @Test
    final void opensAndReusesConnectionsAsRequested() throws Exception {
        var endpoint = endpoint();
        assertOk(endpoint.ping());
        assertTrue(connections(endpoint, Op.Connection.NEW) >= REQUESTS, "a NEW session must connect for each request");
        if (endpoint.traits().reusesConnections()) {
            assertTrue(
                    connections(endpoint, Op.Connection.REUSED) < REQUESTS,
                    "a REUSED session must keep its connections");
        }
    }

    @Test
    final void aReadWithoutAResponseFailsAndIsNotRetried() throws Exception {
        var endpoint = endpoint();
        try (var session = endpoint.open(Op.Connection.REUSED)) {
            assertOk(session.read(TIMEOUT));
            relay.mode.set(RelayMode.DISCONNECT_ONCE);
            assertNotEquals(Op.Outcome.OK, session.read(TIMEOUT).outcome(), "a retry hides an outage");
            assertOk(session.read(TIMEOUT));
        }
        relay.mode.set(RelayMode.DISCONNECT);
        assertNotEquals(Op.Outcome.OK, endpoint.ping().outcome(), "a ping must need a response");
    }

    @Test
    final void aRequestToASilentServerTimesOut() throws Exception {
        var writes = spec().writes();
        var deadline = Duration.ofMillis(200);
        try (var session = endpoint().open(Op.Connection.NEW)) {
            relay.mode.set(RelayMode.DISCARD);
            assertTimeoutPreemptively(
                    hangsAfter(),
                    () -> {
                        assertNotEquals(Op.Outcome.OK, session.read(deadline).outcome());
                        if (writes) {
                            assertNotEquals(
                                    Op.Outcome.OK,
                                    session.write(keys.key(0), deadline).outcome());
                        }
                    },
                    "a request must end at its deadline");
        }
    }

    @Test
    final void concurrentWritesAreReadBackOnceEach() throws Exception {
        var endpoint = writer();
        var others = newKeys();
        assertOk(endpoint.prove(others.key(0), others.key(1)));
        assertEquals(write(endpoint), endpoint.storedKeys(keys.prefix()));
    }

    @Test
    final void lostWritesAreNotReadBack() throws Exception {
        var endpoint = writer();
        write(endpoint);
        loseData();
        assertEquals(Map.of(), endpoint.storedKeys(keys.prefix()), "the read-back must come from the server");
    }

    @Test
    final void aFailedReadBackThrows() throws Exception {
        var endpoint = writer();
        write(endpoint);
        relay.mode.set(RelayMode.DISCONNECT);
        assertThrows(
                Exception.class,
                () -> endpoint.storedKeys(keys.prefix()),
                "an incomplete result would be reported as data loss");
    }

    @Test
    final void aWriteWithoutAResponseIsNeitherAcknowledgedNorWronglyRefused() throws Exception {
        var endpoint = writer();
        try (var session = endpoint.open(Op.Connection.REUSED)) {
            assertOk(session.write(keys.key(0), TIMEOUT));
            relay.mode.set(RelayMode.DISCONNECT_ONCE);
            var outcome = session.write(keys.key(1), TIMEOUT).outcome();
            assertNotEquals(Op.Outcome.OK, outcome, "a write must wait for its response, and must not be retried");
            assertTrue(
                    outcome == Op.Outcome.UNKNOWN || !endpoint.has(keys.key(1)),
                    "a write that may have been stored is UNKNOWN, not FAIL");
        }
    }

    @AfterEach
    final void closeRelay() throws IOException {
        if (relay != null) {
            relay.close();
        }
    }

    private ClientSpec spec() {
        return ClientSection.read("client", Yaml.parse("client()", client()), Optional.empty());
    }

    private CustomEndpoint endpoint() throws IOException {
        var spec = spec();
        relay = new FaultyRelay(server());
        var secrets = new ClientSecrets((namespace, name) -> secret(name), "default", spec);
        // An address that the server advertises must not bypass the relay.
        return ExtensionEndpoint.of(
                spec.protocol(), secrets.endpoint(relay.address()).through((host, port) -> relay.socketAddress()));
    }

    private CustomEndpoint writer() throws IOException {
        assumeTrue(spec().writes(), "the client only reads");
        return endpoint();
    }

    private int connections(Endpoint endpoint, Op.Connection connection) throws Exception {
        try (var session = endpoint.open(connection)) {
            var before = relay.connections.get();
            for (var request = 0; request < REQUESTS; request++) {
                assertOk(session.read(TIMEOUT));
            }
            return relay.connections.get() - before;
        }
    }

    /** Writes keys concurrently, and returns the expected read-back. */
    private Map<String, Integer> write(Endpoint endpoint) throws Exception {
        var expected = new HashMap<String, Integer>();
        var replies = new ArrayList<CompletableFuture<Reply>>();
        try (var session = endpoint.open(Op.Connection.REUSED)) {
            for (var number = 0; number < REQUESTS; number++) {
                var key = keys.key(number);
                expected.put(key, 1);
                replies.add(CompletableFuture.supplyAsync(
                        () -> session.write(key, TIMEOUT), task -> new Thread(task).start()));
            }
            replies.forEach(reply -> assertOk(reply.join()));
            assertOk(session.readKey(keys.key(0), TIMEOUT));
            var neverWritten = session.readKey(newKeys().key(0), TIMEOUT);
            assertNotEquals(Op.ReadResult.FOUND, neverWritten.readResult(), "a key that was never written was found");
        }
        return expected;
    }

    private static LedgerKeys newKeys() {
        return LedgerKeys.of(UUID.randomUUID().toString(), Instant.EPOCH);
    }

    private static void assertOk(Reply reply) {
        assertEquals(Op.Outcome.OK, reply.outcome(), reply.error());
    }
}
