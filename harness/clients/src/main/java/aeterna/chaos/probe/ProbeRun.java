package aeterna.chaos.probe;

import aeterna.chaos.client.Reply;
import aeterna.chaos.model.ClientOrigin;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.LedgerEvent;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.workload.LedgerReader;
import aeterna.chaos.workload.Workload;
import aeterna.chaos.workload.WrittenData;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** One run's clients inside a probe pod. Thread-safe. */
final class ProbeRun implements AutoCloseable {
    /** The harness decides how long it waits for a read-back, and ends the run then. */
    private static final Duration READ_BACK = Duration.ofDays(1);

    private final long number;
    private final Timekeeper time;
    private final EntryLog log = new EntryLog();
    private final Workload.Running clients;
    private final EntryLog ledger = new EntryLog();
    private final String place;
    private Optional<LedgerReader> reader = Optional.empty();

    ProbeRun(long number, String place, Workload workload, Timekeeper time) {
        this.place = place;
        this.number = number;
        this.time = time;
        clients = workload.start(time, entry -> (mayComeLate(entry) ? ledger : log).record(entry));
    }

    /** The harness stops fetching the log when the clients are idle. It needs logins and rate limits earlier, during its observation. */
    private static boolean mayComeLate(Entry entry) {
        return entry instanceof LedgerEvent.ClientNoticed notice
                ? !notice.kind().isLogin() && !notice.kind().isAboutRateLimit()
                : entry instanceof LedgerEvent;
    }

    long number() {
        return number;
    }

    /** Gives the readers of an endpoint keys of earlier runs. Its writers share their readers, so one of them takes all keys. */
    Reply shareOldKeys(String endpoint, List<String> keys) {
        var origin = new ClientOrigin(endpoint, place);
        var writer = clients.parts().stream()
                .filter(part ->
                        part.written().filter(data -> data.insertedFrom(origin)).isPresent())
                .findFirst();
        writer.ifPresent(part -> part.shareOldKeys(keys));
        return writer.isPresent() ? Reply.ok("", 0) : Reply.fail("no client writes to " + endpoint);
    }

    Reply endBaseline() {
        clients.parts().forEach(Workload.Running::endBaseline);
        return Reply.ok("", 0);
    }

    /** The entries from that number on, and whether they are the last. */
    RunAnswer entries(long from, boolean stop) {
        if (stop) {
            clients.stop();
        }
        // Read before the entries: idle clients add no more.
        var idle = clients.idle();
        var entries = log.from(from);
        return new RunAnswer(Reply.ok("", 0), entries, idle && entries.size() < EntryLog.AT_ONCE);
    }

    /** What the read-back has recorded from that number on. The first call starts it: it may take longer than one request's timeout. */
    synchronized RunAnswer readBack(long from) {
        if (reader.isEmpty()) {
            reader = Optional.of(LedgerReader.start(clients, time, ledger, READ_BACK));
        }
        // Read before the entries: a finished reader adds no more.
        var done = reader.orElseThrow().done();
        var entries = ledger.from(from);
        return new RunAnswer(Reply.ok("", 0), entries, done && entries.size() < EntryLog.AT_ONCE);
    }

    /** A part of an answer; its components are those of {@link ProbeAnswer}. */
    record RunAnswer(Reply reply, List<Entry> entries, boolean over) {}

    @Override
    public synchronized void close() {
        reader.ifPresent(LedgerReader::close);
        clients.close();
        clients.parts().forEach(part -> part.written().ifPresent(WrittenData::forget));
    }
}
