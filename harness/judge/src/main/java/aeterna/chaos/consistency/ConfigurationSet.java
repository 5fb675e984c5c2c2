package aeterna.chaos.consistency;

import java.util.Arrays;

/**
 * The configurations that a {@link RegisterSearch} has visited, numbered from 0. Each is a fixed number of words. The first words
 * identify it, and the others are the set of unknown writes that it has used.
 */
final class ConfigurationSet {
    private static final int INITIAL = 64;

    private final int identity;
    private final int width;
    private final StepBudget budget;
    private long[] words;
    /** Hash chains. Both arrays hold a configuration's number plus 1, so that 0 ends a chain. */
    private int[] heads = new int[INITIAL];

    private int[] next = new int[INITIAL];
    private int size;

    ConfigurationSet(int identity, int width, StepBudget budget) {
        this.identity = identity;
        this.width = width;
        this.budget = budget;
        words = new long[INITIAL * width];
    }

    /**
     * Adds a configuration, unless an equal one is known that has used a subset of its unknown writes: that one can do all that this
     * one can.
     *
     * @return its number, or -1 if it was not added
     */
    int add(long[] configuration) {
        for (var known = heads[bucket(configuration, 0)]; known != 0; known = next[known - 1]) {
            budget.spend(1);
            if (covers((known - 1) * width, configuration)) {
                return -1;
            }
        }
        if (size == next.length) {
            grow();
        }
        System.arraycopy(configuration, 0, words, size * width, width);
        link(size);
        return size++;
    }

    void copy(int number, long[] into) {
        System.arraycopy(words, number * width, into, 0, width);
    }

    /** The bytes that it needs to take one more configuration. */
    long bytes() {
        return (size == next.length ? 2L : 1L) * next.length * (Long.BYTES * (long) width + 2 * Integer.BYTES);
    }

    private boolean covers(int offset, long[] configuration) {
        for (var word = 0; word < width; word++) {
            var known = words[offset + word];
            if (word < identity ? known != configuration[word] : (known & ~configuration[word]) != 0) {
                return false;
            }
        }
        return true;
    }

    private int bucket(long[] source, int offset) {
        var hash = 0L;
        for (var word = 0; word < identity; word++) {
            hash = (hash ^ source[offset + word]) * 0x9E3779B97F4A7C15L;
            hash ^= hash >>> 32;
        }
        return (int) hash & (heads.length - 1);
    }

    private void link(int number) {
        var bucket = bucket(words, number * width);
        next[number] = heads[bucket];
        heads[bucket] = number + 1;
    }

    private void grow() {
        words = Arrays.copyOf(words, 2 * words.length);
        heads = new int[2 * size];
        next = new int[2 * size];
        for (var number = 0; number < size; number++) {
            link(number);
        }
    }
}
