package aeterna.chaos.model;

import static org.apiguardian.api.API.Status.STABLE;

import org.apiguardian.api.API;

/** The outcome of a run. {@code docs/reference/judging.md} explains how it is decided. */
@API(status = STABLE)
public enum Verdict {
    /** The fault verifiably happened, and the promise was kept. */
    HELD,
    /** The fault verifiably happened, and the promise was not kept. */
    BROKEN,
    /** Nothing was proven; never a pass. */
    VOID
}
