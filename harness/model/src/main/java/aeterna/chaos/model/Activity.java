package aeterna.chaos.model;

/** What a run spends its time on, in order. Histories and {@code summary.json} store these by name. */
public enum Activity {
    START("installation, compilation and start"),
    TESTBED("testbed"),
    IMAGES("images"),
    DEPLOY("deployment until steady state"),
    REPAIR("waits and repairs between experiments"),
    CHECKS("checks before the fault"),
    BASELINE("baseline"),
    FAULT("inject, confirm and remove the fault"),
    HOLD("fault duration and client recovery"),
    RECOVERY("recovery to full redundancy"),
    OBSERVATION("observation"),
    READ_BACK("read-back"),
    EVIDENCE("evidence and verdict");

    private final String words;

    Activity(String words) {
        this.words = words;
    }

    public static Activity of(Phase phase) {
        return switch (phase) {
            case HEAL_LEFTOVERS, STEADY, FLOOR -> CHECKS;
            case WARM_UP -> BASELINE;
            case INJECT, WITNESS, HEAL -> FAULT;
            case HOLD -> HOLD;
            case REDUNDANT -> RECOVERY;
            case LINGER -> OBSERVATION;
            case READ_BACK -> READ_BACK;
            case EVIDENCE, JUDGE -> EVIDENCE;
        };
    }

    public String words() {
        return words;
    }
}
