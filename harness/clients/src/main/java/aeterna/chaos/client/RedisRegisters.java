package aeterna.chaos.client;

import aeterna.chaos.model.KeyOp;
import java.time.Duration;
import java.util.List;
import redis.clients.jedis.Connection;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;

/** Registers as Redis keys. A compare-and-set is a script, which the server runs atomically. */
public record RedisRegisters(CacheEndpoint endpoint) implements RegisterStore {
    private static final String CAS =
            "if redis.call('GET', KEYS[1]) ~= ARGV[1] then return 0 end redis.call('SET', KEYS[1], ARGV[2]) return 1";

    @Override
    public void prepare() {
        // Keys need no schema.
    }

    @Override
    public RegisterConnection connect(Duration deadline) {
        return new RedisRegisterConnection(endpoint, endpoint.connect(deadline, Timeouts.connect(deadline)));
    }

    @Override
    public RegisterStore at(String address) {
        return new RedisRegisters(endpoint.at(address));
    }

    private record RedisRegisterConnection(CacheEndpoint endpoint, Connection redis) implements RegisterConnection {
        @Override
        public RegisterReply send(RegisterRequest request) {
            var reply = execute(request);
            return request.reads() || !reply.equals(RegisterReply.stored(true))
                    ? reply
                    : endpoint.unconfirmed(redis).map(RegisterReply::of).orElse(reply);
        }

        private RegisterReply execute(RegisterRequest request) {
            var key = CacheEndpoint.OURS + request.key();
            var value = Long.toString(request.value());
            try {
                var pipeline = new Pipeline(redis);
                var response = switch (request.function()) {
                    case READ, FINAL_READ -> pipeline.get(key);
                    case WRITE -> request.deletes() ? pipeline.unlink(key) : pipeline.set(key, value);
                    case CAS -> pipeline.eval(CAS, List.of(key), List.of(Long.toString(request.expected()), value));
                };
                pipeline.sync();

                return request.reads() ? RegisterReply.read(number(response.get())) : changed(response.get());
            } catch (JedisDataException refused) {
                return RegisterReply.of(CacheEndpoint.refused(refused));
            } catch (JedisException broken) {
                return RegisterReply.of(Reply.unknown(CacheEndpoint.said(broken)));
            }
        }

        private static long number(Object text) {
            if (text == null) {
                return KeyOp.ABSENT;
            }
            return text.toString().matches("[1-9][0-9]{0,17}") ? Long.parseLong(text.toString()) : KeyOp.GARBLED;
        }

        private static RegisterReply changed(Object response) {
            return switch (String.valueOf(response)) {
                case "OK", "1" -> RegisterReply.stored(true);
                case "0" -> RegisterReply.stored(false);
                default -> RegisterReply.of(Reply.unknown("unexpected response " + response));
            };
        }

        @Override
        public void close() {
            IdleConnections.discard(redis);
        }
    }
}
