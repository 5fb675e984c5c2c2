package aeterna.chaos.probe;

import aeterna.chaos.model.Entry;
import aeterna.chaos.model.LedgerEvent;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Recorder;
import aeterna.chaos.model.Words;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.workload.Workload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Polls one probe pod for its clients' entries. Each request resumes at the last offset, so lost responses leave no gap. Entries that
 * cannot be retrieved make the run VOID. Thread-safe.
 */
final class ProbeStream implements Workload.Running {
    /** Short, because recovery is judged from the last second of requests. */
    private static final Duration INTERVAL = Duration.ofMillis(250);

    private static final Duration ANSWER = Duration.ofSeconds(10);
    private static final Duration BEGIN = Duration.ofSeconds(30);

    /** How long one read-back polls. With a final request that times out, it still fits into one attempt. */
    private static final Duration ATTEMPT = Duration.ofSeconds(5);

    private final ProbePod pod;
    private final long number;
    private final Timekeeper time;
    private final Recorder recorder;
    private final Probes probes;
    private final String process;
    private final List<ProbedKeys> written = new ArrayList<>();
    private final ProbeClock clock;
    private final Timekeeper.Repeating listening;
    private volatile boolean stopped;
    private volatile boolean over;
    private volatile boolean lost;
    private volatile long heard;
    private long next;
    private final List<Entry> ledger = new ArrayList<>();
    private boolean ledgerComplete;

    /**
     * Starts the clients.
     *
     * @throws Problem if they do not start
     */
    ProbeStream(ProbePod pod, long number, Timekeeper time, Recorder recorder, Probes probes) {
        this.pod = pod;
        this.number = number;
        this.time = time;
        this.recorder = entry -> {
            note(entry);
            recorder.record(entry);
        };
        this.probes = probes;
        var version = insist("version", ProbeWorker.VERSION);
        if (!version.reply().error().isEmpty()) {
            throw new Problem(
                    "the image of the probe in " + pod + " is from another version of the harness",
                    "Rebuild the probe image with this version. See docs/reference/existing-clusters.md.");
        }
        process = version.process();
        clock = ProbeClock.read(time, this::shown);
        for (var client : probes.planned()) {
            if (client.work().writes()
                    && insist("keeps", client.endpoint().name()).reply().error().isEmpty()) {
                written.add(new ProbedKeys(pod, client, this));
            }
        }
        var started = insist("start", number, pod.place());
        if (!started.reply().error().isEmpty()) {
            throw new Problem(
                    "in " + pod + " " + started.reply().error(),
                    "Probe pods must be able to reach the clients' addresses in the stack file. Check the NetworkPolicies.");
        }
        if (!started.process().equals(process)) {
            throw new Problem("the probe in " + pod + " restarted at the start of the run", "Run it again.");
        }
        heard = time.nanos();
        recorder.record(
                new Entry.Observed(heard, "probe", pod.toString(), "clock uncertainty ± " + Words.of(clock.error())));
        listening = time.every(Duration.ZERO, INTERVAL, this::listen);
    }

    /** Gives the readers of an endpoint keys that it wrote in earlier experiments. */
    void shareOldKeys(String endpoint, List<String> keys) {
        order("share", number, endpoint, String.join(",", keys));
    }

    @Override
    public void endBaseline() {
        order("baseline", number);
    }

    private void order(Object... request) {
        var refusal = insist(request).reply().error();
        if (!refusal.isEmpty()) {
            lose("reported an error: " + refusal);
        }
    }

    private void note(Entry entry) {
        written.forEach(keys -> keys.note(entry));
    }

    @Override
    public List<Workload.Running> parts() {
        return Stream.<Workload.Running>concat(Stream.of(this), written.stream())
                .toList();
    }

    private ProbeAnswer insist(Object... question) {
        return time.eventually(BEGIN, INTERVAL, () -> pod.ask(question), answer -> true)
                .orElseThrow(() -> new Problem(
                        "the probe in " + pod + " did not answer for " + Words.of(BEGIN),
                        "Check the API server and the pod " + pod.pod().id() + "."));
    }

    /** Reads the pod's clock, first without the retry overhead. */
    private long shown() {
        try {
            return pod.ask("now").now();
        } catch (Problem lostOnItsWay) {
            return insist("now").now();
        }
    }

    private void listen() {
        if (over || lost) {
            return;
        }
        try {
            var last = stopped;
            var answer = ask("entries", number, next, last);
            if (answer.isPresent() && !answer.get().reply().error().isEmpty()) {
                lose("reported an error: " + answer.get().reply().error());
            } else if (answer.isPresent()) {
                // Convert all entries first, so that an invalid batch is not partly recorded.
                var entries = answer.get().entries().stream().map(this::ours).toList();
                entries.forEach(recorder::record);
                next += entries.size();
                over = last && answer.get().over();
            }
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException unexpected) {
            // Ignoring it would look like an outage of all clients.
            lose("sent an invalid response: " + Words.of(unexpected));
        }
    }

    /** Converts an entry to the harness's clock, and tags its client with the pod's process. */
    private Entry ours(Entry entry) {
        var ours = clock.ours(entry);
        return ours instanceof Entry.ClientBegan began
                ? new Entry.ClientBegan(began.at(), began.client().in("probe in " + pod))
                : ours;
    }

    /** Empty if the request fails or the pod is lost. */
    private Optional<ProbeAnswer> ask(Object... question) throws InterruptedException {
        try {
            var answer = time.within(ANSWER, () -> pod.ask(question));
            if (answer.process().equals(process)) {
                heard = time.nanos();
                return Optional.of(answer);
            }
            lose("was restarted");
        } catch (InterruptedException ended) {
            throw ended;
        } catch (Exception silent) {
            if (gone()) {
                lose("is gone");
            } else if (time.since(heard).compareTo(probes.clientTimeout()) > 0) {
                lose("did not answer for " + Words.of(probes.clientTimeout()) + ": " + Words.of(silent));
            }
        }
        return Optional.empty();
    }

    private boolean gone() throws InterruptedException {
        try {
            return time.within(ANSWER, pod::gone);
        } catch (InterruptedException ended) {
            throw ended;
        } catch (Exception unknown) {
            return false;
        }
    }

    private synchronized void lose(String how) {
        if (!lost) {
            lost = true;
            var why = "the probe in " + pod + " " + how + ": the results of its clients are lost";
            recorder.record(new Entry.Voided(time.nanos(), why));
            probes.lose(why);
        }
    }

    @Override
    public void stop() {
        stopped = true;
    }

    @Override
    public boolean idle() {
        return over || lost;
    }

    /** Waits for new results and returns all so far. Results from before the pod was lost still count. */
    @Override
    public List<Entry.ReadBack> readBack() throws InterruptedException {
        time.until(ATTEMPT, INTERVAL, () -> fetchLedger() || !mayFindMore());
        synchronized (this) {
            var latest = new LinkedHashMap<List<String>, Entry.ReadBack>();
            for (var entry : ledger) {
                if (entry instanceof Entry.ReadBack read) {
                    latest.merge(List.of(read.client(), read.instance()), read, ProbeStream::union);
                }
            }
            return List.copyOf(latest.values());
        }
    }

    private static Entry.ReadBack union(Entry.ReadBack earlier, Entry.ReadBack later) {
        var copies = new TreeMap<>(earlier.copies());
        copies.putAll(later.copies());
        return new Entry.ReadBack(later.at(), later.client(), later.instance(), later.authoritative(), copies);
    }

    /** True when the probe had something new. */
    private boolean fetchLedger() throws InterruptedException {
        var from = ledgerSize();
        return !lost
                && ask("read-back", number, from)
                        .map(answer -> append(from, answer))
                        .orElse(false);
    }

    private synchronized int ledgerSize() {
        return ledger.size();
    }

    private synchronized boolean append(int from, ProbeAnswer answer) {
        if (!answer.reply().error().isEmpty()) {
            throw new IllegalStateException("in " + pod + ": " + answer.reply().error());
        }
        if (from != ledger.size()) {
            // An attempt that was given up has appended the same entries meanwhile.
            return true;
        }
        for (var entry : answer.entries()) {
            if (entry instanceof Entry.Trouble trouble) {
                recorder.record(new Entry.Trouble(time.nanos(), trouble.where(), "in " + pod + ": " + trouble.what()));
                ledger.add(trouble);
            } else if (entry instanceof LedgerEvent) {
                recorder.record(clock.ours(entry));
                ledger.add(entry);
            } else {
                note(entry);
                ledger.add(clock.ours(entry));
            }
        }
        ledgerComplete = answer.over();
        return !answer.entries().isEmpty();
    }

    @Override
    public synchronized boolean mayFindMore() {
        return !ledgerComplete && !lost;
    }

    @Override
    public void close() {
        // A stream that is closed without being stopped had only just started.
        var missing = stopped && !over;
        stop();
        listening.close();
        try {
            if (missing) {
                lose("had not delivered all results by the end of the run");
            }
            var _ = ask("end", number);
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
        }
        probes.runEnded();
    }
}
