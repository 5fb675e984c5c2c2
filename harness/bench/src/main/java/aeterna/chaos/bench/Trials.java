package aeterna.chaos.bench;

import aeterna.chaos.aeterna.client.HttpEndpoint;
import aeterna.chaos.history.HistoryFile;
import aeterna.chaos.model.BlastRadius;
import aeterna.chaos.model.Client;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Expectation;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Hold;
import aeterna.chaos.model.Injected;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Phase;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Recorder;
import aeterna.chaos.model.Setting;
import aeterna.chaos.model.Trial;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.workload.AckedWrites;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import tools.jackson.databind.json.JsonMapper;

/** Measures one server's downtimes with the same clients, warm-up, history and checkers as a real run. */
public final class Trials implements AutoCloseable {
    /** Four clients of these are 200 requests a second. */
    static final Duration SPACING = Duration.ofMillis(20);

    /** Random jitter for the start and length of a downtime, so that they do not align with the request schedule. */
    private static final Duration RANDOM = Duration.ofMillis(100);

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final int server;
    private final String address;
    private final Socket orders;
    private final BufferedReader answers;
    private final Path file;
    private final HistoryFile histories;
    private final Timekeeper time;
    private final Random random;

    /**
     * @param server which of the servers
     * @param port where it listens
     * @param ordersTo the port where orders are taken
     */
    Trials(int server, int port, int ordersTo, Timekeeper time, Random random) {
        this.server = server;
        this.time = time;
        this.random = random;
        address = "http://127.0.0.1:" + port;
        try {
            orders = new Socket(InetAddress.getLoopbackAddress(), ordersTo);
            answers = new BufferedReader(new InputStreamReader(orders.getInputStream(), StandardCharsets.UTF_8));
            file = Files.createTempFile("probe-", ".jsonl");
        } catch (IOException failed) {
            throw gone(failed);
        }
        histories = HistoryFile.open(file);
    }

    /** One downtime, as each client measured it. */
    List<Measured> measure(BenchPart part) throws InterruptedException {
        var downtime = part.nominal().plus(jitter());
        var _ = order(OutageServers.FORGET);
        try (var recording = histories.begin(began(time, part.toString()))) {
            var clients = new ConcurrentHashMap<String, Client>();
            var unsettled = new AtomicLong(time.nanos());
            Recorder recorder = entry -> {
                recording.record(entry);
                if (entry instanceof Entry.ClientBegan began) {
                    clients.put(began.client().name(), began.client());
                } else if (entry instanceof Op op
                        && (!op.ok() || clients.get(op.client()).late(op))) {
                    unsettled.set(op.ended());
                }
            };
            var running = AckedWrites.through(new HttpEndpoint("api", address), SPACING)
                    .start(time, recorder);
            Truth truth;
            try (running) {
                var calm = settled(recording.history()).toNanos();
                require(() -> time.nanos() - unsettled.get() > calm, "its clients never stabilized");
                time.pause(jitter());
                recorder.record(new Entry.Injecting(time.nanos(), new Injected(BlastRadius.none(), List.of())));
                truth = goDown(part.kind(), downtime);
                time.pause(settled(recording.history()).plus(SPACING.multipliedBy(3)));
                recorder.record(new Entry.PhaseBegan(time.nanos(), Phase.READ_BACK));
                running.stop();
                require(running::idle, "its clients never became idle");
            }
            return Measured.of(recording.history(), truth);
        }
    }

    private void require(Callable<Boolean> condition, String otherwise) {
        if (!time.eventually(TIMEOUT, condition)) {
            throw new Problem(
                    "the measurement at " + address + " is inconclusive: " + otherwise,
                    "Repeat it when the machine is idle. --resume keeps the finished rounds.");
        }
    }

    private static Duration settled(History history) {
        return history.clients().stream()
                .map(Client::settled)
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
    }

    private Truth goDown(Downtime kind, Duration downtime) {
        return JsonMapper.shared().readValue(order(kind.name() + " " + downtime.toNanos()), Truth.class);
    }

    private String order(String what) {
        try {
            orders.getOutputStream().write((server + " " + what + "\n").getBytes(StandardCharsets.US_ASCII));
            var answer = answers.readLine();
            if (answer == null) {
                throw new IOException("the connection was closed");
            }
            return answer;
        } catch (IOException failed) {
            throw gone(failed);
        }
    }

    private static Problem gone(IOException failed) {
        return new Problem(
                "cannot control the test servers: " + failed.getMessage(), "Continue with --resume.", failed);
    }

    private Duration jitter() {
        return Duration.ofNanos((long) (random.nextDouble() * RANDOM.toNanos()));
    }

    /** The first entry of a history without a testbed. */
    public static Entry.Began began(Timekeeper time, String experiment) {
        var setting = new Setting(
                "bench", "probe", Trial.ONLY, 0, "none", "", "none", new TreeMap<>(), Expectation.held(), List.of());
        return new Entry.Began(
                time.nanos(), time.wallTime(), setting, experiment, "a server goes down", Hold.oneShot(), List.of());
    }

    @Override
    public void close() {
        histories.close();
        try {
            orders.close();
            Files.deleteIfExists(file);
        } catch (IOException left) {
            throw gone(left);
        }
    }
}
