package aeterna.chaos.workload;

import static java.nio.charset.StandardCharsets.UTF_8;

import aeterna.chaos.cluster.UserProgram;
import aeterna.chaos.time.SimulatedTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;

/** A primary and its replicas on the simulated clock, and a container client for them. Pods are known by their addresses. */
final class ReplicatedStore {
    static final String PRIMARY = "10.0.0.1";

    final Map<String, Map<String, Long>> copies = new HashMap<>(Map.of(PRIMARY, new HashMap<>()));

    /** The replicas that receive no writes, and the pods that answer no requests. */
    final Set<String> cutOff = new HashSet<>();

    final Set<String> down = new HashSet<>();

    /** Every request, after the address that it was sent to. */
    final List<String> requests = new ArrayList<>();

    /** Whether a write takes effect, and gets the outcome unknown. */
    BooleanSupplier losesAcknowledgement = () -> false;

    /** Plants a defect in the client: changes a line, or drops it by returning an empty one. */
    UnaryOperator<String> printed = line -> line;

    Duration latency = Duration.ofMillis(2);
    boolean ignoresAddress;

    /** The processes are closed in parallel. */
    final AtomicInteger containers = new AtomicInteger();

    private final SimulatedTime time;

    ReplicatedStore(SimulatedTime time) {
        this.time = time;
    }

    /** Gives a replica the primary's data. */
    void synchronize(String address) {
        cutOff.remove(address);
        copies.put(address, new HashMap<>(copies.get(PRIMARY)));
    }

    UserProgram program(Map<String, String> variables) {
        var address = ignoresAddress ? PRIMARY : variables.getOrDefault("CHAOS_HOST", PRIMARY);
        return listener -> {
            containers.incrementAndGet();
            return new UserProgram.RunningProgram() {
                private boolean closed;

                @Override
                public void send(String line) {
                    requests.add(address + " " + line);
                    var words = line.split(" ", -1);
                    time.at(time.nanos() + latency.toNanos(), () -> {
                        var result =
                                "{\"key\":\"" + words[1] + "\",\"start\":0,\"end\":0," + result(address, words) + "}";
                        listener.stdout((printed.apply(result) + "\n").getBytes(UTF_8));
                    });
                }

                @Override
                public void close() {
                    containers.addAndGet(closed ? 0 : -1);
                    closed = true;
                }
            };
        };
    }

    private String result(String address, String[] words) {
        if (down.contains(address) || !copies.containsKey(address)) {
            return "\"outcome\":\"fail\",\"error\":\"refused\"";
        }
        long stored = copies.get(address).getOrDefault(words[1], 0L);
        if (words[0].equals("get")) {
            return "\"outcome\":\"ok\",\"value\":" + stored;
        }
        if (words[0].equals("delete")) {
            copies.values().forEach(keys -> keys.remove(words[1]));
            return "\"outcome\":\"ok\",\"swapped\":" + (stored != 0);
        }
        var cas = words[0].equals("cas");
        if (cas && stored != Long.parseLong(words[2])) {
            return "\"outcome\":\"ok\",\"swapped\":false";
        }
        copies.forEach((pod, keys) -> {
            if (!cutOff.contains(pod)) {
                keys.put(words[1], Long.valueOf(words[words.length - 1]));
            }
        });
        return losesAcknowledgement.getAsBoolean()
                ? "\"outcome\":\"unknown\""
                : "\"outcome\":\"ok\"" + (cas ? ",\"swapped\":true" : "");
    }
}
