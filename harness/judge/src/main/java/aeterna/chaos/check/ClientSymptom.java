package aeterna.chaos.check;

import aeterna.chaos.model.Client;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Outage;
import aeterna.chaos.model.Words;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Describes what a client saw during an outage, such as {@code GET / failed with HTTP 503}. */
final class ClientSymptom {
    private ClientSymptom() {}

    /** The operation and its most common error, with the share of requests if some were served. */
    static String of(History history, Outage outage) {
        return describe(history, outage, "", "");
    }

    /** The same with the outage's length. A few errors far apart must not read like one long outage. */
    static String withLength(History history, Outage outage) {
        var length = Words.of(outage.measured());
        return describe(history, outage, " for " + length, ", spread over " + length);
    }

    private static String describe(History history, Outage outage, String ifAllFailed, String ifSomeFailed) {
        var requests = Outages.each(history).stream()
                .filter(each -> each.client().name().equals(outage.client()))
                .findFirst()
                .orElseThrow();
        var bad = Arrays.stream(requests.badBetween(outage.from(), outage.to() + 1))
                .mapToObj(requests::get)
                .toList();
        var all = requests.due(outage.from(), Math.min(outage.to(), requests.judgedUntil()))
                .size();
        // The request that ends an outage is among them.
        var partial = !bad.isEmpty() && bad.size() + 1 < 0.9 * all;
        return of(requests.client(), bad)
                + (partial ? " in " + bad.size() + " of " + all + " requests" + ifSomeFailed : ifAllFailed);
    }

    /** The operation and the most common error of these requests. Shedding follows from other errors, so it is left out. */
    static String of(Client client, List<Op> bad) {
        var counts = bad.stream()
                .filter(op -> op.outcome() != Op.Outcome.SHED)
                .collect(Collectors.groupingBy(op -> of(client, op), LinkedHashMap::new, Collectors.counting()));
        return client.operation() + " "
                + counts.entrySet().stream()
                        .max(Map.Entry.comparingByValue())
                        .map(Map.Entry::getKey)
                        .orElse("blocked");
    }

    private static String of(Client client, Op op) {
        if (op.ok()) {
            return op.ended() - op.sent() > client.latencyLimit().toNanos()
                    ? "took more than " + Words.of(client.latencyLimit())
                    : "blocked";
        }
        if (op.ended() - op.scheduled() >= client.deadline().toNanos()) {
            return "timed out";
        }
        if (Words.meansNotConnected(op.error())) {
            return "could not connect";
        }
        // Whether a request was sent, and the type of an exception, add nothing to its message here.
        var error = op.error()
                .replaceFirst("^(not sent: )?(\\w+Exception: )?", "")
                .replaceFirst("^(expected .*?), got (.*)", "$2 ($1)");
        return error.isEmpty() ? "failed" : "failed with " + error;
    }

    /** A failed health check. It leads with what was seen, because a check's name states what should be true. */
    static String of(Entry.Looked look) {
        return look.seen() + " (health check '" + look.check() + "' failed)";
    }
}
