package aeterna.chaos.workload;

import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Ledger;
import java.io.IOException;
import java.util.List;

/** A client whose read-back continues with its old keys. Thread-safe. */
final class WriterWithOldKeys implements Workload.Running {
    private final Workload.Running part;
    private final WrittenData data;
    private final OldKeyCheck check;
    private volatile boolean ownRead;
    private volatile boolean ownUnreadable;
    private volatile boolean givenUp;

    WriterWithOldKeys(Workload.Running part, WrittenData data, OldKeyCheck check) {
        this.part = part;
        this.data = data;
        this.check = check;
    }

    WrittenData data() {
        return data;
    }

    OldKeyCheck check() {
        return check;
    }

    /** Whether the keys of this experiment have their final result. */
    boolean ownRead() {
        return ownRead;
    }

    @Override
    public List<Entry.ReadBack> readBack() throws Exception {
        if (ownRead) {
            return givenUp ? List.of() : readOldKeys();
        }
        var own = part.readBack();
        if (!part.mayFindMore()) {
            ownUnreadable = own.stream().anyMatch(read -> read.copies().containsValue(Ledger.UNREADABLE));
            ownRead = true;
        }
        return own;
    }

    /**
     * A store whose new records have stayed unreadable has had its time to recover. Old keys that only return errors then get no
     * retries. They stay unread, which never passes.
     */
    private List<Entry.ReadBack> readOldKeys() throws Exception {
        try {
            return check.readBack();
        } catch (IOException unreadable) {
            givenUp = ownUnreadable && !check.awaitsKeys();
            throw unreadable;
        }
    }

    @Override
    public boolean mayFindMore() {
        return !ownRead || (!givenUp && check.mayFindMore());
    }

    /** Finishing the own keys counts, so that the wait for them does not use up the time that shows a loss of old keys. */
    @Override
    public long progress() {
        return part.progress() + (ownRead ? 1 : 0) + check.progress();
    }

    @Override
    public void endBaseline() {
        part.endBaseline();
    }

    @Override
    public void shortenReadBack() {
        part.shortenReadBack();
    }

    @Override
    public void stop() {
        part.stop();
    }

    @Override
    public boolean idle() {
        return part.idle();
    }

    /** The client itself is closed by the workload that started it. */
    @Override
    public void close() {
        check.close();
    }
}
