package aeterna.chaos.driver.kafka;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.custom.connect.PodClients;
import aeterna.chaos.extension.testing.ProtocolContract;
import aeterna.chaos.stackfile.ClientSection;
import aeterna.chaos.stackfile.StackFile;
import aeterna.chaos.yaml.Yaml;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import javax.net.ServerSocketFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KafkaProtocolTest extends ProtocolContract {
    private final FakeBroker broker;

    KafkaProtocolTest() throws IOException {
        broker = new FakeBroker(ServerSocketFactory.getDefault());
    }

    @AfterEach
    void stop() throws IOException {
        broker.close();
    }

    @Override
    protected String client() {
        return "{kafka: 'kafka:9092', partitions: 2, idempotence: false, deadline: 10s}";
    }

    @Override
    protected InetSocketAddress server() {
        return broker.address();
    }

    @Override
    protected void loseData() {
        broker.logs.forEach(List::clear);
    }

    @Test
    void anExistingClusterNeedsConsentForANamedTopic(@TempDir Path directory) throws IOException {
        var file = directory.resolve("stack.yaml");
        var text =
                "stack: shop\nnamespace: shop\npromises: {recoveryTime: 30s, redundancyTime: 1m}\nclients: {orders: {kafka: %s}}";
        for (var allowed : List.of("'kafka:9092'", "'kafka:9092/orders', writeToTopic: true")) {
            PodClients.requireSupported(StackFile.read(Files.writeString(file, text.formatted(allowed))));
        }
        var named = StackFile.read(Files.writeString(file, text.formatted("'kafka:9092/orders'")));

        assertThatThrownBy(() -> PodClients.requireSupported(named))
                .hasMessageContainingAll("stack.yaml:4", "every partition of the topic 'orders'");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        /a/b    | acks: all                  | not a topic name
        /..     | acks: all                  | not a topic name
        /orders | partitions: 3              | no effect on an existing topic
        /orders | topicConfig: {flush.ms: 1} | no effect on an existing topic
        ''      | acks: 1, idempotence: true | requires acks: all
        ''      | writeToTopic: true         | no effect without a topic
        /orders | writeToTopic: false        | always writes
        ''      | sasl: PLAIN                | no effect without
        """)
    void settingsThatCannotApplyAreRejected(String path, String keys, String error) {
        var yaml = Yaml.parse("stack.yaml", "{kafka: 'kafka:9092" + path + "', " + keys + "}");
        assertThatThrownBy(() -> ClientSection.read("orders", yaml, Optional.empty()))
                .hasMessageContaining(error);
    }
}
