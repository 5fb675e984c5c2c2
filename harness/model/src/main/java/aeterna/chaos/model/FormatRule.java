package aeterna.chaos.model;

/** A rule of judging that came with a history format. An earlier history is judged without it, and so keeps its result. */
public enum FormatRule {
    /** Expectations compare reason codes, and let only declared promises break. */
    REASON_CODES(3),
    /** CPU starvation is judged by the measured wait for a CPU, instead of the utilisation. */
    MEASURED_CPU_WAITS(3),
    /** A miss in an attempt that was repeated still counts. */
    LASTING_MISSES(3),
    /** An outage must end by itself, unless the expectation names another ending. */
    ENDINGS(5),
    /** An excused miss gets further attempts, for which the history has the leaders that the fault hit. */
    EXCUSED_ATTEMPTS(8);

    private final int firstFormat;

    FormatRule(int firstFormat) {
        this.firstFormat = firstFormat;
    }

    public boolean appliesTo(History history) {
        return history.began().format() >= firstFormat;
    }
}
