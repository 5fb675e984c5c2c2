package aeterna.chaos.model;

/**
 * Identifies one attempt at one trial of a scenario.
 *
 * @param number 1 to {@code of}
 * @param of how many trials the scenario has, or {@link #OPEN_ENDED}
 * @param attempt 1, and one more each time a VOID was repeated
 */
public record Trial(int number, int of, int attempt) {
    /** In place of the number of trials, when a sequential test decides how many there are. */
    public static final int OPEN_ENDED = 0;

    /** The largest number of trials of one scenario. */
    public static final int MOST = 999;

    /** The first attempt of a scenario with one trial. */
    public static final Trial ONLY = new Trial(1, 1, 1);

    /**
     * @throws IllegalArgumentException when a number is out of its range
     */
    public Trial {
        if (number < 1 || (number > of && of != OPEN_ENDED) || attempt < 1) {
            throw new IllegalArgumentException("invalid attempt " + attempt + " of trial " + number + " of " + of);
        }
    }

    /** The next attempt at this trial, after a VOID. */
    public Trial again() {
        return new Trial(number, of, attempt + 1);
    }

    /** Such as {@code trial 2 of 5, attempt 2}; empty for the only attempt at the only trial. */
    @Override
    public String toString() {
        var trial = of == 1 ? "" : "trial " + number + (of == OPEN_ENDED ? "" : " of " + of);
        var repeated = attempt == 1 ? "" : "attempt " + attempt;
        return trial.isEmpty() || repeated.isEmpty() ? trial + repeated : trial + ", " + repeated;
    }
}
