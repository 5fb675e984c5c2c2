package aeterna.chaos.run;

import aeterna.chaos.check.ServedTime;
import aeterna.chaos.model.Client;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.JudgeSettings;
import aeterna.chaos.model.KeyOp;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.model.Words;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.verdict.LoadLevel;
import aeterna.chaos.verdict.SpareCpu;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.lang3.ObjectUtils;

/** Waits until clients that have just started can measure a fault. */
record WarmUp(Experiment experiment, LoadLevel load, Timekeeper time, AttemptRecorder notes, AttemptGuard guard) {
    /** The timeout for the first successful requests. */
    private static final Duration FIRST_RESPONSES = Duration.ofSeconds(90);

    /** The timeout for the CPU load to settle: a harness or a stack that has just started keeps the CPUs busy. */
    private static final Duration CALM = Duration.ofSeconds(30);

    /** The timeout for spare CPU. It outlasts the start of the clients, which would otherwise lower their rates. */
    private static final Duration START_UP = Duration.ofSeconds(20);

    /** The same if the load is fixed and the shortage is new. Waiting costs less than the further attempts after a starved one. */
    private static final Duration PASSING_SHORTAGE = Duration.ofMinutes(2);

    /** An overload has ended after this long without a report of it. */
    private static final Duration RESTED = Duration.ofSeconds(2);

    /** Frequent checks would load the machine during the baseline. */
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

    void await(long started, PreviousExperiment previous) throws Exception {
        require(FIRST_RESPONSES, "the clients did not warm up", this::cold);
        requireJudgeable();
        if (experiment.safetyOnly()) {
            guard.until(CALM, this::keysWritten);
            return;
        }
        var baseline = experiment.judging().baseline();
        if (!sharesBaseline(started, previous)) {
            guard.until(baseline.minus(time.since(started)), () -> false);
        }
        requirePreconditions();
        // A surge must not have its effect before the fault.
        if (!experiment.hasSurge()) {
            guard.until(
                    timeout(waitForSpareCpu(started, previous)),
                    () -> shortage().map(WarmUp::isNotWorthWaitingFor).orElse(true));
        }
        requireSpareCpu();
        awaitCalm(started, previous);
        // Errors that are there before the fault would be charged to it.
        require(
                CALM.plus(baseline),
                "no baseline of " + Words.of(baseline) + " before the fault",
                () -> clients()
                        .filter(served -> !served.hasBaseline())
                        .map(this::unserved)
                        .findFirst());
    }

    /** After an earlier attempt, only the clients are starting, and the baseline has covered a part of that. */
    private Duration waitForSpareCpu(long started, PreviousExperiment previous) {
        if (!load.mayFall() && previous.hadSpareCpu()) {
            return PASSING_SHORTAGE;
        }
        return previous.sameDeployment()
                ? ObjectUtils.max(Duration.ZERO, START_UP.minus(time.since(started)))
                : START_UP;
    }

    private Optional<RunEvent.CpuShortage> shortage() {
        return SpareCpu.shortage(notes.history(), time.nanos(), experiment.faultCpus(), load);
    }

    /** The start of the stack and of the clients passes. Other programs may keep a host busy all day. */
    private static boolean isNotWorthWaitingFor(RunEvent.CpuShortage shortage) {
        return shortage.users().filter(RunEvent.CpuUsers::mostlyOthers).isPresent();
    }

    /** Decided before the injection, so that the load cannot depend on the outcome. */
    private void requireSpareCpu() throws InconclusiveException {
        var shortage = shortage();
        shortage.ifPresent(notes::record);
        if (shortage.isPresent() && shortage.get().response() != RunEvent.ShortageResponse.PROCEED) {
            throw new InconclusiveException(
                    Reason.OVERLOADED,
                    "the load is too high for this host: " + shortage.get().statement());
        }
    }

    /** The effect of an unsettled machine is in the measurement error, so the attempt continues. A wait in vain is not repeated. */
    private void awaitCalm(long started, PreviousExperiment previous) throws Exception {
        if (previous.waitedInVain()) {
            unsettled(started).ifPresent(why -> notes.trouble("load generator", "not stable before the fault: " + why));
            return;
        }
        remaining(CALM, () -> unsettled(started)).ifPresent(why -> {
            previous.waitWasInVain();
            notes.trouble("load generator", "not stable for " + Words.of(timeout(CALM)) + " before the fault: " + why);
        });
    }

    /** Measures half of the baseline, if the previous experiment has just shown the other half. */
    private boolean sharesBaseline(long started, PreviousExperiment previous) throws Exception {
        var baseline = experiment.judging().baseline();
        var clients = notes.history().externalClients();
        // A baseline that the user has set is measured in full. An experiment's own observers need their first samples.
        if (!baseline.equals(JudgeSettings.DEFAULT.baseline())
                || !experiment.observers().isEmpty()
                || !previous.served(clients, started - baseline.toNanos())) {
            return false;
        }
        guard.until(baseline.dividedBy(2).minus(time.since(started)), () -> false);
        if (clients.stream().anyMatch(client -> !lastError(client).isEmpty())) {
            return false;
        }
        notes.record(new Entry.Observed(
                time.nanos(), "runner", "baseline", "continues the previous experiment's observation"));
        return true;
    }

    private void requirePreconditions() throws Exception {
        var checks = experiment.injectChecks();
        if (checks.isEmpty()) {
            return;
        }
        var watch = new CheckWatch(checks, time, CHECK_INTERVAL, notes::record);
        var began = time.nanos();
        watch.begin();
        try {
            if (guard.until(experiment.timeout(), () -> watch.steadySince(began))) {
                return;
            }
        } finally {
            watch.end();
        }
        var last = watch.look();
        if (!last.steady()) {
            throw new InconclusiveException(
                    Reason.UNSTEADY, "not ready for the fault: " + last.check() + ": " + last.seen());
        }
    }

    /** The promises about keys need a write from before the fault. */
    private boolean keysWritten() {
        return !notes.history()
                .all(KeyOp.class)
                .collect(Collectors.toMap(
                        op -> List.of(op.client(), op.workload()), op -> op.ok() && !op.reads(), Boolean::logicalOr))
                .containsValue(false);
    }

    private Optional<String> cold() {
        var history = notes.history();
        for (var client : history.externalClients()) {
            var successes = history.ops(client).stream().filter(Op::ok).count();
            if (successes < experiment.warmUp()) {
                return Optional.of(client + " had " + successes + " of " + experiment.warmUp() + " successful requests"
                        + lastError(client));
            }
        }
        return history.externalClients().isEmpty() ? Optional.of("no client started") : Optional.empty();
    }

    private void requireJudgeable() throws InconclusiveException {
        for (var promise : experiment.promises()) {
            for (var client : notes.history().externalClients()) {
                var why = promise.unjudgeable(client, experiment.judging(), experiment.timeout());
                if (why.isPresent()) {
                    throw new InconclusiveException(
                            Reason.REFUSED, "'" + promise.label() + "' cannot be judged: " + why.get());
                }
            }
        }
    }

    private Optional<String> unsettled(long started) {
        var now = time.nanos();
        for (var served : clients().toList()) {
            var recently = now - served.client().settled().toNanos();
            if (served.requests().due(started, now).stream()
                    .anyMatch(op -> op.ended() >= recently && served.client().late(op))) {
                return Optional.of(served.client() + " fell behind its request schedule");
            }
            if (served.since(started) > recently) {
                return Optional.of(unserved(served));
            }
        }
        return notes.history()
                .last(Entry.Saturated.class)
                .filter(last -> last.at() >= now - RESTED.toNanos())
                .filter(any -> shortage().filter(WarmUp::isNotWorthWaitingFor).isEmpty())
                .map(last -> "the testbed's host had no idle CPU");
    }

    private Stream<ServedTime> clients() {
        return ServedTime.of(notes.endingAt(time.nanos())).stream();
    }

    private String unserved(ServedTime served) {
        return served.client()
                + (served.requests().answering() ? " is over its error budget" : " gets no successful responses")
                + lastError(served.client());
    }

    private String lastError(Client client) {
        return notes.history().ops(client).stream()
                .filter(op -> !op.ok()
                        || op.ended() - op.sent() > client.latencyLimit().toNanos())
                .reduce((earlier, later) -> later)
                .map(op -> ", last error: "
                        + (op.ok()
                                ? "response after " + Words.of(Duration.ofNanos(op.ended() - op.sent()))
                                : op.error()))
                .orElse("");
    }

    private void require(Duration limit, String otherwise, Supplier<Optional<String>> obstacle) throws Exception {
        var why = remaining(limit, obstacle);
        if (why.isPresent()) {
            requireSpareCpu();
            var because = otherwise + ": " + why.get();
            throw overloaded()
                    ? new InconclusiveException(
                            Reason.OVERLOADED,
                            "the stack seems overloaded, because it was healthy until the clients started; " + because)
                    : new InconclusiveException(Reason.UNSTEADY, because);
        }
    }

    /** An overloaded endpoint works, but is late for all its clients. Immediate errors and one stuck client have other causes. */
    private boolean overloaded() {
        var history = notes.history();
        return history.externalClients().stream().collect(Collectors.groupingBy(Client::origin)).values().stream()
                .anyMatch(clients -> clients.stream().allMatch(client -> mostlyLate(client, history.ops(client)))
                        && clients.stream()
                                .anyMatch(client -> history.ops(client).stream().anyMatch(Op::ok)));
    }

    /** Whether more requests were late than failed in time. */
    private static boolean mostlyLate(Client client, List<Op> ops) {
        var byLateness = ops.stream().collect(Collectors.partitioningBy(client::timedOut));
        return byLateness.get(true).size()
                > byLateness.get(false).stream().filter(op -> !op.ok()).count();
    }

    /** The obstacle that is left at the timeout; empty as soon as there is none. */
    private Optional<String> remaining(Duration limit, Supplier<Optional<String>> obstacle) throws Exception {
        return guard.until(timeout(limit), () -> obstacle.get().isEmpty()) ? Optional.empty() : obstacle.get();
    }

    private Duration timeout(Duration limit) {
        return Collections.min(List.of(limit, experiment.timeout()));
    }
}
