package aeterna.chaos.run;

import aeterna.chaos.model.Client;
import aeterna.chaos.model.JudgeSettings;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Words;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.NavigableSet;
import java.util.TreeSet;

/** One client's latest requests. Not thread-safe. */
final class ServedClient {
    /** A single answer may be late for reasons of its own, and would leave open what it should end. */
    private static final int BEYOND = 3;

    final Client client;
    int oks;

    /** When the latest bad request of a window over budget was due, and the first of that series of windows. */
    long overBudgetAt = Long.MIN_VALUE;

    long overBudgetFrom;

    private final JudgeSettings settings;

    /** By the time at which they ended: the requests that a slow service has answered are not the latest that were due. */
    private final Deque<Op> recent = new ArrayDeque<>();

    /** When the latest bad requests were due: one more than a window allows. */
    private final NavigableSet<Long> bad = new TreeSet<>();

    /** When the requests that have ended were due, as far back as others may still be in flight. */
    private final NavigableSet<Long> ended = new TreeSet<>();

    private String error = "";

    ServedClient(Client client, JudgeSettings settings) {
        this.client = client;
        this.settings = settings;
    }

    void add(Op op) {
        recent.addLast(op);
        ended.add(op.scheduled());
        ended.headSet(op.ended() - client.deadline().plus(client.settled()).toNanos())
                .clear();
        if (op.ok()) {
            oks++;
        } else {
            error = op.error();
        }
        var slow = op.ended() - op.sent() > client.latencyLimit().toNanos();
        if (op.ok() && slow) {
            error = "response after " + Words.of(Duration.ofNanos(op.ended() - op.sent()));
        }
        if ((!op.ok() || slow) && !client.late(op)) {
            countBad(op.scheduled());
        }
    }

    private void countBad(long due) {
        var allowed = settings.allowed(client);
        bad.add(due);
        if (bad.size() > allowed + 1) {
            bad.pollFirst();
        }
        if (bad.size() > allowed
                && bad.last() - bad.first() < settings.window(client).toNanos()) {
            overBudgetFrom = overBudgetAt < due - settings.window().toNanos() ? due : overBudgetFrom;
            overBudgetAt = bad.last();
        }
    }

    /** All OK for a whole settled window, in its first half as well as in its second: silence is no service. */
    boolean served(long since, long now) {
        var start = trim(now);
        var middle = start + client.settled().toNanos() / 2;
        return start >= since
                && recent.stream().allMatch(Op::ok)
                && recent.stream().anyMatch(op -> op.ended() < middle && op.scheduled() >= since)
                && recent.stream().anyMatch(op -> op.ended() >= middle);
    }

    /** Every request that was due before that moment has ended, some that were due later too, and the latest settled window is all OK. */
    boolean servedBeyond(long moment, long now) {
        trim(now);
        return recent.stream().allMatch(Op::ok)
                && recent.stream().filter(op -> op.scheduled() >= moment).count() >= BEYOND
                && !inFlight(moment);
    }

    /** Requests are due on a fixed schedule, so a gap among those that have ended is one that has not. */
    private boolean inFlight(long dueBefore) {
        var spacing = client.spacing().toNanos();
        return ended.headSet(dueBefore - spacing).stream().anyMatch(due -> {
            var next = ended.higher(due);
            return next == null || next - due > spacing * 3 / 2;
        });
    }

    /** Whether any request of the latest settled window was OK. */
    boolean answered(long now) {
        trim(now);
        return recent.stream().anyMatch(Op::ok);
    }

    /** Whether the prober sent a request of the latest settled window too late. */
    boolean lateRecently(long now) {
        trim(now);
        return recent.stream().anyMatch(client::late);
    }

    /** Forgets what is older than a settled window, and says when that began. */
    private long trim(long now) {
        var start = now - client.settled().toNanos();
        recent.removeIf(op -> op.ended() < start);
        return start;
    }

    String lastError() {
        return error.isEmpty() ? "" : ", last error: " + error;
    }
}
