package aeterna.chaos.workload;

import aeterna.chaos.cluster.UserProgram;
import aeterna.chaos.model.Client;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.Recorder;
import aeterna.chaos.time.Timekeeper;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/**
 * A client that the user's program implements, as {@code docs/container-clients.md} describes.
 *
 * <p>The harness keeps the schedule, the keys and the clock, as it does for its own clients. So a program that handles one request at a
 * time cannot hide an outage by sending less, and the offset of its clock does not matter.
 */
public record ContainerClient(String name, Client client, UserProgram program) implements Workload {
    /** The schedule of a container client with that many operations per second. */
    public static Client schedule(String name, Op.Kind kind, int rate, Duration deadline, Duration latencyLimit) {
        var spacing = Duration.ofSeconds(1).dividedBy(rate);
        return new Client(
                name + " " + kind.name().toLowerCase(Locale.ROOT) + " container",
                kind,
                Op.Connection.REUSED,
                spacing,
                deadline,
                Clients.cap(deadline, spacing),
                "",
                "",
                latencyLimit,
                "");
    }

    @Override
    public Running start(Timekeeper time, Recorder recorder) {
        var process = instance(time);
        try {
            selfTest(process, time);
            return run(process, time, recorder);
        } catch (InterruptedException stopped) {
            process.close();
            Thread.currentThread().interrupt();
            throw new Problem("interrupted while starting the client '" + name + "'", "Run it again.", stopped);
        } catch (RuntimeException failed) {
            process.close();
            throw failed;
        }
    }

    private ClientProcess instance(Timekeeper time) {
        return new ClientProcess(program, client.deadline(), time);
    }

    private boolean writes() {
        return client.kind() == Op.Kind.WRITE;
    }

    private String verb() {
        return writes() ? ClientProcess.WRITE : ClientProcess.READ;
    }

    private void selfTest(ClientProcess process, Timekeeper time) throws InterruptedException {
        var test = new ClientSelfTest(name, time);
        var key = test.operate(process, verb());
        if (writes()) {
            try (var second = instance(time)) {
                test.find(second, key);
            }
        }
    }

    private Running run(ClientProcess process, Timekeeper time, Recorder recorder) {
        process.measure(why -> recorder.record(
                new Entry.Voided(time.nanos(), "the container client '" + name + "' " + why, Reason.CLIENT_FAILED)));
        var reader = new ContainerReader(() -> instance(time), time);
        Connector connector = (key, deadline) -> {
            if (writes()) {
                reader.sent(key);
            }
            return process.ask(verb(), key)
                    .thenApply(line -> new Connector.Answer(line.outcome(), line.error(), "", 0));
        };
        var requests = new OpenLoop(client, () -> connector, writes() ? reader : Reader.none());
        return new RunningContainerClient(requests.start(time, recorder), process, reader);
    }

    @Override
    public String toString() {
        return client.name();
    }

    private record RunningContainerClient(Running requests, ClientProcess process, ContainerReader reader)
            implements Running {
        @Override
        public void stop() {
            requests.stop();
            process.endMeasuring();
        }

        @Override
        public boolean idle() {
            return requests.idle();
        }

        /** The writer ends first, because it may still have requests queued. */
        @Override
        public List<Entry.ReadBack> readBack() throws Exception {
            process.close();
            return requests.readBack();
        }

        @Override
        public boolean mayFindMore() {
            return requests.mayFindMore();
        }

        @Override
        public void close() {
            try (process;
                    reader) {
                requests.close();
            }
        }
    }
}
