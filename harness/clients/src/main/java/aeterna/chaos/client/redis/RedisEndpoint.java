package aeterna.chaos.client.redis;

import aeterna.chaos.client.CacheEndpoint;
import aeterna.chaos.client.ClientKeys;
import aeterna.chaos.client.CustomEndpoint;
import aeterna.chaos.client.EndpointSpec;
import aeterna.chaos.client.EndpointSpec.Credentials;
import aeterna.chaos.client.Reply;
import aeterna.chaos.model.Op;
import java.io.IOException;
import java.io.StringReader;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Pattern;
import org.apache.commons.lang3.math.NumberUtils;
import redis.clients.jedis.BuilderFactory;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.Connection;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.Response;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;

/** Redis in a custom stack. Its user needs only GET, SET, SCAN and UNLINK on keys that start with {@code chaos:}. */
public class RedisEndpoint extends CacheEndpoint {
    private static final Pattern ADDRESS = Pattern.compile("\\bladdr=\\[?([^\\s\\]]+?)]?:\\d+");

    /** About 250,000 keys, which is more than the longest experiment writes at the default rate. */
    private static final long LEAST_FREE_BYTES = 32 << 20;

    private final int replicas;
    private final boolean reconnectsOnError;

    /** @param replicas how many replicas must have a write before it counts as acknowledged */
    public RedisEndpoint(EndpointSpec client, int replicas) {
        super(client.name(), client.address(), client.credentials(), client.deadline(), client.tls());
        this.replicas = replicas;
        reconnectsOnError = client.get(ClientKeys.RECONNECT_ON_ERROR);
    }

    RedisEndpoint(RedisEndpoint other, HostAndPort address, Optional<Credentials> login) {
        super(other, address, login);
        replicas = other.replicas;
        reconnectsOnError = other.reconnectsOnError;
    }

    @Override
    protected boolean reconnectsOnError() {
        return reconnectsOnError;
    }

    /** The primary has the write already, so no failure here is a FAIL. */
    @Override
    public Optional<Reply> unconfirmed(Connection cache) {
        if (replicas == 0) {
            return Optional.empty();
        }
        try {
            // It ends before the socket's timeout, so that the error has the count. A limit of 0 would mean none.
            var millis = Math.max(1, cache.getSoTimeout() * 9L / 10);
            var confirmed = cache.executeCommand(new CommandObject<>(
                    new CommandArguments(Protocol.Command.WAIT).add(replicas).add(millis), BuilderFactory.LONG));
            return confirmed >= replicas
                    ? Optional.empty()
                    : Optional.of(
                            Reply.unknown("WAIT: " + confirmed + " of " + replicas + " replicas confirmed the write"));
        } catch (JedisException failed) {
            return Optional.of(Reply.unknown("WAIT: " + said(failed)));
        }
    }

    /** A full server evicts keys for each write, or refuses the application's writes, depending on its policy. */
    @Override
    public Optional<String> evictionRisk() throws IOException {
        var memory = new Properties();
        try {
            memory.load(new StringReader(info("memory")));
        } catch (IOException failed) {
            if (failed.getCause() instanceof JedisDataException refused
                    && said(refused).matches("(?is)-?(NOPERM|ERR unknown|ERR unsupported).*")) {
                return Optional.of("its free memory is unknown, because the server refuses INFO memory");
            }
            throw failed;
        }
        var limit = NumberUtils.toLong(memory.getProperty("maxmemory"), -1);
        var used = NumberUtils.toLong(memory.getProperty("used_memory"), -1);
        if (limit < 0 || used < 0) {
            return Optional.of("its free memory is unknown, because INFO memory lacks maxmemory or used_memory");
        }
        // The application writes meanwhile, too.
        var needed = Math.max(LEAST_FREE_BYTES, limit / 10);
        return limit == 0 || limit - used >= needed
                ? Optional.empty()
                : Optional.of("the server uses " + (used >> 20) + " of its " + (limit >> 20)
                        + " MiB (maxmemory), and the test needs " + (needed >> 20) + " MiB of free memory");
    }

    /** An application may have keys that start with {@code chaos:} too. */
    @Override
    public void deleteAll() throws IOException {
        delete(CustomEndpoint.KEY_PREFIX);
    }

    /** A key of this server that no client writes, without its prefix. */
    String unusedKey() {
        return "";
    }

    /** The server's end of the connection, which is its pod's address. */
    @Override
    protected Response<String> origin(Pipeline question) {
        return question.appendCommand(
                new CommandObject<>(new CommandArguments(Protocol.Command.CLIENT).add("INFO"), BuilderFactory.STRING));
    }

    @Override
    protected Reply acknowledged(Response<String> origin) {
        try {
            var found = ADDRESS.matcher(origin.get());
            return Reply.ok(found.find() ? found.group(1) : "", Op.SOLE_LEADER);
        } catch (JedisDataException untold) {
            // CLIENT INFO needs Redis 6.2, and an ACL may forbid it.
            return Reply.ok("", 0);
        }
    }

    /** ACLs often forbid INFO, so this detects a replica by a write that changes nothing. */
    @Override
    protected Reply primary(Connection cache) {
        var question = new Pipeline(cache);
        var written = question.unlink(OURS + unusedKey());
        var origin = origin(question);
        question.sync();
        written.get();
        return acknowledged(origin);
    }
}
