package aeterna.chaos.workload;

import static org.apiguardian.api.API.Status.INTERNAL;

import aeterna.chaos.model.Client;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Recorder;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.workload.Workload.Running;
import java.time.Duration;
import java.util.Comparator;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apiguardian.api.API;

/** Clients that stop before the others. Thread-safe. */
@API(status = INTERNAL)
public final class Surge implements Workload {
    /** The extra time after the last judged request's deadline. Later requests show when the service recovered. */
    private static final Duration AFTERWARDS = Duration.ofSeconds(2);

    private final Workload workload;
    private final Queue<Client> clients = new ConcurrentLinkedQueue<>();
    private volatile Running running;
    private volatile boolean left;

    public Surge(Workload workload) {
        this.workload = workload;
    }

    @Override
    public Running start(Timekeeper time, Recorder recorder) {
        running = workload.start(time, entry -> {
            recorder.record(entry);
            if (entry instanceof Entry.ClientBegan began) {
                clients.add(began.client());
                if (left) {
                    recorder.record(
                            new Entry.ClientEnded(time.nanos(), began.client().name()));
                }
            }
        });
        return running;
    }

    /** Schedules the clients to stop, and records their end. Requests that start from now on are not judged. */
    public void leave(Timekeeper time, Recorder recorder) {
        left = true;
        if (running != null) {
            var deadline = clients.stream()
                    .map(Client::deadline)
                    .max(Comparator.naturalOrder())
                    .orElse(Duration.ZERO);
            time.at(time.nanos() + deadline.plus(AFTERWARDS).toNanos(), running::stop);
            clients.forEach(client -> recorder.record(new Entry.ClientEnded(time.nanos(), client.name())));
        }
    }
}
