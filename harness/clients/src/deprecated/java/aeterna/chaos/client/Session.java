package aeterna.chaos.client;

import java.time.Duration;

/**
 * The requests of one client.
 *
 * @deprecated use {@link ClientSession}
 */
@Deprecated
public interface Session extends AutoCloseable {
    /** See {@link ClientSession#write}. */
    Reply write(String key, Duration within);

    /** See {@link ClientSession#read}. */
    Reply read(Duration within);

    @Override
    void close();
}
