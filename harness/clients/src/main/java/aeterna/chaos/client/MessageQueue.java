package aeterna.chaos.client;

import java.time.Duration;

/**
 * The consuming side of a queue or a log. {@link ClientSession#write} sends one message for each key. {@link Endpoint#storedKeys} lists the
 * messages that the broker holds, without removing them. Neither side may remove an application's messages, or move its offsets.
 */
public interface MessageQueue {

    /** Whether consumed messages stay stored, as in a log. If so, a message that was delivered and then disappears is lost. */
    boolean retainsMessages();

    /** Whether a successful write means that the broker has the message. If not, messages on different connections have no order. */
    default boolean confirmsSends() {
        return true;
    }

    /**
     * Opens a consumer that gets every message sent after this call returns. It may also get earlier ones.
     *
     * @throws Exception if the broker cannot be reached in time
     */
    QueueConsumer subscribe(Duration within) throws Exception;
}
