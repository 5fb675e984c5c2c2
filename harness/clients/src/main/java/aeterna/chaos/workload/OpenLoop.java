package aeterna.chaos.workload;

import aeterna.chaos.model.Client;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.LedgerEvent;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Op.Outcome;
import aeterna.chaos.model.Recorder;
import aeterna.chaos.model.Words;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.workload.Connector.Answer;
import aeterna.chaos.workload.Workload.Running;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * An open-loop client: requests start on a fixed schedule and never wait for each other, so a slow stack does not reduce the load.
 *
 * <p>At its deadline, an unanswered write becomes UNKNOWN and an unanswered read FAIL. A request is in flight until its connector
 * releases it. Requests beyond the client's in-flight limit are shed. So are requests whose deadline passed during a stall of the
 * harness, so that a stall does not cause a burst. A write that is acknowledged after its deadline still enters the ledger.
 */
public final class OpenLoop implements Workload {
    private static final int LONGEST_ERROR = 200;

    /** Tolerates a transient failure at startup, such as a pooler that retries a refused login after a second. */
    private static final Duration HICCUP = Duration.ofSeconds(10);

    private static final Duration AGAIN = Duration.ofMillis(250);

    private final Client client;
    private final Supplier<Connector> connector;
    private final Reader reader;

    /**
     * @param connector makes the connection when the client begins; closed when it ends
     */
    public OpenLoop(Client client, Supplier<Connector> connector, Reader reader) {
        this.client = client;
        this.connector = connector;
        this.reader = reader;
    }

    @Override
    public Running start(Timekeeper time, Recorder recorder) {
        var opened =
                time.eventually(HICCUP, AGAIN, connector::get, made -> true).orElseGet(connector);
        var stream = new Stream(time, recorder, opened);
        recorder.record(new Entry.ClientBegan(time.nanos(), client));
        stream.schedule(0);
        return stream;
    }

    @Override
    public String toString() {
        return client.name();
    }

    /** The requests of one run. */
    private final class Stream implements Running {
        private final Timekeeper time;
        private final Recorder recorder;
        private final Connector connection;
        private final LedgerKeys keys;
        private final ClientLedger ledger;

        private final UsedPorts ports;
        private final long origin;
        private boolean stopped;
        private int inFlight;
        private int unsettled;
        /** The sent requests in deadline order. Answered ones remain until {@link #giveUp()} removes them. */
        private final Deque<SentRequest> unanswered = new ArrayDeque<>();

        private boolean watching;
        private List<Reader.Found> lastFound = List.of();
        private List<Entry.ReadBack> lastEntries = List.of();

        Stream(Timekeeper time, Recorder recorder, Connector connection) {
            this.time = time;
            this.recorder = recorder;
            this.connection = connection;
            ports = new UsedPorts(client, connection.localPorts(), time, recorder);
            origin = time.nanos();
            keys = LedgerKeys.of(client.name(), time.wallTime());
            ledger = new ClientLedger(client, reader, keys.prefix(), time, recorder);
        }

        private void schedule(long number) {
            var scheduled = origin + number * client.spacing().toNanos();
            time.at(scheduled, () -> tick(number, scheduled));
        }

        private void tick(long number, long scheduled) {
            var sentRequest = new SentRequest(keys.key(number), scheduled, time.nanos());
            String shed;
            synchronized (this) {
                if (stopped) {
                    return;
                }
                unsettled++;
                shed = sentRequest.reasonToShed();
                if (shed.isEmpty()) {
                    inFlight++;
                }
            }
            schedule(number + 1);
            if (shed.isEmpty()) {
                sentRequest.send();
            } else {
                sentRequest.settle(sentRequest.sent, new Answer(Outcome.SHED, shed, "", 0));
            }
        }

        private void giveUpInTime(SentRequest sentRequest) {
            synchronized (this) {
                unanswered.addLast(sentRequest);
                if (watching) {
                    return;
                }
                watching = true;
            }
            time.at(sentRequest.deadline + 1, this::giveUp);
        }

        /** Times out overdue requests and reschedules itself, which avoids a timer per request. */
        private void giveUp() {
            var now = time.nanos();
            var overdue = new ArrayList<SentRequest>();
            SentRequest next;
            synchronized (this) {
                while (!unanswered.isEmpty()
                        && (unanswered.peekFirst().isSettled() || unanswered.peekFirst().deadline < now)) {
                    overdue.add(unanswered.removeFirst());
                }
                next = unanswered.peekFirst();
                watching = next != null;
            }
            overdue.forEach(sentRequest -> sentRequest.settle(now, sentRequest.late("no response")));
            if (next != null) {
                time.at(next.deadline + 1, this::giveUp);
            }
        }

        @Override
        public synchronized void stop() {
            stopped = true;
            ports.flush();
        }

        @Override
        public synchronized boolean idle() {
            return stopped && unsettled == 0;
        }

        @Override
        public List<Entry.ReadBack> readBack() throws Exception {
            return entries(ledger.read());
        }

        /** Most retries find nothing new, and an entry sorts all its keys. */
        private synchronized List<Entry.ReadBack> entries(List<Reader.Found> places) {
            if (!places.equals(lastFound)) {
                lastFound = places;
                lastEntries = places.stream()
                        .map(found -> Entry.ReadBack.of(
                                time.nanos(), client.name(), found.instance(), found.authoritative(), found.copies()))
                        .toList();
            }
            return lastEntries;
        }

        @Override
        public Optional<WrittenData> written() {
            return client.kind() == Op.Kind.WRITE && reader.keepsKeys()
                    ? Optional.of(new InsertedKeys(client, keys, ledger, reader))
                    : Optional.empty();
        }

        @Override
        public long progress() {
            return ledger.progress();
        }

        @Override
        public void shareOldKeys(List<String> old) {
            connection.shareOldKeys(old);
        }

        @Override
        public void endBaseline() {
            connection.endBaseline((kind, text) -> recorder.record(
                    new LedgerEvent.ClientNoticed(time.nanos(), client.origin().endpoint(), kind, text)));
        }

        @Override
        public void shortenReadBack() {
            ledger.shorten();
        }

        @Override
        public boolean mayFindMore() {
            return ledger.unfinished();
        }

        @Override
        public void close() {
            stop();
            try (ledger) {
                connection.close();
            }
        }

        /** A request in flight. It completes once, by its response or its deadline. */
        private final class SentRequest {
            private final String key;
            private final long scheduled;
            private final long sent;
            private final long deadline;
            private boolean settled;

            SentRequest(String key, long scheduled, long sent) {
                this.key = key;
                this.scheduled = scheduled;
                this.sent = sent;
                deadline = scheduled + client.deadline().toNanos();
            }

            /** Empty when it may be sent. */
            String reasonToShed() {
                if (sent > deadline) {
                    return "the load generator was late by " + Words.of(Duration.ofNanos(sent - scheduled));
                }
                return inFlight < client.cap() ? "" : client.cap() + " requests are already in flight";
            }

            void send() {
                giveUpInTime(this);
                try {
                    connection.send(key, client.deadline()).whenComplete((answer, failure) -> {
                        var answered = time.nanos();
                        release();
                        if (failure != null) {
                            settle(answered, Answer.unknown(said(failure)));
                        } else {
                            answered(answered, answer);
                        }
                    });
                } catch (Exception failed) {
                    release();
                    settle(time.nanos(), Answer.unknown(said(failed)));
                }
                ports.sent(scheduled);
            }

            private void answered(long at, Answer answer) {
                if (client.kind() == Op.Kind.WRITE && answer.outcome() == Outcome.FAIL) {
                    ledger.refused(key);
                }
                var ok = answer.outcome() == Outcome.OK;
                if (ok && at > deadline) {
                    settle(at, late("response after " + Words.of(time.since(scheduled)) + ", not"));
                }
                if (!settle(at, answer)
                        && client.kind() == Op.Kind.WRITE
                        && (answer.outcome() == Outcome.FAIL || (ok && ledger.acknowledged(key)))) {
                    recorder.record(new LedgerEvent.AnsweredLate(
                            at, client.name(), key, answer.outcome(), answer.instance(), answer.timeline()));
                }
            }

            private Answer late(String what) {
                var error = what + " within " + Words.of(client.deadline());
                return client.kind() == Op.Kind.WRITE ? Answer.unknown(error) : Answer.fail(error);
            }

            synchronized boolean isSettled() {
                return settled;
            }

            private synchronized boolean first() {
                var first = !settled;
                settled = true;
                return first;
            }

            /** False if the request already has its outcome. */
            boolean settle(long ended, Answer answer) {
                if (!first()) {
                    return false;
                }
                if (client.kind() == Op.Kind.WRITE && answer.outcome() == Outcome.OK) {
                    ledger.acknowledged(key);
                }
                recorder.record(new Op(
                        client.name(),
                        client.kind(),
                        client.connection(),
                        scheduled,
                        sent,
                        ended,
                        answer.outcome(),
                        answer.key().isEmpty() ? key : answer.key(),
                        answer.error(),
                        answer.instance(),
                        answer.timeline(),
                        // Only a read of an acknowledged key has a right answer.
                        answer.key().isEmpty() && answer.outcome() == Outcome.OK
                                ? Op.ReadResult.UNCHECKED
                                : answer.readResult(),
                        answer.disconnect()));
                synchronized (Stream.this) {
                    unsettled--;
                }
                return true;
            }

            private void release() {
                synchronized (Stream.this) {
                    inFlight--;
                }
            }
        }
    }

    private static String said(Throwable failed) {
        var text = (failed.getClass().getSimpleName() + ": " + failed.getMessage()).replaceAll("\\s+", " ");
        return Words.shortened(text, LONGEST_ERROR);
    }
}
