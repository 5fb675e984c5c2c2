package aeterna.chaos.client;

/**
 * One delivery of a message.
 *
 * @param key the key that was written
 * @param partition the unit within which the broker keeps order; 0 if there is only one
 * @param offset its position in the partition, or {@link #NO_OFFSET}
 * @param redelivered whether the broker flagged it as possibly delivered before
 */
public record QueueMessage(String key, int partition, long offset, boolean redelivered) {

    /** The offset in a queue that does not number its messages. */
    public static final long NO_OFFSET = -1;
}
