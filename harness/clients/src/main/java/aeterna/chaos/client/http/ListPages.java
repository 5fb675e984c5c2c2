package aeterna.chaos.client.http;

import java.util.HashSet;
import java.util.OptionalInt;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/** Tells a list that is cut to one page from a complete list that lacks records. Thread-safe. */
final class ListPages {
    /** A page of the oldest records never changes. If it fills up after the fault, only its size shows what it is. */
    private static final Set<Integer> USUAL_SIZES = Set.of(10, 15, 20, 25, 30, 40, 50, 100, 200, 250, 500, 1000);

    /** A complete list grows when it changes. One that changes this often without growing drops a record for each new one. */
    private static final int SLIDES = 5;

    /** A list that lacks keys this often without growing, while nothing has failed, is full. */
    private static final int MISSES = 30;

    private final Set<Integer> contents = new HashSet<>();
    private int largest;
    private int missesBeforeFault;

    /**
     * Notes a response that lacks a key, and returns its size if it is a full page.
     *
     * @param records the keys in the response
     */
    synchronized OptionalInt fullPage(HttpAnswer answer, Set<String> records, boolean beforeFault) {
        // A page may also have records that the client did not write.
        var json = answer.json();
        var size = json.isContainer() ? longestArray(json) : records.size();
        if (records.isEmpty() || size == 0 || size < largest) {
            return OptionalInt.empty();
        }
        if (size > largest) {
            largest = size;
            contents.clear();
            missesBeforeFault = 0;
        }
        missesBeforeFault += beforeFault ? 1 : 0;
        if (contents.size() < SLIDES) {
            contents.add(records.hashCode());
        }
        return contents.size() == SLIDES || missesBeforeFault >= MISSES || USUAL_SIZES.contains(size)
                ? OptionalInt.of(size)
                : OptionalInt.empty();
    }

    private static int longestArray(JsonNode node) {
        return node.isArray()
                ? node.size()
                : node.valueStream().mapToInt(ListPages::longestArray).max().orElse(0);
    }
}
