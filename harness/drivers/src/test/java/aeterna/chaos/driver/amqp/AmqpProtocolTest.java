package aeterna.chaos.driver.amqp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.client.EndpointSpec;
import aeterna.chaos.client.QueueConsumer;
import aeterna.chaos.client.QueueMessage;
import aeterna.chaos.custom.connect.ClientSecrets;
import aeterna.chaos.extension.testing.ProtocolContract;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Problem;
import aeterna.chaos.stackfile.ClientSection;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.yaml.Yaml;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AmqpProtocolTest extends ProtocolContract {
    private static final Duration WAIT = Duration.ofSeconds(30);
    private final FakeRabbit rabbit;

    AmqpProtocolTest() throws IOException {
        rabbit = new FakeRabbit();
    }

    @Override
    protected String client() {
        return "{amqp: 'rabbit:5672', deadline: 30s}";
    }

    @Override
    protected InetSocketAddress server() {
        return rabbit.address();
    }

    @Override
    protected void loseData() {
        rabbit.deleteQueues();
    }

    @AfterEach
    void stop() throws IOException {
        rabbit.close();
    }

    private AmqpEndpoint connect(String path, String keys) {
        return new AmqpEndpoint(spec(path, keys), Timekeeper.system());
    }

    private EndpointSpec spec(String path, String keys) {
        var spec = ClientSection.read(
                "jobs",
                Yaml.parse("test", "{amqp: 'rabbit:5672" + path + "', deadline: 30s, " + keys + "}"),
                Optional.empty());
        var secrets =
                new ClientSecrets((namespace, name) -> Map.of("username", "app", "password", "wrong"), "default", spec);
        return secrets.endpoint("127.0.0.1:" + server().getPort());
    }

    @Test
    void aSlowBrokerGetsOnlyTwoLoginsAtOnce() throws Exception {
        try (var silent = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            silent.setSoTimeout((int) WAIT.toMillis());
            var spec = spec("", "").at("127.0.0.1:" + silent.getLocalPort());
            var session = new AmqpSession(
                    new AmqpBroker(spec), AmqpQueue.of(spec, "a"), Op.Connection.REUSED, Timekeeper.system());
            new Thread(() -> session.read(WAIT)).start();
            new Thread(() -> session.read(WAIT)).start();
            try (session;
                    var first = silent.accept();
                    var second = silent.accept()) {
                var reply = session.write("a", Duration.ofMillis(20));
                assertThat(reply.outcome()).isEqualTo(Op.Outcome.FAIL);
                assertThat(reply.error()).startsWith("no connection");
            }
        }
    }

    private static List<QueueMessage> drain(QueueConsumer consumer) throws Exception {
        var messages = new ArrayList<QueueMessage>();
        consumer.markEnd(WAIT);
        while (!consumer.reachedEnd(WAIT)) {
            messages.addAll(consumer.poll(1, WAIT));
            consumer.acknowledge(WAIT);
        }
        return messages;
    }

    @ParameterizedTest
    @CsvSource({"'', FAIL", "mandatory: false, OK", "confirms: false, OK"})
    void anUnroutableMessageFailsOnlyIfTheClientAsks(String keys, Op.Outcome outcome) throws Exception {
        try (var session = connect("", keys).open(Op.Connection.NEW)) {
            loseData();
            assertThat(session.write("a", WAIT).outcome()).isEqualTo(outcome);
        }
    }

    @ParameterizedTest
    @CsvSource({"true, 2", "false, 1"})
    void aNegativeConfirmIsUnknownInEitherDeliveryMode(boolean persistent, int mode) throws Exception {
        rabbit.nacks = true;
        try (var session =
                connect("", "queueType: classic, persistent: " + persistent).open(Op.Connection.NEW)) {
            assertThat(session.write("a", WAIT).outcome()).isEqualTo(Op.Outcome.UNKNOWN);
        }
        assertThat(rabbit.deliveryMode).isEqualTo(mode);
    }

    @Test
    void onlyAConsumerRemovesMessages() throws Exception {
        var endpoint = connect("", "");
        try (var session = endpoint.open(Op.Connection.NEW)) {
            session.write("a", WAIT);
        }
        assertThat(endpoint.prove("b", "c").error()).isEmpty();
        assertThat(endpoint.storedKeys("a")).containsOnlyKeys("a");
        try (var consumer = endpoint.subscribe(WAIT)) {
            assertThat(drain(consumer)).startsWith(new QueueMessage("a", 0, QueueMessage.NO_OFFSET, true));
        }
        assertThat(endpoint.storedKeys("a")).isEmpty();
    }

    @Test
    void aSlowLeaderCausesNoRedeliveryAndProvesNoEnd() throws Exception {
        var endpoint = connect("", "");
        try (var consumer = endpoint.subscribe(WAIT);
                var session = endpoint.open(Op.Connection.NEW)) {
            session.write("a", WAIT);
            rabbit.slowLeader = true;
            consumer.markEnd(WAIT);
            var messages = new ArrayList<QueueMessage>();
            while (messages.isEmpty()) {
                messages.addAll(consumer.poll(1, WAIT));
            }
            assertThat(messages).containsExactly(new QueueMessage("a", 0, QueueMessage.NO_OFFSET, false));
            assertThat(consumer.poll(1, WAIT)).isEmpty();
            assertThat(consumer.reachedEnd(WAIT)).isFalse();

            rabbit.slowLeader = false;
            while (!consumer.reachedEnd(WAIT)) {
                messages.addAll(consumer.poll(1, WAIT));
            }
            assertThat(messages).hasSize(2).noneMatch(QueueMessage::redelivered);
        }
    }

    @ParameterizedTest
    @CsvSource({"quorum, 2147483647", "classic,"})
    void aQuorumQueueNeverDropsRedeliveredMessages(String type, Integer limit) {
        assertThat(connect("", "queueType: " + type).ping().error()).isEmpty();
        assertThat(rabbit.arguments.get("x-delivery-limit")).isEqualTo(limit);
    }

    @Test
    void aReadNeedsALeaderAndTakesNoMessage() throws Exception {
        var endpoint = connect("", "");
        try (var session = endpoint.open(Op.Connection.REUSED)) {
            session.write("a", WAIT);
            assertThat(session.read(WAIT).outcome()).isEqualTo(Op.Outcome.OK);
            assertThat(endpoint.ping().outcome()).isEqualTo(Op.Outcome.OK);
            assertThat(endpoint.storedKeys("a")).containsOnlyKeys("a");

            rabbit.leaderless = true;
            assertThat(session.read(WAIT).outcome()).isEqualTo(Op.Outcome.FAIL);
            assertThat(endpoint.ping().outcome()).isEqualTo(Op.Outcome.FAIL);
        }
    }

    @Test
    void aForeignMessageIsNotAcknowledged() throws Exception {
        try (var consumer = connect("", "").subscribe(WAIT)) {
            rabbit.addForeignMessage();
            assertThatThrownBy(() -> drain(consumer)).hasMessageContaining("did not send");
            consumer.acknowledge(WAIT);
        }
        assertThat(rabbit.acknowledgedUpTo).isZero();
    }

    @Test
    void aDrainFailsWhileAnotherConsumerMayHoldMessages() throws Exception {
        var endpoint = connect("", "");
        try (var consumer = endpoint.subscribe(WAIT)) {
            assertThatThrownBy(() -> endpoint.subscribe(WAIT)).hasMessageContaining("already consumes");
            rabbit.otherConsumers = 1;
            assertThatThrownBy(() -> drain(consumer)).hasMessageContaining("2 consumers");
            rabbit.otherConsumers = 0;
            assertThat(drain(consumer)).hasSize(1);
        }
    }

    @Test
    void namesAWrongLoginAndAMissingVirtualHost() {
        assertThat(connect("", "secret: login").ping().error()).contains("Login was refused");
        assertThat(connect("/shop", "").ping().error()).contains("vhost not found");
        assertThat(connect("/%2F", "").ping().error()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "'', persistent: false",
        "'', 'confirms: false, mandatory: true'",
        "'', queuePrefix: amq.x",
        "/a?heartbeat=1, ''",
        "/%z, ''"
    })
    void rejectsSettingsThatCannotWork(String path, String keys) {
        assertThatThrownBy(() -> connect(path, keys)).isInstanceOf(Problem.class);
    }

    @ParameterizedTest
    @CsvSource({"false, 1", "true, 2"})
    void aConnectionOutlivesItsChannelUnlessTheLibraryReconnects(boolean reconnects, int connections) throws Exception {
        try (var session = connect("", "reconnectOnError: " + reconnects).open(Op.Connection.REUSED)) {
            rabbit.connections.set(0);
            rabbit.refuses = true;
            assertThat(session.write("a", WAIT).error()).contains("ACCESS_REFUSED");
            rabbit.refuses = false;
            assertThat(session.write("b", WAIT).outcome()).isEqualTo(Op.Outcome.OK);
            assertThat(rabbit.connections).hasValue(connections);
        }
    }
}
