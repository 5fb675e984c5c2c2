package aeterna.chaos.cluster.docker.node;

import aeterna.chaos.cluster.Prober.HeldConnections;
import aeterna.chaos.cluster.Prober.Reached;
import aeterna.chaos.cluster.docker.DockerEngine;
import aeterna.chaos.cluster.state.Subscription;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The connections of one {@code netops hold} command. Thread-safe. */
final class NetopsConnections implements HeldConnections {
    private final Map<Integer, Reached> states = new ConcurrentSkipListMap<>();
    private final CountDownLatch attempted = new CountDownLatch(1);
    private final Subscription command;
    private volatile String failure;

    private NetopsConnections(Netops netops, String attempts, int count) {
        command = netops.follow(
                Stream.of("hold", "--wanted", attempts),
                line -> {
                    states.put(
                            line.get("attempt").asInt(),
                            Reached.valueOf(line.get("outcome").asString().toUpperCase(Locale.ROOT)));
                    if (states.size() == count) {
                        attempted.countDown();
                    }
                },
                reason -> {
                    failure = reason;
                    attempted.countDown();
                });
    }

    /** Waits for the outcome of each of the attempts, which are a JSON list with that many entries. */
    static HeldConnections open(Netops netops, String attempts, int count) {
        return DockerEngine.ask("run netops hold", () -> {
            var held = new NetopsConnections(netops, attempts, count);
            if (!held.attempted.await(Netops.TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                held.close();
                throw NetopsChannel.unanswered("netops hold timed out");
            }
            return held;
        });
    }

    @Override
    public List<Reached> states() {
        // Without netops, nothing would report the end of a connection.
        if (failure != null) {
            throw NetopsChannel.unanswered(failure);
        }
        return List.copyOf(states.values());
    }

    @Override
    public void close() {
        command.close();
    }
}
