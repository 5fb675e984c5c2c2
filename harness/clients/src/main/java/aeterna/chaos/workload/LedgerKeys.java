package aeterna.chaos.workload;

import aeterna.chaos.client.CustomEndpoint;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.UUID;

/**
 * The keys of one writer in one run, such as {@code chaos-3f2a91c0-mjuqyo00-00000042}. All keys of all writers are 32 characters long,
 * so none contains another. They are valid DNS labels, and need no escaping in a URL, in JSON or in SQL.
 *
 * @param prefix what the keys of this writer, and no others, begin with
 */
public record LedgerKeys(String prefix) {
    private static final int WIDTH = 8;

    /** The keys of the named writer that starts at that time. */
    public static LedgerKeys of(String writer, Instant start) {
        var hash =
                UUID.nameUUIDFromBytes(writer.getBytes(StandardCharsets.UTF_8)).toString();
        var millis = "0".repeat(WIDTH) + Long.toString(start.toEpochMilli(), Character.MAX_RADIX);
        return new LedgerKeys(CustomEndpoint.KEY_PREFIX + hash.substring(0, WIDTH) + "-"
                + millis.substring(millis.length() - WIDTH) + "-");
    }

    /** The key with that sequence number. Eight digits last for a day at a thousand writes per second. */
    public String key(long number) {
        var digits = Long.toString(number);
        return prefix + "0".repeat(Math.max(0, WIDTH - digits.length())) + digits;
    }

    /** The prefix of a key that {@link #key} made. */
    public static String prefixOf(String key) {
        return key.substring(0, key.lastIndexOf('-') + 1);
    }
}
