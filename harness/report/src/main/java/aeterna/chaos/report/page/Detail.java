package aeterna.chaos.report.page;

/**
 * The report's level of detail for each experiment.
 *
 * @param slots the maximum number of time buckets per client
 * @param rows the maximum rows of the event table
 * @param keys the maximum keys in each ledger list
 */
record Detail(int slots, int rows, int keys) {
    private static final int COARSEST = 150;

    /** All that a screen can show. */
    static final Detail FULL = new Detail(1200, 300, 500);

    /** Halves the detail: first the charts' resolution, then the lists. */
    Detail less() {
        return slots > COARSEST ? new Detail(slots / 2, rows, keys) : new Detail(slots, rows / 2, keys / 2);
    }

    /** Whether the detail cannot usefully be reduced further. */
    boolean least() {
        return rows < 10;
    }
}
