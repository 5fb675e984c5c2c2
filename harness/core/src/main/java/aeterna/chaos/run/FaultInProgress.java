package aeterna.chaos.run;

import aeterna.chaos.model.Injected;

/** What the phases of an attempt do with its fault: a single one, or a schedule. */
interface FaultInProgress {
    /** What the fault would hit now, and its rollback. Changes nothing. */
    Injected preview() throws Exception;

    /** Chooses the targets of the first injection, and refuses more than may be hit. Changes nothing. */
    Injected prepare() throws Exception;

    /** Injects what was prepared, once its rollback is in the journal. */
    void inject() throws Exception;

    /** Waits until the witness has verified that injection. */
    void requireLanded() throws Exception;

    /** Rolls back whatever is still in place. */
    void heal() throws Exception;

    /** Waits until the witness sees that the rollback ended the fault. */
    void requireGone() throws Exception;
}
