package aeterna.chaos.simulation.http;

/** What the fault does that must be BROKEN. */
public enum AppDefect {
    NONE,
    LOST_ROWS,
    /** The newest rows are lost, and their ids are assigned again. */
    REUSED_IDS,
    UNDONE_PAYMENTS,
    LOST_LINES,
    /** The quantities of an order's lines change places. */
    SWAPPED_QUANTITIES,
    EMPTIED_FIELD,
    CHANGED_FIELD,
    /** A value changes that the server assigned, and that differs from record to record. */
    CHANGED_INVOICE,
    /** New records are acknowledged, and stored without a field. */
    FIELD_NOT_STORED,
    SWAPPED_ROWS,
    INCOMPLETE_POD,
    /** The newest rows are answered with 500 for good. */
    UNREADABLE_ROWS,
    /** Jobs that were under way stay "running". */
    STUCK_JOBS,
    /** Jobs that were under way end as "failed". */
    FAILED_JOBS,
    LATER_JOBS_FAIL,
    /** The polled list falls back to an empty one. */
    EMPTY_LIST,
    /** Every request gets 429 for 20 s. */
    LOAD_SHEDDING,
    /** Every third login fails, as if one of three pods had lost its session store. */
    SOME_LOGINS_FAIL,
    NO_LOGIN,
    LATE_LOGIN,
    NO_WRITES,
    LONG_OUTAGE
}
