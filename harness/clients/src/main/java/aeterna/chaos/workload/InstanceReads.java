package aeterna.chaos.workload;

import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.STABLE;

import aeterna.chaos.client.Endpoint;
import aeterna.chaos.cluster.StoreInstances;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.KeyOp.KeyWorkload;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Recorder;
import aeterna.chaos.time.Timekeeper;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.apiguardian.api.API;

/**
 * One writer of increasing numbers, and one reader for each pod of the store, for the promises about reads. Their requests do not count
 * for the recovery time, so an experiment needs other clients too.
 */
@API(status = STABLE)
public final class InstanceReads implements Workload {
    private final RegisterClient client;
    private final StoreInstances instances;
    private final Duration interval;

    /** @param interval how often the writer writes, and each reader reads */
    @API(status = INTERNAL)
    public InstanceReads(RegisterClient client, StoreInstances instances, Duration interval) {
        this.client = client;
        this.instances = instances;
        this.interval = interval;
    }

    /** Writes ten times per second to a PostgreSQL or Redis endpoint, and reads from each instance with the endpoint's credentials. */
    public static Workload through(Endpoint endpoint, StoreInstances instances) {
        return new InstanceReads(
                RegisterClient.of(endpoint, Clients.DEFAULT_DEADLINE), instances, RunningRegisters.INTERVAL);
    }

    @Override
    @API(status = INTERNAL)
    public Running start(Timekeeper time, Recorder recorder) {
        return RunningRegisters.start(
                new RegisterProcess.ProcessContext(client, KeyWorkload.SEQUENCE, time, recorder), running -> {
                    var routes = client.routes(instances, time);
                    running.onClose(routes::close);
                    var keys = new SequenceKeys(LedgerKeys.of(toString(), time.wallTime()), running.finalReads());
                    var readers = new InstanceReaders(instances, routes, running, keys);
                    requireReadable(readers, time, recorder);
                    running.onClose(instances.watch(readers)::close);

                    // A read right after an acknowledgement is the most likely to be stale. Without one, the readers go
                    // on at the interval.
                    var acknowledged = new AtomicBoolean();
                    var writer = running.add(
                            "", client.connect(Op.Connection.REUSED, time), keys.writer(client.compares(), () -> {
                                acknowledged.set(true);
                                readers.wake();
                            }));
                    Runnable tick = () -> {
                        if (!acknowledged.getAndSet(false)) {
                            readers.wake();
                        }
                        writer.wake();
                    };
                    running.run(interval, tick, List.of(writer));
                });
    }

    private void requireReadable(InstanceReaders readers, Timekeeper time, Recorder recorder)
            throws InterruptedException {
        var ready = instances.now().stream()
                .filter(pod ->
                        pod.ready() && !pod.terminating() && !pod.address().isEmpty())
                .toList();
        if (ready.isEmpty()) {
            throw new Problem(
                    "the client '" + client + "' has no Ready instance to read from",
                    "Check the labels of its instances.");
        }
        var names = ready.stream().map(PodStatus::name).sorted().collect(Collectors.joining(", "));
        recorder.record(new Entry.Observed(time.nanos(), "consistency", client.toString(), "reads from " + names));
        for (var pod : ready) {
            readers.seen(pod);
            new RegisterSelfTest(client, time).requireAnswered(readers.connector(pod.name()), pod.name());
        }
    }

    @Override
    public String toString() {
        return client + " reads from every instance";
    }
}
