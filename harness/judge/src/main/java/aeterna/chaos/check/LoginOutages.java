package aeterna.chaos.check;

import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.LedgerEvent.ClientNoticed;
import aeterna.chaos.model.LedgerEvent.Notice;
import aeterna.chaos.model.Outage;
import aeterna.chaos.model.Phase;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.model.Words;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Judges the logins that clients measure. They are too rare for an error budget, so only a single failure is a stray error. */
public final class LoginOutages {
    /** A defect that fails a third of the logins lets this many succeed in a row in 4 % of the runs. */
    private static final int IN_A_ROW = 8;

    /** The same in less than 1 %. Once a login has failed, such a defect is likelier. */
    private static final int IN_A_ROW_AFTER_FAILURE = 12;

    /** Rare logins do not prolong the observation further. */
    private static final Duration LONGEST_SAMPLE = Duration.ofMinutes(2);

    private LoginOutages() {}

    /**
     * The failed logins of one endpoint after one injection or removal.
     *
     * @param earliest the success or the event before them
     * @param recovered the success after them
     */
    private record FailedLogins(List<ClientNoticed> failures, long earliest, OptionalLong recovered) {
        long first() {
            return failures.get(0).at();
        }

        ClientNoticed last() {
            return failures.getLast();
        }

        String symptom() {
            return "logins of client " + last().endpoint() + " failed (" + last().text() + ")";
        }
    }

    /** Whether each endpoint that measures logins has had one succeed since an event, and none fail or be refused afterwards. */
    public static boolean workSince(History history, long event) {
        return lastAttempts(history).allMatch(last -> last.kind() == Notice.LOGIN_SUCCEEDED && last.at() >= event);
    }

    /** Whether the latest logins of each endpoint are enough to show that no share of them keeps failing. */
    public static boolean sampled(History history) {
        return attempts(history).stream().allMatch(LoginOutages::sampled);
    }

    private static boolean sampled(List<ClientNoticed> attempts) {
        var failed = attempts.stream().anyMatch(attempt -> attempt.kind() == Notice.LOGIN_FAILED);
        var streak = streak(attempts);
        return streak.size() >= (failed ? IN_A_ROW_AFTER_FAILURE : IN_A_ROW)
                || (!streak.isEmpty() && streak.getLast().at() - streak.get(0).at() >= LONGEST_SAMPLE.toNanos());
    }

    /** The successes since the last failure. */
    private static List<ClientNoticed> streak(List<ClientNoticed> attempts) {
        var results = conclusive(attempts).toList();
        return results.subList(
                results.stream().map(ClientNoticed::kind).toList().lastIndexOf(Notice.LOGIN_FAILED) + 1,
                results.size());
    }

    /** For a HELD result that has too few logins. */
    static Stream<String> notes(History history) {
        return attempts(history).stream()
                .filter(own -> streak(own).size() < IN_A_ROW)
                .map(own -> "client " + own.get(0).endpoint()
                        + " measured too few logins to notice that a share of them fails");
    }

    static Optional<String> failingAtEnd(History history) {
        return outages(history)
                .filter(outage ->
                        outage.recovered().isEmpty() && outage.failures().size() > 1)
                .findFirst()
                .map(outage -> outage.symptom() + ", and had not recovered when the clients stopped");
    }

    /**
     * Replaces a HELD finding about the other requests if the logins do not show that they kept its limit.
     *
     * @param from the promise allows any outage before this moment
     */
    static Finding limit(OutagePromise promise, Finding requests, History history, long from) {
        if (requests.verdict() != Verdict.HELD) {
            return requests;
        }
        var late = outages(history)
                .filter(outage -> outage.last().at() >= from)
                .flatMap(outage -> judge(promise, outage, requests.outages(), history, from).stream());
        var unmeasured = lastAttempts(history)
                .filter(last -> last.kind() == Notice.LOGIN_RATE_LIMITED)
                .map(last -> Finding.of(
                                promise,
                                Verdict.VOID,
                                "the last login of client " + last.endpoint()
                                        + " was rate-limited. Raise 'loginEvery', or the test user's limit")
                        .withReason(Reason.CLIENT_FAILED));
        var intermittent = attempts(history).stream()
                .filter(own -> relapsed(own, from) && !sampled(own))
                .map(
                        own -> Finding.of(
                                promise,
                                Verdict.VOID,
                                "some logins of client " + own.get(0).endpoint()
                                        + " failed, and too few succeeded afterwards to show that this has ended. Lower 'loginEvery'"));
        return Stream.of(late, unmeasured, intermittent)
                .flatMap(findings -> findings)
                .max(Comparator.comparing(finding -> finding.verdict() == Verdict.BROKEN))
                .orElse(requests);
    }

    /** Whether logins failed again after one had succeeded. */
    private static boolean relapsed(List<ClientNoticed> attempts, long from) {
        return conclusive(attempts)
                .filter(attempt -> attempt.at() >= from)
                .map(attempt -> attempt.kind() == Notice.LOGIN_FAILED)
                .dropWhile(failed -> !failed)
                .dropWhile(failed -> failed)
                .anyMatch(failed -> failed);
    }

    private static Optional<Finding> judge(
            OutagePromise promise, FailedLogins logins, List<Outage> others, History history, long from) {
        var last = logins.last().at();
        var alreadyMeasured = others.stream().anyMatch(other -> other.from() <= logins.first() && last <= other.to());
        if (logins.recovered().isPresent() && (logins.failures().size() == 1 || alreadyMeasured)) {
            return Optional.empty();
        }
        // No login is sent while other requests fail, so their outage begins this one.
        var began = others.stream()
                .filter(other ->
                        other.to() > logins.earliest() && other.atLeast().compareTo(ServiceRecovery.OUTAGE) >= 0)
                .mapToLong(Outage::from)
                .reduce(logins.first(), Math::min);
        var atLeast = Duration.ofNanos(last - Math.max(from, began));
        var text =
                logins.symptom() + " for at least " + Words.of(atLeast) + " (limit " + Words.of(promise.within()) + ")";
        var end = logins.recovered().orElse(Long.MAX_VALUE);
        var untilRemoval = history.removalBegan().stream().anyMatch(at -> at > Math.max(from, began) && at < end);
        if (atLeast.compareTo(promise.within()) > 0 && logins.failures().size() > 1) {
            return Optional.of(Finding.of(promise, Verdict.BROKEN, atLeast, text)
                    .asStandalone()
                    .withReason(Reason.LATE));
        }
        if (untilRemoval) {
            return Optional.of(Finding.of(promise, Verdict.VOID, text + ", until the fault was removed")
                    .withReason(Reason.ENDED_BY_HEALING));
        }
        return end - promise.within().toNanos() <= Math.max(from, Math.min(began, logins.earliest()))
                ? Optional.empty()
                : Optional.of(Finding.of(
                                promise,
                                Verdict.VOID,
                                text + ", and perhaps for longer than the limit. Lower 'loginEvery'")
                        .withReason(Reason.NO_EVIDENCE));
    }

    private static Stream<FailedLogins> outages(History history) {
        return attempts(history).stream()
                .flatMap(own -> outages(conclusive(own).toList(), FaultEvent.of(history)).stream());
    }

    /** An event starts a new outage only if logins have worked in between. */
    private static List<FailedLogins> outages(List<ClientNoticed> attempts, List<FaultEvent> events) {
        var successes = attempts.stream()
                .filter(one -> one.kind() == Notice.LOGIN_SUCCEEDED)
                .map(ClientNoticed::at)
                .collect(Collectors.toCollection(TreeSet::new));
        var byEvent = new TreeMap<Long, List<ClientNoticed>>();
        var event = OptionalLong.empty();
        for (var attempt : attempts) {
            if (attempt.kind() == Notice.LOGIN_SUCCEEDED) {
                event = OptionalLong.empty();
            } else if (event.isEmpty()) {
                event = events.stream()
                        .mapToLong(FaultEvent::at)
                        .filter(at -> at <= attempt.at())
                        .max();
            }
            event.ifPresent(
                    at -> byEvent.computeIfAbsent(at, any -> new ArrayList<>()).add(attempt));
        }
        var outages = new ArrayList<FailedLogins>();
        byEvent.forEach((at, failures) -> outages.add(new FailedLogins(
                failures,
                successes.headSet(failures.get(0).at()).stream().reduce(at, Math::max),
                successes.tailSet(failures.getLast().at()).stream()
                        .mapToLong(Long::longValue)
                        .findFirst())));
        return outages;
    }

    private static Stream<ClientNoticed> lastAttempts(History history) {
        return attempts(history).stream().map(own -> own.getLast());
    }

    private static Stream<ClientNoticed> conclusive(List<ClientNoticed> attempts) {
        return attempts.stream().filter(attempt -> attempt.kind() != Notice.LOGIN_RATE_LIMITED);
    }

    /** Those of each endpoint until the observation ended, in order. */
    private static Collection<List<ClientNoticed>> attempts(History history) {
        var end = history.began(Phase.READ_BACK).orElse(Long.MAX_VALUE);
        return history.all(ClientNoticed.class)
                .filter(notice -> notice.kind().isLogin() && notice.at() <= end)
                .sorted(Comparator.comparingLong(ClientNoticed::at))
                .collect(Collectors.groupingBy(ClientNoticed::endpoint, TreeMap::new, Collectors.toList()))
                .values();
    }
}
