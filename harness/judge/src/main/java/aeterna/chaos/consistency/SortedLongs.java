package aeterna.chaos.consistency;

/** Binary search in an ascending array that may have duplicates. */
public final class SortedLongs {
    private SortedLongs() {}

    /** How many of the first {@code length} elements are below the bound. */
    public static int countBelow(long[] sorted, int length, long bound) {
        var low = 0;
        var high = length;
        while (low < high) {
            var middle = (low + high) >>> 1;
            if (sorted[middle] < bound) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }
}
