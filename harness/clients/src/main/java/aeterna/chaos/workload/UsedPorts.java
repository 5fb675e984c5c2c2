package aeterna.chaos.workload;

import aeterna.chaos.client.LocalPorts;
import aeterna.chaos.model.Client;
import aeterna.chaos.model.Diagnostic;
import aeterna.chaos.model.Recorder;
import aeterna.chaos.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Records the local ports of a client's requests. An operation cannot have its port, because it may time out first. Thread-safe. */
final class UsedPorts {
    private static final int BATCH = 100;

    /** Faster clients could together reserve all of the host's ports. */
    private static final Duration LEAST_SPACING = Duration.ofMillis(50);

    private final Client client;
    private final Optional<LocalPorts> source;
    private final Clock clock;
    private final Recorder recorder;
    private Map<Long, Integer> ports = new TreeMap<>();

    UsedPorts(Client client, Optional<LocalPorts> source, Clock clock, Recorder recorder) {
        this.client = client;
        this.source = source;
        this.clock = clock;
        this.recorder = recorder;
        if (client.spacing().compareTo(LEAST_SPACING) >= 0) {
            source.ifPresent(LocalPorts::includeFailedConnections);
        }
    }

    /** Called by the thread that has just sent the request. */
    void sent(long scheduled) {
        source.map(LocalPorts::take).filter(port -> port > 0).ifPresent(port -> add(scheduled, port));
    }

    private synchronized void add(long scheduled, int port) {
        ports.put(scheduled, port);
        if (ports.size() >= BATCH) {
            flush();
        }
    }

    synchronized void flush() {
        if (!ports.isEmpty()) {
            recorder.record(new Diagnostic.PortsUsed(clock.nanos(), client.name(), ports));
            ports = new TreeMap<>();
        }
    }
}
