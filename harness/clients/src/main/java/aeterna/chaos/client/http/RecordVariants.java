package aeterna.chaos.client.http;

import aeterna.chaos.client.http.ApiScope.CallRole;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Reads records of each shape that a client can create. Code often fails only for a record without an optional field, for one value of
 * an enum, or for what another version has written.
 *
 * @param calls the requests that work
 */
record RecordVariants(ApiCaller caller, KnownRecords kept, List<ApiCall> calls) {
    /**
     * Creates one record, and returns a request for each operation that can read it now.
     *
     * @param origin completes "of a record", such as {@code created}
     */
    List<ApiCall> readsOf(ApiCall creation, String origin) throws InterruptedException {
        var route = creation.operation.collection();
        var records = kept.without(route);
        var reads = new ArrayList<ApiCall>();
        ApiDiscovery.requireUninterrupted();
        if (!caller.callOn(creation, records).worked()) {
            return reads;
        }
        var shape = creation.variant().isEmpty() ? "with only its required fields" : creation.variant();
        for (var read : calls) {
            if (read.role == CallRole.READ
                    && read.variant().isEmpty()
                    && read.subject()
                            .filter(subject -> subject.getValue().collection().equals(route))
                            .isPresent()) {
                var pinned = read.pinnedTo(records, "of a record " + origin + " " + shape);
                // The second read shows which values change by themselves.
                if (IntStream.range(0, 2).allMatch(_ -> learns(pinned))) {
                    reads.add(pinned);
                }
            }
        }
        return reads;
    }

    private boolean learns(ApiCall read) {
        var sent = caller.call(read);
        if (sent.worked()) {
            read.baseline.learn(sent);
        }
        return sent.worked();
    }
}
