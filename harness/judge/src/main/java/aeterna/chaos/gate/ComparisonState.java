package aeterna.chaos.gate;

/** What the trials so far show about one time or rate. */
enum ComparisonState {
    /** Passes. */
    FINE,
    /** Passes if the run ends here, but is worth another trial. */
    BORDERLINE,
    /** Looks worse, but chance may explain it. It neither passes nor fails. */
    SUSPICIOUS,
    /** Fails. */
    WORSE
}
