package aeterna.chaos.model;

/** The phases of one run, in order. Show {@link #label()} to users; {@link #toString()} is what histories store. */
public enum Phase {
    HEAL_LEFTOVERS(1, "heal leftovers of earlier runs", "roll back leftover faults"),
    STEADY(2, "steady?", "check steady state"),
    FLOOR(3, "compute the floor", "compute minimum recovery time"),
    WARM_UP(4, "start the workloads", "start clients"),
    INJECT(5, "inject", "inject fault"),
    WITNESS(6, "witness: landed, and only there?", "verify fault and blast radius"),
    HOLD(7, "hold until served", "wait for recovery"),
    HEAL(8, "heal", "remove fault"),
    REDUNDANT(9, "wait until redundant", "wait for full redundancy"),
    LINGER(10, "linger: no relapse", "observe for further outages"),
    READ_BACK(11, "stop the workloads, read the ledger back", "stop clients, read back writes"),
    EVIDENCE(12, "save history and evidence", "save history and evidence"),
    JUDGE(13, "judge", "decide verdict");

    private final int number;
    private final String stored;
    private final String label;

    Phase(int number, String stored, String label) {
        this.number = number;
        this.stored = stored;
        this.label = label;
    }

    /** The position in the run, 1 to 13. */
    public int number() {
        return number;
    }

    /** The name for progress lines and reports. It may change between releases. */
    public String label() {
        return label;
    }

    /** The text that identifies this phase in stored histories. It must never change. */
    @Override
    public String toString() {
        return stored;
    }
}
