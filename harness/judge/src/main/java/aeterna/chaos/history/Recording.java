package aeterna.chaos.history;

import aeterna.chaos.format.LineWriter;
import aeterna.chaos.format.SecretMask;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.History;
import aeterna.chaos.model.LedgerEvent;
import aeterna.chaos.model.Recorder;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * One scenario's history as it is written. The file and the finished history are masked. Until it is closed, the judge reads the
 * original entries, so masking cannot change a verdict. Thread-safe.
 */
public final class Recording implements Recorder, AutoCloseable {
    private final LineWriter<Entry> lines;
    private final List<Entry> entries = new ArrayList<>();
    private final List<Entry> stored = new ArrayList<>();
    private final MaskedEntries masking;
    private final Function<List<Entry>, History> finish;
    private IOException failure;
    private boolean closed;

    Recording(LineWriter<Entry> lines, Function<List<Entry>, History> finish, SecretMask mask) {
        masking = new MaskedEntries(mask);
        this.finish = finish;
        this.lines = lines;
    }

    @Override
    public void record(Entry entry) {
        if (entry instanceof LedgerEvent.ClientNoticed notice && notice.kind() == LedgerEvent.Notice.CREDENTIAL) {
            masking.mask().add("", notice.text());
        } else {
            append(entry, masking.of(entry));
        }
    }

    private synchronized void append(Entry entry, Entry masked) {
        if (closed) {
            return;
        }
        entries.add(entry);
        stored.add(masked);
        try {
            lines.write(masked);
        } catch (IOException unwritable) {
            keep(unwritable);
        }
    }

    /** Syncs everything recorded so far to the disk. */
    public synchronized void save() {
        try {
            lines.sync();
        } catch (IOException unwritable) {
            keep(unwritable);
        }
    }

    /** The first write error, such as a full disk. */
    public synchronized Optional<IOException> failure() {
        return Optional.ofNullable(failure);
    }

    /** Everything recorded so far. */
    public synchronized History history() {
        return closed && failure == null ? finish.apply(stored) : new History(closed ? stored : entries);
    }

    @Override
    public synchronized void close() {
        closed = true;
    }

    private void keep(IOException unwritable) {
        if (failure == null) {
            failure = unwritable;
        }
    }
}
