package aeterna.chaos.check;

import aeterna.chaos.attribution.Attribution;
import aeterna.chaos.check.data.MessageWait;
import aeterna.chaos.model.Client;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.JudgeSettings;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Outage;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.Remark;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.model.Words;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Judges the {@linkplain ServiceRecovery recovery} from the fault and from its removal; the worst decides.
 *
 * @param only the kind of clients that it is about; empty for all of them
 */
record ServedAgainWithin(Duration within, Optional<Op.Kind> only) implements OutagePromise {
    /** BROKEN weighs more than VOID, and VOID more than HELD; then the outage that is certainly longer. */
    private static final Comparator<JudgedOutage> BY_WEIGHT = Comparator.<JudgedOutage>comparingInt(
                    judged -> switch (judged.verdict()) {
                        case HELD -> 0;
                        case VOID -> 1;
                        case BROKEN -> 2;
                    })
            .thenComparing(judged -> judged.outage().atLeast())
            .thenComparing(judged -> judged.outage().measured());

    private record JudgedOutage(ServiceRecovery recovery, Outage outage, Verdict verdict, Reason reason) {}

    ServedAgainWithin(Duration within) {
        this(within, Optional.empty());
    }

    @Override
    public String id() {
        return "recoveryTime"
                + only.map(kind -> kind == Op.Kind.WRITE ? ".writes" : ".reads").orElse("");
    }

    /** Reads may be served by replicas that the fault did not hit. */
    @Override
    public Optional<Duration> servedWithin() {
        return only.equals(Optional.of(Op.Kind.READ)) ? Optional.empty() : limit();
    }

    @Override
    public Optional<String> unjudgeable(Client client, JudgeSettings settings, Duration timeout) {
        return concerns(client) ? RequestRate.tooLowFor(within, client) : Optional.empty();
    }

    @Override
    public Finding judge(History history) {
        return ClientCoverage.gap(this, history, this::concerns)
                .orElseGet(() -> withLogins(withConsumers(measure(history), history), history));
    }

    private Finding withLogins(Finding requests, History history) {
        return only.isPresent()
                ? requests
                : LoginOutages.limit(
                        this, requests, history, history.injectedAt().orElseThrow());
    }

    private Finding withConsumers(Finding requests, History history) {
        return requests.verdict() != Verdict.HELD || only.equals(Optional.of(Op.Kind.WRITE))
                ? requests
                : MessageWait.beyondLimit(this, history, history.injectedAt().orElseThrow())
                        .orElse(requests);
    }

    private Finding measure(History history) {
        return ServedTime.judged(
                history,
                all -> measure(
                        history,
                        all.stream().filter(served -> concerns(served.client())).toList()));
    }

    private Finding measure(History history, List<ServedTime> clients) {
        // In a schedule, an outage may begin just before a removal. Only its own length shows that it was too long.
        var heldForTheLimit = !history.scheduled()
                && history.removalBegan().stream()
                        .anyMatch(at -> at - history.injectedAt().orElseThrow() >= within.toNanos());
        var worstOfEach = new LinkedHashMap<String, JudgedOutage>();
        for (var recovery : ServiceRecovery.of(history, clients)) {
            var pattern = recovery.pattern(within);
            // An outage that began just before the removal had no time to end by itself.
            var hadTime = heldForTheLimit
                    && recovery.disruptions().stream()
                            .anyMatch(each -> history.removalBegan().orElseThrow() - each.began()
                                    >= history.began().judging().window().toNanos());
            recovery.outages()
                    .forEach(outage -> worstOfEach.merge(
                            outage.client(),
                            judged(recovery, outage, pattern, hadTime),
                            BinaryOperator.maxBy(BY_WEIGHT)));
        }
        if (worstOfEach.isEmpty()) {
            var spacing = history.externalClients().stream()
                    .filter(this::concerns)
                    .map(Client::spacing)
                    .max(Comparator.naturalOrder());
            return Finding.of(this, Verdict.HELD, Duration.ZERO, "no client saw an outage")
                    .withError(spacing.orElse(Duration.ZERO));
        }
        var worst = Collections.max(worstOfEach.values(), BY_WEIGHT);
        var outage = worst.outage();
        var late = worst.verdict() == Verdict.BROKEN;
        var reason = worst.reason();
        var outages = worstOfEach.values().stream().map(JudgedOutage::outage).toList();
        var measured = outage.measured();
        var finding = late
                ? Finding.of(
                                this,
                                Verdict.BROKEN,
                                measured,
                                ClientSymptom.withLength(history, outage) + " (limit " + Words.of(within) + ")")
                        .with(missed(history, worst))
                : Finding.of(this, worst.verdict(), measured, because(history, worst));
        var stated = finding.asStandalone();
        return doubt(worst)
                .map(why -> stated.voidedBy(reason, why))
                .orElse(stated)
                .with(otherKind(history, outage, outages).map(Remark::background).stream()
                        .toList())
                .withReason(reason)
                .withError(outage.error())
                .withOutages(outages);
    }

    private JudgedOutage judged(ServiceRecovery recovery, Outage outage, Reason pattern, boolean hadTime) {
        var uncertain = outage.stalled()
                && outage.atLeast().compareTo(within) <= 0
                && outage.atMost().compareTo(within) > 0;
        var late = !uncertain && outage.measured().compareTo(within) > 0;
        var ending = recovery.ending();
        if (ending == ServiceRecovery.Ending.DOWN_AT_REMOVAL) {
            // A fault shorter than the limit does not show whether the stack would have recovered in time.
            return new JudgedOutage(
                    recovery, outage, late || hadTime ? Verdict.BROKEN : Verdict.VOID, Reason.ENDED_BY_HEALING);
        }
        if (late) {
            // Intermittent errors that stop shortly before the removal have not been shown to end by themselves.

            var cutShort = ending == ServiceRecovery.Ending.REMOVED_EARLY && pattern != Reason.LATE;
            return new JudgedOutage(recovery, outage, Verdict.BROKEN, cutShort ? Reason.ENDED_BY_HEALING : pattern);
        }
        if (ending == ServiceRecovery.Ending.REMOVED_EARLY && outage.atLeast().compareTo(ServiceRecovery.OUTAGE) >= 0) {
            return new JudgedOutage(recovery, outage, Verdict.VOID, Reason.ENDED_BY_HEALING);
        }
        if (ending == ServiceRecovery.Ending.NOT_RECOVERED
                || (outage.open() && !outage.stalled())
                || recovery.mayExceed(within)) {
            return new JudgedOutage(recovery, outage, Verdict.VOID, Reason.NO_EVIDENCE);
        }
        return uncertain || outage.open()
                ? new JudgedOutage(recovery, outage, Verdict.VOID, Reason.PROBER_STALLED)
                : new JudgedOutage(recovery, outage, Verdict.HELD, Reason.NONE);
    }

    /** How the outage ended, then its stages. */
    private static List<Remark> missed(History history, JudgedOutage judged) {
        var outage = judged.outage();
        var remarks = new ArrayList<>(List.of(ending(history, judged)));

        remarks.addAll(stages(history, outage, judged.reason()));
        chained(history, judged).map(Remark::essential).ifPresent(remarks::add);
        return remarks;
    }

    private static Remark ending(History history, JudgedOutage judged) {
        var name = judged.outage().client();
        var relapsed = judged.reason() == Reason.RELAPSED;
        var outages = relapsed ? " had " + judged.recovery().gaps().size() + " outages and" : "";
        var origin = history.origins().apply(name);
        var client = "client " + origin + outages;
        if (judged.reason() == Reason.ENDED_BY_HEALING) {
            return Remark.essential(client + " did not recover until the fault was removed");
        }
        if (judged.recovery().ending() == ServiceRecovery.Ending.NOT_RECOVERED) {
            return Remark.essential(client + " had not recovered when the clients stopped");
        }
        var ambiguous = history.externalClients().stream()
                .anyMatch(other -> !other.origin().equals(origin));
        return new Remark(
                relapsed || ambiguous ? Remark.Kind.ESSENTIAL : Remark.Kind.BACKGROUND,
                history.clientLabel(name) + outages + " then recovered (±"
                        + Words.of(judged.outage().error()) + ")");
    }

    /** The recovery time of the reads if a writer was the worst client, and the reverse. */
    private Optional<String> otherKind(History history, Outage worst, List<Outage> outages) {
        var kinds = history.externalClients().stream()
                .filter(this::concerns)
                .collect(Collectors.toMap(Client::name, Client::kind, (first, again) -> first));
        var other = kinds.get(worst.client()) == Op.Kind.READ ? Op.Kind.WRITE : Op.Kind.READ;
        if (!kinds.containsValue(other) || worst.atLeast().isZero()) {
            return Optional.empty();
        }
        return Optional.of((other == Op.Kind.READ ? "reads: " : "writes: ")
                + outages.stream()
                        .filter(outage -> kinds.get(outage.client()) == other
                                && !outage.atLeast().isZero())
                        .map(Outage::measured)
                        .max(Comparator.naturalOrder())
                        .map(Words::of)
                        .orElse("no outage"));
    }

    private String because(History history, JudgedOutage judged) {
        var outage = judged.outage();
        var client = history.clientLabel(outage.client());
        var took = Words.of(outage.measured());
        var promised = "promised " + Words.of(within);
        if (outage.open()) {
            return client + " was still down after " + took + ", when the clients stopped; " + promised;
        }
        if (judged.verdict() == Verdict.HELD && outage.atLeast().isZero()) {
            return "no measurable outage; at most " + Words.of(outage.atMost());
        }
        return client + " recovered after " + took + " (±" + Words.of(outage.error()) + "), " + promised;
    }

    /** Why a time that was measured proves nothing. */
    private static Optional<String> doubt(JudgedOutage judged) {
        if (judged.verdict() != Verdict.VOID || judged.outage().open()) {
            return Optional.empty();
        }
        return Optional.of(
                switch (judged.reason()) {
                    case PROBER_STALLED -> STALLED_NEAR_LIMIT;
                    case ENDED_BY_HEALING ->
                        "the fault was removed before recovery was confirmed. Increase the fault duration, or promise recoveryAfterHealing";
                    default ->
                        judged.recovery().ending() == ServiceRecovery.Ending.NOT_RECOVERED
                                ? "the observation ended before a full window was within the error budget"
                                : judged.recovery().doubtful().orElseThrow().statement();
                });
    }

    /** The stage that took most of a single late recovery. */
    private static List<Remark> stages(History history, Outage outage, Reason reason) {
        if (Attribution.beganAtRemoval(history, outage)) {
            return List.of(Remark.essential("the outage began when the fault was removed"));
        }
        return Attribution.of(history, outage)
                .filter(any -> reason == Reason.LATE || reason == Reason.ENDED_BY_HEALING)
                .stream()
                .flatMap(split -> Stream.concat(
                        Stream.of(Remark.clue(split.toString())),
                        outlasted(history, outage).map(Remark::background).stream()))
                .toList();
    }

    /** The steps of a schedule can take down one client after another. The last one was not down for the whole time. */
    private static Optional<String> chained(History history, JudgedOutage judged) {
        return judged.recovery()
                .begunBefore(judged.outage().client())
                .filter(any -> history.scheduled())
                .map(first -> "the time counts from an earlier outage of " + history.clientLabel(first));
    }

    /** If so, the measured time reflects the fault's duration and not the speed of recovery. */
    private static Optional<String> outlasted(History history, Outage outage) {
        var healed = history.healedAt().orElse(Long.MAX_VALUE);
        return outage.to() > healed
                ? Optional.of("the outage ended " + Words.of(Duration.ofNanos(outage.to() - healed))
                        + " after the fault was removed")
                : Optional.empty();
    }

    private boolean concerns(Client client) {
        return only.isEmpty() || only.get() == client.kind();
    }

    @Override
    public String toString() {
        var whose =
                only.map(kind -> kind == Op.Kind.WRITE ? "writes " : "reads ").orElse("");
        return whose + "served again within " + Words.of(within);
    }

    @Override
    public String label() {
        return "recovery time"
                + only.map(kind -> kind == Op.Kind.WRITE ? " of writes" : " of reads")
                        .orElse("") + " at most " + Words.of(within);
    }
}
