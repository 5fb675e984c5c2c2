package aeterna.chaos.workload.container;

import aeterna.chaos.client.SavedValues;
import aeterna.chaos.cluster.UserProgram;
import aeterna.chaos.model.Client;
import aeterna.chaos.model.ClientOrigin;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.Recorder;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.workload.Clients;
import aeterna.chaos.workload.Connector;
import aeterna.chaos.workload.OpenLoop;
import aeterna.chaos.workload.Reader;
import aeterna.chaos.workload.Workload;
import aeterna.chaos.workload.Workload.Running;
import aeterna.chaos.workload.WrittenData;
import aeterna.chaos.workload.WrittenKeys;
import aeterna.chaos.workload.process.ClientProcess;
import aeterna.chaos.workload.process.OperationLine;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * A client that the user's program implements, as {@code docs/reference/container-protocol.md} describes.
 *
 * <p>The harness keeps the schedule, the keys and the clock, as it does for its own clients. So a program that handles one request at a
 * time cannot hide an outage by sending less, and the offset of its clock does not matter.
 */
public record ContainerClient(String name, Client client, UserProgram program) implements Workload {
    private static final String CAVEAT = "tests new connections only if the program opens them";

    private static final String FIND_CAVEAT = "'find' counts copies, so it cannot report another key's record";

    /** Faster reads would measure nothing more, and would double the history of a client with a high rate. */
    private static final Duration SHORTEST_READ_INTERVAL = Duration.ofMillis(10);

    /** Slower reads would prolong the observation by minutes. */
    private static final Duration LONGEST_READ_INTERVAL = Duration.ofMillis(500);

    /** The schedule of a container client with that many operations per second. */
    public static Client schedule(String name, Op.Kind kind, int rate, Duration deadline, Duration latencyLimit) {
        return schedule(name, kind, Duration.ofSeconds(1).dividedBy(rate), deadline, latencyLimit, CAVEAT);
    }

    private static Client schedule(
            String name, Op.Kind kind, Duration spacing, Duration deadline, Duration latencyLimit, String caveat) {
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
                caveat,
                name + " " + kind.name().toLowerCase(Locale.ROOT),
                Optional.empty(),
                ClientOrigin.of(name),
                "client " + name + (kind == Op.Kind.WRITE ? " (writes)" : " (reads)"),
                false);
    }

    @Override
    public Running start(Timekeeper time, Recorder recorder) {
        var started = new ArrayList<ClientProcess>();
        try {
            return selfTested(time, started).start(time, recorder);
        } catch (InterruptedException stopped) {
            started.forEach(ClientProcess::close);
            Thread.currentThread().interrupt();
            throw new Problem("interrupted while starting the client '" + name + "'", "Run it again.", stopped);
        } catch (RuntimeException failed) {
            started.forEach(ClientProcess::close);
            throw failed;
        }
    }

    private ClientProcess instance(Timekeeper time, SavedValues saved) {
        return new ClientProcess(program, client.deadline(), time, saved);
    }

    /** A writer reads with {@code find}, which every writer implements. A second instance does that, so reads never queue behind writes. */
    private Workload selfTested(Timekeeper time, List<ClientProcess> started) throws InterruptedException {
        var saved = new SavedValues();
        var test = new ClientSelfTest(name, time);
        var first = instance(time, saved);
        started.add(first);
        if (client.kind() == Op.Kind.READ) {
            test.operate(first, ClientProcess.READ);
            return requests(client, first, saved, ClientProcess.READ, UnaryOperator.identity());
        }
        var written = test.operate(first, ClientProcess.WRITE);
        var second = instance(time, saved);
        started.add(second);
        test.find(second, written);
        var limits =
                CAVEAT + saved.of(written).map(any -> "; " + SavedValues.CAVEAT).orElse("");
        var longest =
                Collections.max(List.of(LONGEST_READ_INTERVAL, client.spacing().multipliedBy(2)));
        var sustained =
                test.findInterval(second, client.latencyLimit()).filter(interval -> interval.compareTo(longest) <= 0);
        if (sustained.isEmpty()) {
            second.close();
            var caveat = limits + "; reads are not measured, because 'find' is too slow";
            return requests(
                    like(Op.Kind.WRITE, client.spacing(), caveat),
                    first,
                    saved,
                    ClientProcess.WRITE,
                    UnaryOperator.identity());
        }
        var interval = Collections.max(List.of(sustained.get(), client.spacing(), SHORTEST_READ_INTERVAL));
        var keys = new WrittenKeys();
        return Workload.together(
                requests(
                        saved.of(written).isPresent() ? like(Op.Kind.WRITE, client.spacing(), limits) : client,
                        first,
                        saved,
                        ClientProcess.WRITE,
                        keys::writing),
                requests(like(Op.Kind.READ, interval, FIND_CAVEAT), second, saved, ClientProcess.FIND, keys::reading));
    }

    private Client like(Op.Kind kind, Duration spacing, String caveat) {
        return schedule(name, kind, spacing, client.deadline(), client.latencyLimit(), caveat)
                .expiring(client.expiry());
    }

    private Workload requests(
            Client schedule, ClientProcess process, SavedValues saved, String verb, UnaryOperator<Connector> keys) {
        var writes = schedule.kind() == Op.Kind.WRITE;
        return (time, recorder) -> {
            if (!recorder.judgesTiming()) {
                process.allowStalls();
            }
            process.measure(why -> recorder.record(new Entry.Voided(
                    time.nanos(), "the container client '" + name + "' " + why, Reason.CLIENT_FAILED)));
            var reader = new ContainerReader(() -> instance(time, saved), saved, time);
            Connector connector = (key, deadline) -> {
                if (writes) {
                    reader.sent(key);
                }
                return process.ask(verb, key).thenApply(ContainerClient::answer);
            };
            var requests = new OpenLoop(schedule, () -> keys.apply(connector), writes ? reader : Reader.none());
            return new RunningContainerClient(requests.start(time, recorder), process, reader);
        };
    }

    private static Connector.Answer answer(OperationLine line) {
        var result = line.copies().isEmpty()
                ? Op.ReadResult.UNCHECKED
                : line.copies().getAsInt() > 0 ? Op.ReadResult.FOUND : Op.ReadResult.ABSENT;
        return new Connector.Answer(line.outcome(), line.error(), "", 0, result, "");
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
        public Optional<WrittenData> written() {
            return requests.written();
        }

        @Override
        public void shareOldKeys(List<String> keys) {
            requests.shareOldKeys(keys);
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
