package aeterna.chaos.client.protocol;

import aeterna.chaos.client.MessageQueue;
import aeterna.chaos.client.QueueConsumer;
import aeterna.chaos.client.QueueMessage;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** A queue whose errors contain no credentials. */
record RedactedQueue(MessageQueue queue, ExtensionEndpoint endpoint) implements MessageQueue {
    @Override
    public boolean retainsMessages() {
        return queue.retainsMessages();
    }

    @Override
    public boolean confirmsSends() {
        return queue.confirmsSends();
    }

    @Override
    public QueueConsumer subscribe(Duration timeout) throws IOException {
        var consumer = endpoint.redacted(() -> queue.subscribe(timeout));
        return new QueueConsumer() {
            @Override
            public List<QueueMessage> poll(int most, Duration within) throws IOException {
                return endpoint.redacted(() -> consumer.poll(most, within));
            }

            @Override
            public void acknowledge(Duration within) throws IOException {
                endpoint.redacted(() -> {
                    consumer.acknowledge(within);
                    return null;
                });
            }

            @Override
            public void markEnd(Duration within) throws IOException {
                endpoint.redacted(() -> {
                    consumer.markEnd(within);
                    return null;
                });
            }

            @Override
            public boolean reachedEnd(Duration within) throws IOException {
                return endpoint.redacted(() -> consumer.reachedEnd(within));
            }

            @Override
            public void close() {
                consumer.close();
            }
        };
    }
}
