package aeterna.chaos.model;

import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;

/** Why a promise or an experiment is not HELD. The codes are stable: expectations and {@code summary.json} use them. */
public enum Reason {
    /** HELD, or recorded by a release without reason codes. */
    NONE,

    // BROKEN
    /** Something took longer than its limit. */
    LATE,
    /** The service was still down when the observation ended. */
    NEVER_RECOVERED,
    /** The service came back and failed again. */
    RELAPSED,
    /** The service answered, but failed more requests than the error budget allows. */
    ERRORS,
    /** Answers took too long. */
    SLOW,
    /** The outage lasted until the fault was removed. VOID if the fault was shorter than the limit. */
    ENDED_BY_HEALING,
    /** A health check did not pass in time, or not at the end. */
    UNHEALTHY,
    /** The cluster accepted a roll-out or a drain and never completed it, or no pod was left to kill. */
    STUCK,
    DATA_LOST,
    /** A write of an earlier safety-only schedule is lost or reverted, and none of this one. */
    OLD_DATA_LOST,
    /** A key has a value that was overwritten or deleted. */
    REVERTED,
    /** A Ready replica keeps serving without acknowledged writes that another replica has. */
    REPLICA_INCOMPLETE,
    /** A read returned another key's record. */
    WRONG_RECORD,
    DUPLICATED,
    /** A message overtook an earlier one, or an offset had two messages. */
    REORDERED,
    /** A refused write was stored. */
    RESURRECTED,
    /** A write was acknowledged while it could not be replicated. */
    UNSAFE_ACK,
    SPLIT_BRAIN,
    WRONG_RESTORE,
    /** A read returned a value that had been replaced for longer than the limit. */
    STALE_READ,
    /** A reader got an older value than it had read before. */
    READ_WENT_BACK,
    /** A read returned a value that was never written, or whose write was refused. */
    UNWRITTEN_VALUE,
    /** A custom safety promise was violated. */
    INVARIANT_VIOLATED,
    /** Transactions show an anomaly that the promised isolation level forbids. */
    NOT_ISOLATED,
    /** The accounts do not add up to the total that they were opened with. */
    WRONG_TOTAL,
    /** No order of a register's operations explains their results. */
    NOT_LINEARIZABLE,
    /** An expected event, such as a promotion or an alert, did not occur. */
    NEVER_HAPPENED,
    /** Any other assertion failed. */
    VIOLATED,

    // VOID
    /** The testbed lacks a capability, or the fault has no possible target. */
    NOT_APPLICABLE,
    /** The stack or its clients were not healthy before the fault. */
    UNSTEADY,
    /** The clients overloaded the stack or the host before the fault. */
    OVERLOADED,
    /** The experiment was refused: it exceeds its blast radius, its request rate is too low for a promise, or a client is unusable. */
    REFUSED,
    /** The witness did not see the fault land, stay and end. */
    FAULT_MISSED,
    PROBER_STALLED,
    /** The limit was missed by less than the measured wait for a CPU. */
    CPU_STARVED,
    /** The promise was missed only while a drained pod waited for a volume that the testbed cannot move. */
    IMMOVABLE_VOLUME,
    /** A watch was interrupted, so the absence of an event is not proven. */
    WATCH_GAP,
    /** Acknowledged writes could not be read back. */
    UNREADABLE,
    /** A container client exited, went silent, stalled or violated its protocol, or an HTTP client's own requests stopped working. */
    CLIENT_FAILED,
    /** A background load ended before the experiment. */
    LOAD_FAILED,
    /** A scale-out was missed, but the load was not above the autoscaler's threshold for long enough. */
    LOAD_TOO_LOW,
    /** The history has too little to judge the promise. */
    NO_EVIDENCE,
    /** Every promise was kept, but no client reaches the target of the fault. */
    NOT_REACHED,
    /** A step of an upgrade ran a build of the other version, or did not run one of its own. */
    WRONG_BUILD,
    /** The search for a linearization or a dependency cycle reached a limit. */
    SEARCH_LIMIT,
    INTERRUPTED,
    /** An abort or stop condition ended the experiment. */
    ABORTED,
    TESTBED_LOST,
    HARNESS_ERROR,
    DRY_RUN;

    /** The reason of a finding whose checker names none. */
    public static Reason defaultFor(Verdict verdict) {
        return switch (verdict) {
            case HELD -> NONE;
            case BROKEN -> VIOLATED;
            case VOID -> NO_EVIDENCE;
        };
    }

    /** The reasons for which an experiment is VOID. */
    public static Set<Reason> ofVoid() {
        return EnumSet.range(NOT_APPLICABLE, DRY_RUN);
    }

    /** The code, such as {@code never-recovered}. */
    public String code() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
