package aeterna.chaos.simulation;

import aeterna.chaos.client.ClientSession;
import aeterna.chaos.client.Endpoint;
import aeterna.chaos.client.KeyLookup;
import aeterna.chaos.client.Replicas;
import aeterna.chaos.client.Reply;
import aeterna.chaos.model.Op;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * A world's Service, as the built-in clients use it.
 *
 * @param reachesPods whether the harness can connect to single replicas
 */
record WorldEndpoint(String name, WorldService service, boolean reachesPods) implements Endpoint {
    private static final Reply SENT = Reply.unknown("not answered yet");

    @Override
    public ClientSession open(Op.Connection connection) {
        return new ClientSession() {
            private CompletionStage<Reply> last;

            @Override
            public Reply write(String key, Duration within) {
                last = service.send(Op.Kind.WRITE, connection, key);
                return SENT;
            }

            @Override
            public Reply read(Duration within) {
                last = service.send(Op.Kind.READ, connection, "");
                return SENT;
            }

            @Override
            public Reply readKey(String key, Duration within) {
                last = service.send(Op.Kind.READ, connection, key);
                return SENT;
            }

            @Override
            public CompletionStage<Reply> deliver(Reply sent) {
                return last;
            }

            @Override
            public void close() {
                // It holds nothing.
            }
        };
    }

    @Override
    public Map<String, Integer> storedKeys(String prefix) throws IOException {
        return storedKeys(prefix, key -> true, 1);
    }

    @Override
    public Map<String, Integer> storedKeys(String prefix, Predicate<String> wanted, int concurrency)
            throws IOException {
        return service.data().find(key -> key.startsWith(prefix) && wanted.test(key), service::route);
    }

    @Override
    public Optional<KeyLookup> lookup() {
        return Optional.of(keys -> service.data().lookUp(keys, service.route()));
    }

    @Override
    public Optional<Replicas> replicas() {
        return reachesPods ? Optional.of(this::readyPods) : Optional.empty();
    }

    private Map<String, KeyLookup> readyPods() {
        var pods = new TreeMap<String, KeyLookup>();
        IntStream.range(0, service.data().readyReplicas())
                .forEach(replica -> pods.put(
                        WorldPods.replica(replica), keys -> service.data().lookUp(keys, replica)));
        return pods;
    }

    @Override
    public Reply ping() {
        return Reply.ok("", 0);
    }

    @Override
    public String toString() {
        return name;
    }
}
