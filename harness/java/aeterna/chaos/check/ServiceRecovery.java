package aeterna.chaos.check;

import aeterna.chaos.model.Client;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Outage;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.model.StepEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The recovery from one event: the fault, a repetition of it, or its removal. It runs from the first bad request of any client to
 * the moment from which every client stays within its error budget.
 *
 * @param outages each client's time until it was served for good, and its unbroken outages
 * @param unbroken the intervals without any service that the recovery consists of, over all clients
 * @param slow whether most of the bad requests succeeded too slowly
 */
record ServiceRecovery(List<Outage> outages, List<Outage> unbroken, Ending ending, boolean slow) {
    /** A shorter gap in service is a burst of errors and not an outage of its own. */
    private static final Duration OUTAGE = Duration.ofSeconds(1);

    /** How a recovery ended. */
    enum Ending {
        RECOVERED,
        /** A client was over budget in the last window of the observation. */
        NOT_RECOVERED,
        /** A client was not served when the fault was removed. */
        DOWN_AT_REMOVAL,
        /** The fault was removed before a whole window had shown that the service is back. */
        REMOVED_EARLY
    }

    /** One recovery for each event, in order. An event that comes during an outage does not restart the clock. */
    static List<ServiceRecovery> of(History history, Predicate<Client> concerned) {
        var settings = history.began().judging();
        var budgets = Outages.each(history).stream()
                .filter(requests -> concerned.test(requests.client()))
                .map(requests -> new ErrorBudget(requests, settings))
                .toList();
        var timeline = new RecoveryTimeline(budgets);
        var recoveries = new ArrayList<ServiceRecovery>();
        var from = history.injectedAt().orElseThrow();
        var ending = Ending.RECOVERED;
        for (var event : events(history)) {
            if (timeline.failingBefore(from, event.at(), Client::settled)) {
                ending = event.removal() ? Ending.DOWN_AT_REMOVAL : ending;
                continue;
            }
            var early = event.removal()
                    && ending == Ending.RECOVERED
                    && timeline.failingBefore(from, event.at(), client -> settings.window());
            recoveries.add(timeline.between(from, event.at(), early ? Ending.REMOVED_EARLY : ending));
            from = event.at();
            ending = Ending.RECOVERED;
        }
        recoveries.add(
                timeline.between(from, Long.MAX_VALUE, timeline.failingAtEnd(from) ? Ending.NOT_RECOVERED : ending));
        return recoveries;
    }

    private record FaultEvent(long at, boolean removal) {}

    /** The injections after the first one, and the removals, in order. */
    private static List<FaultEvent> events(History history) {
        var events = new ArrayList<FaultEvent>();
        history.all(RunEvent.ActedAgain.class).forEach(act -> events.add(new FaultEvent(act.at(), false)));
        history.all(StepEvent.class).forEach(event -> {
            if (event instanceof StepEvent.StepRemoving || (event instanceof StepEvent.StepBegan && event.step() > 1)) {
                events.add(new FaultEvent(event.at(), event instanceof StepEvent.StepRemoving));
            }
        });
        if (!history.scheduled()) {
            history.removalBegan().ifPresent(at -> events.add(new FaultEvent(at, true)));
        }
        return events;
    }

    /** The longest of its outages; zero if no client noticed anything. */
    Duration took() {
        return outages.stream()
                .map(Outage::measured)
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
    }

    /** The client whose outage began the recovery, if this one was still served then. */
    Optional<String> begunBefore(String client) {
        return unbroken.stream()
                .min(Comparator.comparingLong(Outage::from))
                .filter(first -> unbroken.stream()
                        .noneMatch(own -> own.client().equals(client) && own.from() - first.from() < OUTAGE.toNanos()))
                .map(Outage::client);
    }

    /** Why it took longer than the limit. */
    Reason pattern(Duration limit) {
        if (slow) {
            return Reason.SLOW;
        }
        var gaps = gaps();
        var longest = gaps.stream().max(Comparator.comparing(Outage::measured));
        if (longest.isEmpty()) {
            return Reason.ERRORS;
        }
        var alone = longest.get().measured().compareTo(limit) > 0
                || longest.get().measured().plus(OUTAGE).compareTo(took()) > 0;
        if (alone) {
            return longest.get().open() ? Reason.NEVER_RECOVERED : Reason.LATE;
        }
        return gaps.size() > 1 ? Reason.RELAPSED : Reason.ERRORS;
    }

    /** Its unbroken outages of a second or more; of those that overlap, the longest. */
    List<Outage> gaps() {
        var gaps = new ArrayList<Outage>();
        unbroken.stream()
                .filter(outage -> outage.atLeast().compareTo(OUTAGE) >= 0)
                .sorted(Comparator.comparingLong(Outage::from))
                .forEach(outage -> {
                    var last = gaps.size() - 1;
                    if (last < 0 || gaps.get(last).to() - OUTAGE.toNanos() < outage.from()) {
                        gaps.add(outage);
                    } else if (outage.measured().compareTo(gaps.get(last).measured()) > 0) {
                        gaps.set(last, outage);
                    }
                });
        return gaps;
    }
}
