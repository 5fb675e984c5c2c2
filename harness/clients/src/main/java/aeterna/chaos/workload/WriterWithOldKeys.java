package aeterna.chaos.workload;

import aeterna.chaos.model.Entry;
import java.util.List;

/** A client whose read-back continues with its old keys. Thread-safe. */
final class WriterWithOldKeys implements Workload.Running {
    private final Workload.Running part;
    private final WrittenData data;
    private final OldKeyCheck check;
    private volatile boolean ownRead;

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
            return check.readBack();
        }
        var own = part.readBack();
        if (!part.mayFindMore()) {
            ownRead = true;
        }
        return own;
    }

    @Override
    public boolean mayFindMore() {
        return !ownRead || check.mayFindMore();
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
