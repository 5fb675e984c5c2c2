package aeterna.chaos.check.cluster;

import aeterna.chaos.model.Client;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Promise;
import aeterna.chaos.model.Verdict;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.IntPredicate;

/**
 * Counts promotions by the PostgreSQL timelines in responses. Each promotion starts a timeline, so it counts even if no request
 * reached that primary.
 */
public record PromotionsAtMost(int most) implements Promise {
    @Override
    public String id() {
        return "maxPromotions";
    }

    /** The timelines that one client saw. */
    private record SeenTimelines(Client client, Op before, Op after) {
        int promotions() {
            return after.timeline() - before.timeline();
        }
    }

    @Override
    public Finding judge(History history) {
        return judge(this, history, promotions -> promotions <= most);
    }

    /** The finding of a promise about the number of promotions. */
    static Finding judge(Promise promise, History history, IntPredicate kept) {
        var act = history.injectedAt();
        if (act.isEmpty()) {
            return Finding.of(promise, Verdict.VOID, "no fault was injected");
        }
        return history.clients().stream()
                .flatMap(client -> timelines(history, client, act.getAsLong()).stream())
                .max(Comparator.comparingInt(SeenTimelines::promotions))
                .map(timelines -> Finding.of(
                        promise,
                        kept.test(timelines.promotions()) ? Verdict.HELD : Verdict.BROKEN,
                        timelines.client() + " was served by " + describe(timelines.before())
                                + " before the fault, and by "
                                + describe(timelines.after()) + " at the end: "
                                + (timelines.promotions() == 0
                                        ? "no instance was promoted"
                                        : timelines.promotions() + " promoted")))
                .orElseGet(() -> Finding.of(
                        promise, Verdict.VOID, "no client received a timeline both before and after the fault"));
    }

    private static Optional<SeenTimelines> timelines(History history, Client client, long act) {
        var withTimeline = history.ops(client).stream()
                .filter(op -> op.ok() && op.timeline() > 0)
                .toList();
        var before = withTimeline.stream().filter(op -> op.ended() <= act).max(Comparator.comparingInt(Op::timeline));
        var after = withTimeline.stream().filter(op -> op.sent() > act).max(Comparator.comparingInt(Op::timeline));
        return before.flatMap(first -> after.map(last -> new SeenTimelines(client, first, last)));
    }

    private static String describe(Op op) {
        return op.instance() + " (timeline " + op.timeline() + ")";
    }

    @Override
    public String toString() {
        return most == 0 ? "nobody is promoted" : "at most " + most + " promoted";
    }

    @Override
    public String label() {
        return most == 0 ? "no standby is promoted" : "number of promotions at most " + most;
    }
}
