package org.example;

import aeterna.chaos.check.Assessment;
import aeterna.chaos.check.HistoryView;
import aeterna.chaos.check.PromiseContext;
import aeterna.chaos.check.PromiseDescriptor;
import aeterna.chaos.check.Promises;
import aeterna.chaos.extension.ValueType;
import java.util.Map;

/** Limits a client's failures in a row. An outage can be within the recovery time and still open the callers' circuit breakers. */
public final class ConsecutiveFailures implements PromiseDescriptor<Map<String, Integer>> {
    @Override
    public String name() {
        return "consecutiveFailures";
    }

    @Override
    public String description() {
        return "By client: the most requests that may fail in a row.";
    }

    @Override
    public ValueType<Map<String, Integer>> type() {
        return ValueType.mapOf(ValueType.integer(0, 100_000));
    }

    @Override
    public String example() {
        return "{app: 20}";
    }

    @Override
    public boolean needsDeclaredClients() {
        return true;
    }

    @Override
    public void declare(Map<String, Integer> limits, PromiseContext context) {
        limits.forEach((client, limit) -> {
            context.requireClient(client);
            context.add(Promises.custom(
                    name() + "." + client,
                    "at most " + limit + " requests of " + client + " fail in a row",
                    history -> judge(history, client, limit)));
        });
    }

    private static Assessment judge(HistoryView history, String client, int limit) {
        var longest = 0;
        for (var stream : history.streams(client)) {
            var failures = 0;
            for (var request : stream.requests()) {
                failures = request.failed() ? failures + 1 : 0;
                longest = Math.max(longest, failures);
            }
        }
        return Assessment.heldIf(longest <= limit, longest + " failed in a row");
    }
}
