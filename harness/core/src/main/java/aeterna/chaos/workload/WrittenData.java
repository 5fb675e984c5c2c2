package aeterna.chaos.workload;

import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.BiConsumer;

/** What one client of a finished experiment left in its store, and a way to read the keys of any experiment. */
public interface WrittenData {

    /** The value of a key that is only inserted. */
    long PRESENT = 1;

    /** The client's name, which is the same in each experiment. */
    String client();

    /** Whether its keys hold numbers, and are overwritten and deleted. */
    boolean overwritten();

    /** The values that each acknowledged key may have from now on, without the keys that the read-back found wrong. */
    SortedMap<String, Set<Long>> expected();

    /** Reads keys from the store, and passes on each definite answer. It may leave keys for the next call. */
    void read(List<String> keys, BiConsumer<String, Long> answers) throws Exception;

    /** Frees what the client remembers about this experiment's keys. */
    default void forget() {}
}
