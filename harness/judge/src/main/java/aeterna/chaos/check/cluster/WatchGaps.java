package aeterna.chaos.check.cluster;

import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Phase;
import aeterna.chaos.model.Promise;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.model.Verdict;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The intervals in which a watch received no updates. */
record WatchGaps(History history, List<WatchGap> all) {
    /** @param until {@link Long#MAX_VALUE} if the watch never resumed */
    record WatchGap(RunEvent.WatchLost lost, long until) {}

    /** The gaps that overlap the observation. */
    static WatchGaps of(History history) {
        var open = new HashMap<String, Deque<RunEvent.WatchLost>>();
        var all = new ArrayList<WatchGap>();
        history.all(RunEvent.class).forEach(event -> {
            if (event instanceof RunEvent.WatchLost lost) {
                open.computeIfAbsent(lost.watch(), watch -> new ArrayDeque<>()).add(lost);
            } else if (event instanceof RunEvent.WatchResumed resumed) {
                Optional.ofNullable(open.get(resumed.watch()))
                        .map(Deque::poll)
                        .ifPresent(lost -> all.add(new WatchGap(lost, resumed.at())));
            }
        });
        open.values().forEach(losts -> losts.forEach(lost -> all.add(new WatchGap(lost, Long.MAX_VALUE))));
        var fault = history.injectedAt().orElse(Long.MIN_VALUE);
        var end = history.began(Phase.READ_BACK).orElse(Long.MAX_VALUE);
        return new WatchGaps(
                history,
                all.stream()
                        .filter(gap -> gap.until() >= fault && gap.lost().at() <= end)
                        .toList());
    }

    /** How many nanoseconds of an interval the watch missed. */
    long within(String watch, long from, long until) {
        return of(watch)
                .mapToLong(gap -> Math.max(
                        0,
                        Math.min(until, gap.until()) - Math.max(from, gap.lost().at())))
                .sum();
    }

    /** A VOID finding if the watch has any gap. */
    Optional<Finding> unlessComplete(Promise promise, String watch) {
        return of(watch).findFirst().map(gap -> unproven(promise, gap));
    }

    /** A VOID finding if the watch never resumed. That is enough for a promise about counters, which a gap does not reset. */
    Optional<Finding> unlessResumed(Promise promise, String watch) {
        return of(watch)
                .filter(gap -> gap.until() == Long.MAX_VALUE)
                .findFirst()
                .map(gap -> unproven(promise, gap));
    }

    private Stream<WatchGap> of(String watch) {
        return all.stream().filter(gap -> gap.lost().watch().equals(watch));
    }

    private Finding unproven(Promise promise, WatchGap gap) {
        return Finding.of(
                        promise,
                        Verdict.VOID,
                        "events may be missing (" + gap.lost().watch() + ", "
                                + After.act(history, gap.lost().at()) + "): "
                                + gap.lost().why())
                .withReason(Reason.WATCH_GAP);
    }
}
