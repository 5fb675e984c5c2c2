package aeterna.chaos.run;

import aeterna.chaos.check.BlindSpots;
import aeterna.chaos.check.BuildWitness;
import aeterna.chaos.check.ReleaseMeter;
import aeterna.chaos.check.ServiceMeter;
import aeterna.chaos.cluster.RejectedConnection;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.UserContainers;
import aeterna.chaos.fault.SteppedFault;
import aeterna.chaos.history.HistoryFile;
import aeterna.chaos.journal.Journal;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Floor;
import aeterna.chaos.model.Hold;
import aeterna.chaos.model.Ledger;
import aeterna.chaos.model.LedgerEvent;
import aeterna.chaos.model.Observer;
import aeterna.chaos.model.Phase;
import aeterna.chaos.model.Progress;
import aeterna.chaos.model.Promise;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.model.SteadyCheck;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.model.Words;
import aeterna.chaos.model.testbed.Capability;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.verdict.Judgement;
import aeterna.chaos.verdict.SpareCpu;
import aeterna.chaos.workload.LedgerReader;
import aeterna.chaos.workload.UnusableClientException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.ServiceConfigurationError;

/**
 * One attempt at an experiment, with one method for each phase of {@link AttemptRunner}, in order.
 *
 * <p>It goes through these states:
 *
 * <ol>
 *   <li><b>Before the fault.</b> Leftovers are removed, the stack is steady, and the clients warm up.
 *   <li><b>Fault in place.</b> The rollback is in the journal, the witness verifies the fault, and the clients measure the outage.
 *   <li><b>Fault removed.</b> The stack regains its redundancy, and the clients are observed until they stay served.
 *   <li><b>Clients stopped.</b> The writes are read back, and the evidence is saved.
 *   <li><b>Judged.</b> {@link Judgement} computes the verdict from the history alone.
 * </ol>
 *
 * <p>A phase that fails or is interrupted <i>voids</i> the attempt. It then skips the phases that run {@link #unlessVoid}. Those that run
 * {@link #always} still remove the fault and read the writes back, so that data loss is found in any case.
 *
 * <p>An attempt that judges {@linkplain #safetyOnly only safety} plays a schedule in the second state, and measures no recovery in the
 * third.
 */
final class Attempt {

    /** The health check interval. Each poll costs the host under test about 0.1 s of CPU time. */
    private static final Duration WATCH = Duration.ofSeconds(1);

    /** The interval while the fault is in place. No promise uses these polls, and the failover needs the CPU. */
    private static final Duration WHILE_HELD = Duration.ofSeconds(10);

    /** The longest wait for the host between choosing the targets and the injection. */
    private static final Duration AFTER_PREPARATION = Duration.ofSeconds(3);

    private final Experiment experiment;
    private final Testbed testbed;
    private final Timekeeper time;
    private final AttemptContext runContext;
    private final StopConditions stops;
    private final AttemptRecorder recorder;
    private final AttemptSteps steps;
    private final AttemptGuard guard;
    private final AbortConditions aborting;
    private final CheckWatch steadiness;
    private final RunningFault fault;

    private final Optional<RunningSchedule> schedule;

    /** That fault, or the steps of its schedule. */
    private final FaultInProgress injection;

    private final RunningClients clients;
    private final List<Observer.Watch> watches = new ArrayList<>();
    private final WaitDiagnosis waitDiagnosis;
    private final Progress progress;
    private FaultCourse course = FaultCourse.DAMAGE;
    private long landedAt;

    /** When the fault was complete or, later, removed: the observation counts from it. */
    private long lastEvent;

    private final EarlyVerdict early;

    /** When the clients seemed to have recovered while the fault was held. */
    private long seemedRecovered;

    Attempt(
            Experiment experiment,
            Testbed testbed,
            Timekeeper time,
            Journal journal,
            HistoryFile histories,
            AttemptContext runContext,
            Progress progress,
            StopConditions stops) {
        this.experiment = experiment;
        this.testbed = testbed;
        this.time = time;
        this.runContext = runContext;
        this.stops = stops;
        this.progress = progress;
        var recording = histories.begin(new Entry.Began(
                time.nanos(),
                time.wallTime(),
                runContext.setting(),
                experiment.toString(),
                experiment.fault().toString(),
                experiment.hold(),
                experiment.promises().stream().map(Promise::toString).toList(),
                Entry.FORMAT,
                experiment.judging()));
        recorder = new AttemptRecorder(recording, time);
        if (experiment.safetyOnly()) {
            recorder.ignoreTiming();
        }
        aborting = testbed.disposable()
                ? new AbortConditions(experiment.abortUnless(), time, AttemptGuard.INTERVAL)
                : new AbortConditions(requiredByOthers(testbed), time, WATCH);
        steps = new AttemptSteps(recorder, time, progress, aborting, experiment.budget());
        guard = new AttemptGuard(testbed, time, recorder, steps);
        steadiness = new CheckWatch(experiment.steadyWhen(), time, WATCH, recorder::record);
        clients = new RunningClients(experiment, runContext.ledger(), time, recorder, guard);
        fault = new RunningFault(experiment, testbed, time, journal, recorder, guard);
        schedule = experiment.fault() instanceof SteppedFault stepped
                ? Optional.of(
                        new RunningSchedule(stepped, experiment, testbed, time, journal, recorder, guard, clients))
                : Optional.empty();
        injection = schedule.isPresent() ? schedule.get() : fault;
        early = new EarlyVerdict(experiment, runContext.setting().expected(), time, recorder, progress);
        waitDiagnosis = new WaitDiagnosis(runContext.unserved(), time, recorder);
    }

    /** The abort conditions for an existing cluster. They are polled less often, because the cluster is shared. */
    private List<SteadyCheck> requiredByOthers(Testbed testbed) {
        var all = new ArrayList<>(stops.with(List.of(new UntargetedPodsCheck(testbed.cluster(), recorder::history))));
        all.addAll(experiment.abortUnless());
        return all;
    }

    boolean safetyOnly() {
        return experiment.safetyOnly();
    }

    void unlessVoid(Phase phase, AttemptSteps.RunStep runStep) {
        steps.unlessVoid(phase, runStep);
    }

    void always(Phase phase, AttemptSteps.RunStep runStep) {
        steps.always(phase, runStep);
    }

    /** The only phase of a dry run: reports what the fault would hit. */
    void preview() throws Exception {
        fault.requireCapable();
        var planned = injection.preview();
        var hit = planned.hit();
        recorder.record(new Entry.Previewed(time.nanos(), hit));
        throw new InconclusiveException(
                Reason.DRY_RUN,
                "dry run, nothing was touched: would " + experiment.fault() + ": pods " + hit.pods() + ", nodes "
                        + hit.nodes() + ", zones " + hit.zones() + "; rollback: " + planned.undo());
    }

    void healLeftovers() throws Exception {
        fault.healLeftovers();
        testbed.userContainers().ifPresent(UserContainers::removeAll);
    }

    void requireSteady() throws Exception {
        aborting.begin();
        if (experiment.promises().isEmpty()) {
            throw new InconclusiveException(
                    Reason.REFUSED, "refused: safetyOnly needs a safety promise, such as noDataLoss");
        }
        fault.requireCapable();
        var beginning = new CheckWatch(experiment.beginChecks(), time, WATCH, recorder::record);
        if (!guard.until(experiment.timeout(), () -> steadiness.look().steady())
                || !guard.until(experiment.timeout(), () -> beginning.look().steady())) {
            throw new InconclusiveException(Reason.UNSTEADY, "not steady before the fault: " + unsteady());
        }
    }

    /** Describes the failing check, its last result, and how long it has been failing. */
    private String unsteady() {
        var looks = recorder.history().all(Entry.Looked.class).toList();
        var last = looks.getLast();
        var since = last.began();
        for (var i = looks.size() - 1; i >= 0 && looks.get(i).check().equals(last.check()); i--) {
            since = looks.get(i).began();
        }
        return last.check() + ": " + last.seen() + " (failing for " + Words.of(Duration.ofNanos(last.at() - since))
                + ")";
    }

    void computeFloor() throws InterruptedException {
        var fault = experiment.fault();
        var known =
                recorder.attempt("floor", AttemptRecorder.LOOK, fault::floor).flatMap(floor -> floor);
        if (known.isPresent()) {
            record(whileHeld(known.get()), false);
        } else {
            recorder.attempt("floor", AttemptRecorder.LOOK, () -> fault.nodeDetection(testbed))
                    .flatMap(floor -> floor)
                    .ifPresent(floor -> record(whileHeld(floor), true));
        }
    }

    private Floor whileHeld(Floor floor) {
        return experiment.hold().endsBefore(floor.total()) ? new Floor(List.of()) : floor;
    }

    /** Reports, before the injection, each promise whose limit is below the floor. */
    private void record(Floor floor, boolean avoidable) {
        var outOfReach = experiment.promises().stream()
                .filter(promise -> promise.servedWithin()
                        .filter(within -> within.compareTo(floor.total()) < 0)
                        .isPresent())
                .toList();
        recorder.record(new Entry.FloorComputed(
                time.nanos(), floor, outOfReach.stream().map(Promise::toString).toList(), avoidable));
        outOfReach.forEach(promise -> progress.report("'" + promise.label() + "' cannot be kept"
                + (avoidable ? " unless clients avoid the failed node by themselves" : "")
                + ": the minimum recovery time is " + floor.explained()));
    }

    void startWorkloads() throws Exception {
        fault.syncEarlierWrites();
        for (var observers : List.of(runContext.observers(), experiment.observers())) {
            for (var observer : observers) {
                recorder.attempt("observer", AttemptRecorder.LOOK, () -> observer.watch(recorder))
                        .ifPresent(watches::add);
            }
        }
        startClients();
        if (!experiment.hasExplicitBudget()) {
            steps.extendBudget(experiment.fault().injectionTime(testbed));
            steps.extendBudget(clients.observation().plus(clients.quiet()).multipliedBy(2));
            if (experiment.fault() instanceof SteppedFault stepped) {
                steps.extendBudget(
                        RunningSchedule.TIMEOUT.multipliedBy(stepped.steps().size()));
                stepped.steps()
                        .forEach(step -> steps.extendBudget(
                                step.after().longest().plus(step.until().longest())));
            }
        }
    }

    private void startClients() throws Exception {
        try {
            clients.start();
            recorder.tryTo("observer", AttemptRecorder.LOOK, () -> watches.forEach(Observer.Watch::underLoad));
            clients.warmUp(runContext.previous(), runContext.load());
        } catch (UnusableClientException unusable) {
            var problem = unusable.problem();
            // Any client's requests fail on a stack that has become unhealthy, and a further attempt may find it
            // healthy.
            if (!steadiness.look().steady()) {
                throw problem;
            }
            throw new InconclusiveException(Reason.REFUSED, AttemptRecorder.said(problem), problem);
        }
    }

    void inject() throws Exception {
        aborting.require();
        fault.verifyIdentity();
        var hit = injection.prepare().hit();
        course = fault.course(steadiness, early, watches);
        recorder.tryTo("observer", AttemptRecorder.LOOK, () -> watches.forEach(watch -> watch.beforeFault(hit)));
        // Following the logs of whole nodes saturates the host for a moment. Requests that this delays would count
        // towards the outage.
        if (!hit.nodes().isEmpty()) {
            var prepared = time.nanos();
            guard.until(AFTER_PREPARATION, () -> SpareCpu.calmAfter(recorder.history(), prepared));
        }
        guard.watchTestbed();
        early.begin();
        injection.inject();
        lastEvent = time.nanos();
        if (experiment.hold().kind() != Hold.Kind.ONE_SHOT && !course.staysHealthy()) {
            steadiness.rest(WHILE_HELD);
        }
        steadiness.begin();
        var injectedAt = time.nanos();
        experiment.promises().stream()
                .flatMap(promise -> promise.limit().stream())
                .distinct()
                .forEach(limit -> waitDiagnosis.askAfter(limit, () -> clients.served(injectedAt)));
    }

    /** Takes the place of the injection, the witness and the hold in an attempt that judges only safety. */
    void playSchedule() throws Exception {
        aborting.require();
        fault.verifyIdentity();
        guard.watchTestbed();
        hold();
    }

    /** Takes the place of the observation in such an attempt. */
    void awaitReturn() throws Exception {
        if (awaitsStack()) {
            new StackReturn(experiment, time, recorder, steadiness, schedule.orElseThrow()).await();
        }
    }

    private boolean awaitsStack() {
        var history = recorder.history();
        return safetyOnly()
                && history.injectedAt().isPresent()
                && history.all(Entry.Voided.class)
                        .noneMatch(why -> List.of(Reason.INTERRUPTED, Reason.ABORTED, Reason.TESTBED_LOST)
                                .contains(why.reason()));
    }

    void requireLanded() throws Exception {
        injection.requireLanded();
        landedAt = time.nanos();
        seemedRecovered = landedAt;
        course.landed();
    }

    void hold() throws Exception {
        if (schedule.isPresent()) {
            schedule.get().play(hit -> watches.forEach(watch -> watch.beforeFault(hit)));
            return;
        }
        holdFault();
        if (abandoned()) {
            return;
        }
        if (experiment.fault().requires().contains(Capability.CHANGES)) {
            course.beforeEnd();
            clients.readBeforeRollback();
            if (course.staysHealthy()) {
                clients.checkRelease();
            }
        }
        // A fault of a fixed length may be meant to keep the service down.
        var kind = experiment.hold().kind();
        if (course.staysHealthy()
                ? kind != Hold.Kind.ONE_SHOT
                : kind == Hold.Kind.UNTIL_SERVED && recorder.servedAgain()) {
            clients.beforeRemoval();
            course.examined();
        }
    }

    private boolean abandoned() {
        return course.abandoned(time.since(lastEvent));
    }

    private void holdFault() throws Exception {
        var hold = experiment.hold();
        if (fault.stuck()) {
            return;
        }
        var stayed = new boolean[] {true};
        var spotChecks = new SpotChecks(experiment, course, clients, time, recorder, landedAt);
        Timekeeper.WaitedFor<Boolean, InconclusiveException> heldLongEnough = () -> {
            spotChecks.checkIfDue();
            var longEnough = time.since(landedAt).compareTo(hold.minimum()) >= 0;
            var enough = longEnough
                    && switch (hold.kind()) {
                        case FIXED -> true;
                        case ONE_SHOT -> clients.served(landedAt) || givesUp();
                        case UNTIL_SERVED ->
                            (heldAsPromisesNeed() && recoveredForCertain() && course.settled() && spotChecks.allowEnd())
                                    || givesUp();
                    };
            if (hold.kind() != Hold.Kind.ONE_SHOT
                    && (enough || fault.sinceLastPoll().compareTo(StepInProgress.STAYS) >= 0)) {
                stayed[0] = fault.keepUp();
            }
            return stayed[0] && enough;
        };
        // A service that came back just before the timeout gets the time to show that it stays.
        var over = guard.until(experiment.longestHold(), heldLongEnough)
                || (clients.served(landedAt) && guard.until(clients.atLeastObserved(Duration.ZERO), heldLongEnough));
        if (!stayed[0]) {
            throw new InconclusiveException(
                    Reason.FAULT_MISSED, "the witness could not verify that the fault stayed in place");
        }
        if (!over) {
            course.timedOut();
        }
        if (over && clients.served(landedAt)) {
            recorder.record(new Entry.Served(time.nanos()));
        } else if (!clients.served(landedAt)) {
            waitDiagnosis.askOnceMore();
        }
    }

    /** Requests that are in flight when the clients seem to have recovered may still fail. */
    private boolean recoveredForCertain() {
        if (clients.recovered(lastEvent, seemedRecovered)) {
            return clients.decided(seemedRecovered) && clients.served(landedAt);
        }
        seemedRecovered = time.nanos();
        return false;
    }

    private boolean givesUp() {
        return abandoned() || early.givesUp(lastEvent, () -> clients.served(lastEvent));
    }

    private boolean heldAsPromisesNeed() {
        var soFar = recorder.history();
        return experiment.promises().stream()
                .allMatch(promise -> time.since(landedAt).compareTo(promise.hold(soFar)) >= 0);
    }

    void heal() throws Exception {
        steadiness.rest(Duration.ZERO);
        clients.endSurge();
        if (!steps.isVoid() && !abandoned()) {
            course.remove();
        }
        try {
            injection.heal();
        } catch (InterruptedException stopped) {
            // A partial rollback leaves the fault in place, so retry it with the interrupt cleared.
            steps.interrupted("interrupted during the phase '" + Phase.HEAL.label() + "'", stopped);
            injection.heal();
        }
    }

    void awaitRedundant() throws Exception {
        if (abandoned()) {
            return;
        }
        aborting.begin();
        var healed = time.nanos();
        if (experiment.hold().kind() != Hold.Kind.ONE_SHOT) {
            lastEvent = healed;

            injection.requireGone();
        }
        if (guard.until(
                        experiment.timeoutAfterHealing(recorder.servedAgain()),
                        () -> steadiness.steadySince(healed) || givesUp() || early.givesUpOnHealth())
                && steadiness.steadySince(healed)
                && !givesUp()) {
            recorder.record(new Entry.Redundant(time.nanos()));
        } else {
            waitDiagnosis.ask();
        }
        var left = experiment.timeoutAfterHealing(recorder.servedAgain()).minus(time.since(healed));
        if (!recorder.servedAgain() && guard.until(left, () -> clients.served(healed) || givesUp()) && !givesUp()) {
            recorder.record(new Entry.Served(time.nanos()));
        }
    }

    void observe() throws Exception {
        if (abandoned()) {
            return;
        }
        steps.endedAt(new FinalObservation(experiment, time, recorder, guard, clients, steadiness, this::givesUp)
                .untilQuiet(lastEvent));
    }

    void readBack() throws Exception {
        waitDiagnosis.end();
        early.end();
        var answered = clients.answered();
        var someAnswered = answered || clients.someAnswered();
        course.beforeEnd();
        steadiness.end();
        clients.stop();
        if (isDecided()) {
            clients.shortenReadBack();
        }
        if (abandoned()) {
            if (early.onlyOperationsFailed()) {
                // The writes were read back moments ago, and reading them on every replica cannot change the result.
                return;
            }
            // Missing keys need the time for lag to count as lost. Without any answer, nothing can be read.
            clients.readBack(someAnswered ? LedgerReader.LAG.plus(FaultCourse.TIME_FOR_CAUSE) : WATCH, false);
            return;
        }
        // If the clients get no responses, the read-back needs a repair first.
        var patient = (!steps.isVoid() || awaitsStack()) && (answered || cameBack() || repairForReadBack());
        clients.readBack(patient ? experiment.timeout() : AttemptRecorder.CLEANUP_TIMEOUT, answered);
    }

    /** Whether the attempt fails the run, or is repeated at a lower rate. An expectation of BROKEN still needs every other promise. */
    private boolean isDecided() {
        return (abandoned() && !runContext.setting().expected().metBy(Verdict.BROKEN))
                || recorder.history().metShortageWith(RunEvent.ShortageResponse.LOWER);
    }

    private boolean cameBack() {
        return safetyOnly() && recorder.history().first(Entry.Redundant.class).isPresent();
    }

    /** Repairs the stack only after the clients and health checks have stopped, so that no measurement benefits. */
    private boolean repairForReadBack() throws InterruptedException {
        var done = recorder.attempt("repair", AttemptRecorder.CLEANUP_TIMEOUT, runContext.repair())
                .orElse(List.of());
        done.forEach(what -> recorder.trouble("repair before the read-back", what));
        return !done.isEmpty();
    }

    void saveEvidence() throws Exception {
        clients.close();
        for (var evidence : runContext.evidence()) {
            recorder.tryTo(
                    evidence.toString(),
                    AttemptRecorder.CLEANUP_TIMEOUT,
                    () -> evidence.collect(Files.createDirectories(runContext.folder())));
        }
        Bystanders.of(recorder.history(), time.nanos()).forEach(recorder::record);
        for (var watch : watches) {
            recorder.tryTo("observer", AttemptRecorder.LOOK, watch::close);
        }
        // This is no observer, because a rejected connection can keep the stack unsteady, and observers then never
        // start.
        recorder.tryTo(
                "egress",
                AttemptRecorder.LOOK,
                () -> RejectedConnection.statements(testbed.rejectedEgress())
                        .forEach(what -> recorder.record(new RunEvent.NotTested(time.nanos(), what))));
        recorder.save();
    }

    Result judge() {
        recorder.record(new Entry.PhaseBegan(time.nanos(), Phase.JUDGE));
        var judgement = judgement();
        var history = recorder.history();
        ServiceMeter.of(history)
                .ifPresent(levels -> recorder.record(new RunEvent.ServiceMeasured(time.nanos(), levels)));
        ReleaseMeter.of(history, experiment.promises(), time.nanos()).forEach(recorder::record);
        judgement.findings().forEach(recorder::record);
        HitLeaders.of(history, time.nanos()).forEach(recorder::record);
        SpareCpu.duringOutage(history, time.nanos()).ifPresent(recorder::record);
        judgement.notTested().ifPresent(what -> recorder.record(new RunEvent.NotTested(time.nanos(), what)));
        if (judgement.verdict() == Verdict.HELD) {
            var found = Ledger.found(history);
            if (found > 0) {
                recorder.record(new LedgerEvent.WritesFound(time.nanos(), found));
            }
            BlindSpots.notes(history, judgement.findings(), !safetyOnly())
                    .forEach(what -> recorder.record(new RunEvent.NotTested(time.nanos(), what)));
        }
        var interrupted = needsCause(judgement) && !diagnose();
        recorder.record(new Entry.Judged(time.nanos(), judgement.verdict(), judgement.because(), judgement.reason()));

        clients.judged(judgement.findings());
        runContext.previous().ended(recorder.history());
        recorder.close();
        steps.restoreInterrupt();
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        return new Result(
                judgement.verdict(), judgement.because(), judgement.findings(), recorder.history(), steps.cause());
    }

    private Judgement judgement() {
        var judgement = experiment.judge(recorder.history());
        var objection = BuildWitness.objection(recorder.history(), judgement.verdict(), time.nanos());
        objection.ifPresent(recorder::record);
        return objection.isEmpty() ? judgement : experiment.judge(recorder.history());
    }

    private boolean needsCause(Judgement judgement) {
        return judgement.verdict() == Verdict.BROKEN
                || (judgement.verdict() == Verdict.HELD && course.needsCause(judgement.findings()));
    }

    /** Returns false if it was interrupted. The verdict stands whatever happens here. */
    private boolean diagnose() {
        for (var diagnosis : runContext.diagnoses()) {
            try {
                recorder.attempt(
                                "explanation",
                                AttemptRecorder.CLEANUP_TIMEOUT,
                                () -> diagnosis.apply(recorder.history()))
                        .ifPresent(entries -> entries.forEach(recorder::record));
            } catch (InterruptedException stopped) {
                return false;
            } catch (LinkageError | ServiceConfigurationError | StackOverflowError | AssertionError failed) {
                recorder.trouble("explanation", AttemptRecorder.said(failed));
            }
        }
        return true;
    }
}
