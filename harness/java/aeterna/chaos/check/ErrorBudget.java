package aeterna.chaos.check;

import aeterna.chaos.model.JudgeSettings;
import aeterna.chaos.model.Op;
import java.util.List;
import java.util.Optional;

/** One client's bad requests, held against its error budget. */
record ErrorBudget(Outages requests, JudgeSettings settings) {
    /** The bad requests that became evident in an interval. */
    List<Op> bad(long from, long until) {
        var earliest = from - requests.client().deadline().toNanos();
        return requests.due(earliest, Math.min(until, requests.judgedUntil())).stream()
                .filter(op -> requests.bad(op) && requests.evident(op) >= from && requests.evident(op) < until)
                .toList();
    }

    /** The first request of the last window that is over budget: after it every window is within budget. Empty if none is over. */
    Optional<Op> lastExcess(List<Op> bad) {
        var allowed = settings.allowed(requests.client());
        var window = settings.window(requests.client()).toNanos();
        var first = bad.size() - allowed - 1;
        while (first >= 0
                && bad.get(first + allowed).scheduled() - bad.get(first).scheduled() >= window) {
            first--;
        }
        return first < 0 ? Optional.empty() : Optional.of(bad.get(first));
    }

    /** Whether the last window of the observation is over budget with requests that failed after that moment. */
    boolean exceededAtEnd(long from) {
        var client = requests.client();
        var lastWindow = requests.judgedUntil() - settings.window(client).toNanos();
        return bad(Math.max(from, lastWindow), Long.MAX_VALUE).size() > settings.allowed(client);
    }
}
