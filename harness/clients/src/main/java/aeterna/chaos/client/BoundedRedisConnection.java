package aeterna.chaos.client;

import java.io.InputStream;
import redis.clients.jedis.Connection;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.JedisSocketFactory;
import redis.clients.jedis.PushConsumerChain;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.util.RedisInputStream;

/** Refuses a reply that no command of the harness can have. Jedis allocates whatever length a server announces. */
final class BoundedRedisConnection extends Connection {
    // Without initializers, because the superclass's constructor already reads replies.
    private RedisInputStream source;
    private RedisInputStream bounded;
    private ResponseMemory memory;

    BoundedRedisConnection(JedisSocketFactory sockets, JedisClientConfig config) {
        super(sockets, config);
    }

    @Override
    @SuppressWarnings("ReferenceEquality")
    protected Object protocolRead(RedisInputStream input, PushConsumerChain pushes) {
        if (source != input) {
            source = input;
            memory = new ResponseMemory(ResponseMemory.SMALL_LIMIT, Timeouts.QUESTION);
            bounded = bound(new CountedInput(input, memory));
        }
        try (var reply = memory) {
            return super.protocolRead(bounded, pushes);
        }
    }

    private static RedisInputStream bound(InputStream counted) {
        return new RedisInputStream(counted) {
            @Override
            public int readIntCrLf() {
                var length = readLongCrLf();
                if (length > ResponseMemory.SMALL_LIMIT) {
                    throw new JedisConnectionException(
                            new ResponseMemory.TooLarge(ResponseMemory.SMALL_LIMIT).getMessage());
                }
                return (int) length;
            }
        };
    }
}
