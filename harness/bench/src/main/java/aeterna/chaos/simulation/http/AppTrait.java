package aeterna.chaos.simulation.http;

/** Ordinary behaviour, which must not change a verdict. */
public enum AppTrait {
    LOGIN,
    /** Each pod keeps its own sessions in memory. */
    STICKY_SESSIONS,
    /** A login ends the user's other sessions. */
    SINGLE_SESSION,
    /** The fault ends all sessions. */
    SESSIONS_LOST,
    /** A visitor without a session gets 404 for a record. */
    PRIVATE_RECORDS,
    /** The login also sets a cookie that lasts 5 s. */
    FLASH_COOKIE,
    /** Ten attempts a minute. */
    LOGIN_LIMIT,
    /** 200 requests a second. */
    REQUEST_LIMIT,
    /** A second request pays the order. */
    PAYMENT,
    /** That request has no body, so the client never sends the new status. */
    PAYMENT_BY_ACTION,
    /** Reads see a payment half a second late. */
    LAGGING_REPLICA,
    /** After the fault, one pod needs 2 s to find the newest records when it is first asked. */
    COLD_POD,
    /** Text is stored in lower case. */
    NORMALISED_TEXT,
    OMITS_EMPTY_FIELDS,
    /** Until the fault, a cache returns times and numbers as they were written. */
    CACHE,
    TIMESTAMPS,
    VIEW_COUNTER,
    /** An order's lines come in any order. */
    UNORDERED_LINES,
    /** A link exists for a record's first 15 s. */
    EXPIRING_LINK,
    /** A job changes a field of each record after a second. */
    BACKGROUND_JOB,
    /** A worker takes each order's state from "queued" through "running" to "done" within 3 s. */
    JOB_STATE,
    /** That job is done before the first read. */
    QUICK_JOBS,
    /** That job takes longer than the warm-up. */
    SLOW_JOBS,
    /** The fault's unfinished jobs start again after 20 s, and later ones wait for 9 s. */
    JOB_BACKLOG,
    /** One job in 40 ends as "cancelled". */
    CANCELLED_JOBS,
    /** The polled list has pending work, which is done soon after the fault. */
    DRAINING_LIST,
    /** The second login after the fault fails. */
    STRAY_LOGIN_FAILURE,
    /** The client's requests have used up their quota 15 s after the fault. The right verdict is VOID. */
    USED_UP_QUOTA,
    /** A job changes a field of all records now and then. The stack file ignores that field. */
    PERIODIC_JOB,
    /** A page lists the newest records. */
    SIDEBAR,
    /** A failure is a redirect to the form, or an envelope with status 200. */
    SOFT_ERRORS,
    /** Every request fails for 3 s. */
    SHORT_OUTAGE,
    /** The stack file has no read, so writes are only measured. */
    UNCHECKED_WRITES
}
