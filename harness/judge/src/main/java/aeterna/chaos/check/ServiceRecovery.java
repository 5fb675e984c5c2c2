package aeterna.chaos.check;

import aeterna.chaos.model.History;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Outage;
import aeterna.chaos.model.Reason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The recovery from one event: the fault, a repetition of it, or its removal. It runs from the first bad request of any client to
 * the moment from which every client is {@linkplain ServedTime served}.
 *
 * @param disruptions those of all clients, in order
 * @param outages each client's time until it was served for good, and its unbroken outages
 * @param unbroken the intervals without any service that the recovery consists of, over all clients
 * @param doubtful of the errors that may belong to a disruption but are not counted, those that end last
 */
record ServiceRecovery(
        List<ServedTime.Unserved> disruptions,
        List<Outage> outages,
        List<Outage> unbroken,
        Ending ending,
        Optional<DoubtfulErrors> doubtful) {
    /** A shorter gap in service is a burst of errors and not an outage of its own. */
    static final Duration OUTAGE = Duration.ofSeconds(1);

    /** How a recovery ended. */
    enum Ending {
        RECOVERED,
        /** The observation ended before every client was shown to be served. */
        NOT_RECOVERED,
        /** A client was not served when the fault was removed. */
        DOWN_AT_REMOVAL,
        /** The fault was removed before a whole window had shown that the service is back. */
        REMOVED_EARLY
    }

    /** One recovery for each event, in order. An event does not restart the clock before a clean window has followed an outage. */
    static List<ServiceRecovery> of(History history, List<ServedTime> clients) {
        var recoveries = new ArrayList<ServiceRecovery>();
        var events = FaultEvent.of(history);
        var from = events.get(0).at();
        var ending = Ending.RECOVERED;
        for (var event : events.subList(1, events.size())) {
            var continues = !event.removal() && clients.stream().anyMatch(served -> served.wasBlockedAt(event.at()));
            for (var disruption : disruptions(clients, from, event.at())) {
                if (disruption.confirmed() <= event.at()) {
                    continue;
                }
                var down = disruption.outage().to() > event.at();
                var healing = event.mayHaveEnded(disruption, history);
                continues |= down || !healing;
                if (healing && ending != Ending.DOWN_AT_REMOVAL) {
                    ending = down ? Ending.DOWN_AT_REMOVAL : Ending.REMOVED_EARLY;
                }
            }
            if (!continues) {
                recoveries.add(between(clients, from, event.at(), ending));
                from = event.at();
                ending = Ending.RECOVERED;
            }
        }
        var failing = clients.stream().anyMatch(served -> served.unfinished().isPresent() || served.doubtful());
        recoveries.add(between(clients, from, Long.MAX_VALUE, failing ? Ending.NOT_RECOVERED : ending));
        return recoveries;
    }

    private static List<ServedTime.Unserved> disruptions(List<ServedTime> clients, long from, long until) {
        return clients.stream()
                .flatMap(served -> served.disruptions().stream())
                .filter(disruption -> disruption.began() >= from && disruption.began() < until)
                .sorted(Comparator.comparingLong(ServedTime.Unserved::began))
                .toList();
    }

    private static ServiceRecovery between(List<ServedTime> clients, long from, long until, Ending ending) {
        var disruptions = disruptions(clients, from, until);
        var unbroken = clients.stream()
                .flatMap(served -> served.requests().unbroken().stream())
                .filter(outage -> outage.to() >= from && outage.from() < until)
                .toList();
        var outages = new ArrayList<>(unbroken);
        disruptions.forEach(each -> outages.add(since(disruptions.get(0), each.outage())));
        var doubtful = clients.stream()
                .flatMap(served -> disruptions(List.of(served), from, until).stream()
                        .flatMap(each -> served.doubtfulErrors(each, until).stream()))
                .max(Comparator.comparingLong(DoubtfulErrors::last));
        return new ServiceRecovery(disruptions, outages, unbroken, ending, doubtful);
    }

    /** The outage, counted from the first disruption. Another client's last success may be a whole interval before that began. */
    private static Outage since(ServedTime.Unserved first, Outage outage) {
        var exact = first.outage().client().equals(outage.client())
                && !first.outage().stalled();
        var earlier = Math.max(0, outage.from() - (exact ? first.outage().from() : first.began()));
        return new Outage(
                outage.client(),
                outage.from() - earlier,
                outage.to(),
                outage.measured().plusNanos(earlier),
                outage.error(),
                outage.open(),
                outage.stalled());
    }

    /** The longest of its outages; zero if no client noticed anything. */
    Duration took() {
        return outages.stream()
                .map(Outage::measured)
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
    }

    /** Whether errors that are too few to count may have continued it beyond that time. */
    boolean mayEndAfter(long moment) {
        return doubtful.filter(errors -> errors.last() > moment).isPresent();
    }

    /** Whether such errors may have made it longer than the limit. */
    boolean mayExceed(Duration limit) {
        return !disruptions.isEmpty() && mayEndAfter(disruptions.get(0).outage().from() + limit.toNanos());
    }

    /** The client whose outage began the recovery, if this one was still served then. */
    Optional<String> begunBefore(String client) {
        return disruptions.stream()
                .findFirst()
                .filter(first -> disruptions.stream()
                        .noneMatch(own ->
                                own.outage().client().equals(client) && own.began() - first.began() < OUTAGE.toNanos()))
                .map(first -> first.outage().client());
    }

    /** Why it took longer than the limit. */
    Reason pattern(Duration limit) {
        var bad = disruptions.stream().flatMap(each -> each.bad().stream()).toList();
        if (2 * bad.stream().filter(Op::ok).count() > bad.size()) {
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
