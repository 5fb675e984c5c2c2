package aeterna.chaos.client;

import aeterna.chaos.model.Op;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;
import redis.clients.jedis.BuilderFactory;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.Connection;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.Response;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * Redis in a stack of one's own, for an application's login: it needs no more than to read, scan, write and unlink keys that begin with
 * {@code chaos:}.
 */
final class RedisEndpoint extends CacheEndpoint {
    private static final Pattern ADDRESS = Pattern.compile("\\bladdr=\\[?([^\\s\\]]+?)]?:\\d+");

    /** @param address host and port, such as {@code 127.0.0.1:30801} */
    RedisEndpoint(
            String name,
            String address,
            Optional<SqlEndpoint.Login> login,
            Duration deadline,
            Optional<TlsSettings> tls) {
        super(name, address, login, deadline, tls);
    }

    /** The server's end of the connection, which is its pod's address. */
    @Override
    Response<String> origin(Pipeline question) {
        return question.appendCommand(
                new CommandObject<>(new CommandArguments(Protocol.Command.CLIENT).add("INFO"), BuilderFactory.STRING));
    }

    @Override
    Reply acknowledged(Response<String> origin) {
        try {
            var found = ADDRESS.matcher(origin.get());
            return Reply.ok(found.find() ? found.group(1) : "", Op.SOLE_LEADER);
        } catch (JedisDataException untold) {
            // Servers before 6.2 do not know the question, and a login may be forbidden to ask it.
            return Reply.ok("", 0);
        }
    }

    /** INFO, which names the role, is forbidden to many logins; but a replica refuses even a write that changes nothing. */
    @Override
    Reply primary(Connection cache) {
        var question = new Pipeline(cache);
        var written = question.unlink(OURS);
        var origin = origin(question);
        question.sync();
        written.get();
        return acknowledged(origin);
    }
}
