package aeterna.chaos.driver.kafka;

import aeterna.chaos.client.ClientSession;
import aeterna.chaos.client.CustomEndpoint;
import aeterna.chaos.client.EndpointSpec;
import aeterna.chaos.client.EndpointTraits;
import aeterna.chaos.client.MessageQueue;
import aeterna.chaos.client.QueueConsumer;
import aeterna.chaos.client.Reply;
import aeterna.chaos.client.Timeouts;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Words;
import aeterna.chaos.time.Clock;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.apache.kafka.common.KafkaException;

/** One topic. Each ping and each read-back starts again from the bootstrap address. */
final class KafkaEndpoint implements CustomEndpoint, MessageQueue {
    private static final int TOPICS_NAMED = 3;

    private final Clock clock;
    private final Duration timeout;
    private final KafkaSettings settings;
    private final KafkaTopic topic;
    private final Optional<ConsumerGroup> group;
    private volatile List<String> lessReplicated = List.of();

    KafkaEndpoint(EndpointSpec client, Clock clock) {
        this.clock = clock;
        timeout = Timeouts.question(client.deadline());
        settings = new KafkaSettings(client);
        topic = KafkaTopic.of(client);
        group = settings.group().map(name -> new ConsumerGroup(settings, name));
    }

    @Override
    public Reply prove(String written, String neverWritten) {
        try {
            lessReplicated = ask(reader -> {
                var partitions = reader.partitions(topic, TimeBudget.of(clock, timeout));
                group.ifPresent(own -> own.requireCoordinator(partitions, TimeBudget.of(clock, timeout)));
                return reader.lessReplicated(topic, TimeBudget.of(clock, timeout));
            });
        } catch (IOException failed) {
            return Reply.fail(failed.getMessage());
        }
        return CustomEndpoint.super.prove(written, neverWritten);
    }

    @Override
    public EndpointTraits traits() {
        var caveats = new ArrayList<String>();
        var weaker = lessReplicated;
        if (!weaker.isEmpty()) {
            caveats.add("its topic has more replicas than " + Words.first(TOPICS_NAMED, weaker));
        }
        caveats.add(group.isEmpty() ? "does not test consumer groups" : "does not test rebalances");
        var usual = EndpointTraits.DEFAULT;
        return new EndpointTraits(usual.maxInFlight(), usual.reusesConnections(), String.join("; ", caveats));
    }

    @Override
    public ClientSession open(Op.Connection connection) throws IOException {
        return new KafkaSession(
                settings, ask(reader -> reader.partitions(topic, TimeBudget.of(clock, timeout))), connection, clock);
    }

    @Override
    public Reply ping() {
        try {
            return Reply.ok(ask(reader -> reader.leader(topic, TimeBudget.of(clock, timeout))), 0);
        } catch (IOException failed) {
            return Reply.fail(failed.getMessage());
        }
    }

    @Override
    public Map<String, Integer> storedKeys(String prefix) throws IOException {
        return ask(reader -> reader.storedKeys(topic, prefix, clock, timeout));
    }

    @Override
    public void removeTestData() throws IOException {
        try {
            topic.deleteIfOwn(settings, TimeBudget.of(clock, timeout));
            group.ifPresent(own -> own.delete(TimeBudget.of(clock, timeout)));
        } catch (KafkaException failed) {
            throw new IOException(KafkaErrors.describe(failed), failed);
        }
    }

    @Override
    public Duration timeout() {
        return timeout;
    }

    @Override
    public Optional<MessageQueue> queue() {
        return Optional.of(this);
    }

    @Override
    public boolean confirmsSends() {
        return settings.awaitsResponses();
    }

    @Override
    public boolean retainsMessages() {
        return true;
    }

    @Override
    public QueueConsumer subscribe(Duration within) throws IOException {
        var budget = TimeBudget.of(clock, within);
        return ask(reader -> new TopicConsumer(settings, reader.partitions(topic, budget), timeout, budget));
    }

    private <T> T ask(Function<TopicReader, T> question) throws IOException {
        var network = settings.network();
        try (var reader = new TopicReader(settings, network, timeout)) {
            return question.apply(reader);
        } catch (KafkaException failed) {
            throw new IOException(KafkaErrors.describe(failed, network), failed);
        }
    }

    @Override
    public String toString() {
        return topic.name();
    }
}
