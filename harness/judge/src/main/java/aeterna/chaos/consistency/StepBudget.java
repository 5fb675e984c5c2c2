package aeterna.chaos.consistency;

/** Limits the time of a search. It counts steps instead of reading a clock, so a history gets the same verdict on every machine. */
public final class StepBudget {
    private long left;

    public StepBudget(long steps) {
        left = steps;
    }

    /** Adds steps, after forgiving any that were overdrawn. */
    public void grant(long steps) {
        left = Math.max(left, 0) + steps;
    }

    void spend(long steps) {
        left -= steps;
    }

    boolean exhausted() {
        return left < 0;
    }
}
