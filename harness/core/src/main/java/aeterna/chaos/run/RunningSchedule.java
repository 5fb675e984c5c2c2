package aeterna.chaos.run;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.fault.StepTargets;
import aeterna.chaos.fault.SteppedFault;
import aeterna.chaos.fault.parts.StuckFault;
import aeterna.chaos.fault.spec.EventSpec;
import aeterna.chaos.fault.spec.EventWait;
import aeterna.chaos.journal.Healer;
import aeterna.chaos.journal.Journal;
import aeterna.chaos.model.BlastRadius;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Injected;
import aeterna.chaos.model.Observation.Extent;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.model.StepEvent;
import aeterna.chaos.model.Undo;
import aeterna.chaos.model.Words;
import aeterna.chaos.run.StepInProgress.StepState;
import aeterna.chaos.time.Timekeeper;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The schedule of one attempt. Injections and removals happen one at a time, in their planned order, and at least their planned time apart.
 * A slow step therefore delays the rest, and never changes which steps overlap.
 */
final class RunningSchedule implements FaultInProgress {
    /** The time that a step gets to find its target, and a step with a duration to take effect. */
    static final Duration TIMEOUT = Duration.ofSeconds(60);

    private static final Duration RETRY = Duration.ofSeconds(1);

    private final SteppedFault schedule;
    private final Experiment experiment;
    private final Testbed testbed;
    private final Timekeeper time;
    private final Journal journal;
    private final AttemptRecorder notes;
    private final AttemptGuard guard;
    private final RunningClients clients;
    private final StepTargets targets;
    private final ScheduleWaits waits;
    private final MissedSteps missed;

    /** Whether times are judged. If not, no verdict depends on how long a step stays, and each poll would only delay the next fault. */
    private final boolean timed;

    private final List<StepInProgress> started = new ArrayList<>();
    private final Map<StepInProgress, Journal.JournalLine.Announced> announced = new HashMap<>();

    /** Injections that did not return. They may still take effect after their rollback. */
    private final Set<StepInProgress> hanging = ConcurrentHashMap.newKeySet();

    private StepInProgress first;
    private long previousEvent;

    RunningSchedule(
            SteppedFault schedule,
            Experiment experiment,
            Testbed testbed,
            Timekeeper time,
            Journal journal,
            AttemptRecorder notes,
            AttemptGuard guard,
            RunningClients clients) {
        this.clients = clients;
        this.schedule = schedule;
        this.experiment = experiment;
        this.testbed = testbed;
        this.time = time;
        this.journal = journal;
        this.notes = notes;
        this.guard = guard;
        targets = schedule.targets(testbed, notes.history().began().setting().seed());
        waits = new ScheduleWaits(testbed, targets, time, notes);
        missed = new MissedSteps(schedule, time, notes);
        timed = !schedule.safetyOnly();
    }

    ScheduleWaits waits() {
        return waits;
    }

    @Override
    public Injected preview() throws Exception {
        var all = new Injected(BlastRadius.none(), List.of());
        var active = new HashMap<Integer, BlastRadius>();
        for (var event : PlannedEvent.of(schedule.steps())) {
            if (event.injection()) {
                var step = prepare(event.index());
                requireWithinBound(active.values().stream().reduce(step.hit(), BlastRadius::and));
                all = all.and(step.fault().planned());
                active.put(event.index(), step.held() ? step.hit() : BlastRadius.none());
            } else {
                active.remove(event.index());
            }
        }
        return all;
    }

    @Override
    public Injected prepare() throws Exception {
        guard.until(schedule.steps().get(0).at(), () -> false);
        waits.begin(schedule.steps());
        first = prepare(0);
        requireWithinBound(first.hit());
        return first.fault().planned();
    }

    private StepInProgress prepare(int index) throws Exception {
        var held = schedule.steps().get(index).duration().isPresent();
        return time.within(
                experiment.timeout(),
                () -> new StepInProgress(
                        index + 1,
                        held,
                        targets.prepare(index),
                        testbed.cluster().pods(),
                        time,
                        notes));
    }

    private void requireWithinBound(BlastRadius hit) throws InconclusiveException {
        var exceeded = experiment.bound().exceededBy(hit);
        if (exceeded.isPresent()) {
            throw new InconclusiveException(
                    Reason.REFUSED, "refused: the schedule would hit " + exceeded.get() + " at once");
        }
    }

    @Override
    public void inject() throws Exception {
        RunningFault.requireUntouched(first.sight(), notes);
        inject(first);
    }

    private void inject(StepInProgress step) throws Exception {
        var planned = step.fault().planned();
        var words = schedule.describe(schedule.steps().get(step.number() - 1));
        if (!planned.undo().isEmpty()) {
            announced.put(step, journal.announce(testbed.name(), words, planned.undo()));
        }
        var alone = started.stream().noneMatch(StepInProgress::active);
        started.stream().filter(other -> !other.is(StepState.DONE)).forEach(other -> {
            other.overlaps(step);
            step.overlaps(other);
        });
        if (started.isEmpty()) {
            notes.record(new Entry.Injecting(time.nanos(), planned));
        }
        started.add(step);
        notes.record(new StepEvent.StepBegan(time.nanos(), step.number(), words, planned, step.held()));
        try {
            time.within(experiment.timeout(), () -> {
                step.fault().inject(time);
                return null;
            });
        } catch (StuckFault refused) {
            stuck(step, alone, refused.getMessage());
        } catch (RuntimeException failed) {
            var why = "could not be injected: " + missed.tolerated(failed);
            // Nodes that fail too far apart for a measurement still test the data.
            if (timed
                    || step.sight()
                            .filter(seen -> seen.ofTargets() == Extent.LANDED)
                            .isEmpty()) {
                missed.add(step.number(), Reason.FAULT_MISSED, why);
            }
        } catch (TimeoutException hung) {
            hanging.add(step);
            missed.add(
                    step.number(),
                    Reason.FAULT_MISSED,
                    "was still not injected after " + Words.of(experiment.timeout()));
            missed.stop();
        } catch (InterruptedException leftBehind) {
            hanging.add(step);
            throw leftBehind;
        }
        previousEvent = time.nanos();
        step.enter(StepState.LANDING);
        if (missed.allows(step.number())) {
            waits.injected(schedule.steps().get(step.number() - 1), step);
            step.look();
        }
    }

    /** A PodDisruptionBudget is right to block a drain while another step keeps a pod down. */
    private void stuck(StepInProgress step, boolean alone, String what) {
        if (alone && timed) {
            notes.record(new RunEvent.FaultStuck(time.nanos(), "step " + step.number() + ": " + what));
        }
        missed.add(step.number(), Reason.NO_EVIDENCE, "did not complete: " + what);
    }

    /** No other step has started, so any effect outside the targets comes from the first step. */
    @Override
    public void requireLanded() throws Exception {
        awaitHeldSteps();
        if (first.last().seen() == Extent.ELSEWHERE) {
            throw new InconclusiveException(
                    Reason.FAULT_MISSED,
                    "the fault hit the wrong target: " + first.last().what());
        }
    }

    /**
     * Carries out the injections and removals that remain.
     *
     * @param beforeStep is told what each injection is about to hit
     */
    void play(Consumer<BlastRadius> beforeStep) throws Exception {
        var events = PlannedEvent.of(schedule.steps());
        if (first == null) {
            waits.begin(schedule.steps());
            previousEvent = time.nanos();
        }
        for (var i = started.size(); i < events.size() && !missed.stopped(); i++) {
            var event = events.get(i);
            var due = previousEvent
                    + event.at()
                            .minus(i == 0 ? Duration.ZERO : events.get(i - 1).at())
                            .toNanos();
            watchUntil(Duration.ofNanos(due - time.nanos()), () -> time.nanos() >= due);
            awaitHeldSteps();
            for (var step : started) {
                if (!missed.stopped() && step.held() && step.active() && missed.skipped(step.number())) {
                    remove(step);
                }
            }
            if (!missed.stopped()) {
                carryOut(event, beforeStep);
            }
            previousEvent = Math.max(previousEvent, due);
        }
        if (timed ? !missed.stopped() : !started.isEmpty()) {
            notes.record(new Entry.InjectionDone(time.nanos()));
        }
        if (started.isEmpty()) {
            verifySteps();
        }
    }

    private void carryOut(PlannedEvent event, Consumer<BlastRadius> beforeStep) throws Exception {
        var number = event.index() + 1;
        var spec = schedule.steps().get(event.index());
        if (event.injection()) {
            started.stream()
                    .filter(this::overdue)
                    .findFirst()
                    .ifPresent(step -> missed.add(
                            number,
                            Reason.NO_EVIDENCE,
                            "would keep step " + step.number() + " beyond its maxDuration"));
            if (!missed.allows(number)) {
                return;
            }
            await(number, spec.after(), Duration.ZERO).ifPresent(missing -> {
                missed.add(number, Reason.NO_EVIDENCE, "did not see " + missing.inWords() + " in time");
                if (missing.recovery()) {
                    missed.stop();
                }
            });
            start(event.index(), beforeStep);
            return;
        }
        for (var step : started) {
            if (step.number() == number && step.active()) {
                await(number, spec.until(), step.age())
                        .ifPresent(missing ->
                                missed.addMistimed(number, Reason.NO_EVIDENCE, "ended without " + missing.inWords()));
                remove(step);
            }
        }
    }

    private boolean overdue(StepInProgress step) {
        var until = schedule.steps().get(step.number() - 1).until();
        return step.active() && !until.events().isEmpty() && step.age().compareTo(until.limit()) > 0;
    }

    /** Returns the first event that did not happen within the limit, of which a part may be spent already. */
    private Optional<EventSpec> await(int step, EventWait wait, Duration spent) throws Exception {
        var deadline = time.nanos() + wait.limit().minus(spent).toNanos();
        for (var event : wait.events()) {
            var began = time.nanos();
            var happened = waits.happened(event);
            while (!happened && !missed.stopped() && time.nanos() < deadline && !over(event)) {
                watchUntil(event.equals(EventSpec.SERVED) ? AttemptGuard.INTERVAL : RETRY, () -> false);
                happened = waits.happened(event);
            }
            notes.record(new StepEvent.StepWaited(began, time.nanos(), step, event.inWords(), happened));
            if (!happened) {
                return Optional.of(event);
            }
        }
        return Optional.empty();
    }

    /** A pod may become Ready between two polls. */
    private boolean over(EventSpec event) throws InterruptedException {
        return !timed
                && event.type() == EventSpec.EventType.SYNCING
                && started.stream().noneMatch(StepInProgress::active)
                && waits.happened(EventSpec.EventType.REJOINED.of(event.group().orElseThrow()));
    }

    /** A later step could end a fault before its witness has seen it. */
    private void awaitHeldSteps() throws Exception {
        Supplier<Optional<StepInProgress>> unverified = () -> started.stream()
                .filter(step -> step.held() && step.is(StepState.LANDING) && !missed.skipped(step.number()))
                .findFirst();
        watchUntil(missed.patience(), () -> unverified.get().isEmpty());
        unverified
                .get()
                .ifPresent(
                        step -> missed.add(step.number(), Reason.FAULT_MISSED, "did not take effect: " + step.last()));
    }

    /** Keeps the steps in place and asks their witnesses, until the condition holds, the time is over, or a step is missed. */
    private void watchUntil(Duration limit, BooleanSupplier enough) throws Exception {
        guard.until(limit, () -> {
            for (var step : started) {
                if (!missed.stopped() && !enough.getAsBoolean() && step.due() && (step.active() || timed)) {
                    look(step);
                }
            }
            return missed.stopped() || enough.getAsBoolean();
        });
    }

    private void look(StepInProgress step) throws InterruptedException {
        if (step.is(StepState.IN_PLACE)) {
            notes.attempt("step " + step.number(), AttemptRecorder.LOOK, () -> {
                hanging.add(step);
                try {
                    step.fault().reapply();
                } finally {
                    hanging.remove(step);
                }
                return true;
            });
        }
        if (!timed && step.is(StepState.IN_PLACE)) {
            step.omitPoll();
            return;
        }
        // Twice, because a busy host may answer late.
        var inPlace = step.look();
        if (!inPlace && !step.look()) {
            missed.add(
                    step.number(),
                    Reason.FAULT_MISSED,
                    (step.last().seen() == Extent.DISPROVED
                                    ? "did not take effect: "
                                    : "was not seen to stay in place: ")
                            + step.last());
        }
    }

    private void start(int index, Consumer<BlastRadius> beforeStep) throws Exception {
        var deadline = time.nanos() + missed.patience().toNanos();
        while (missed.allows(index + 1)) {
            String obstacle;
            StepInProgress step = null;
            try {
                step = prepare(index);
                obstacle = obstacle(step);
            } catch (RuntimeException missing) {
                obstacle = missed.tolerated(missing);
            }
            if (obstacle.isEmpty()) {
                var hit = step.hit();
                notes.tryTo("observer", AttemptRecorder.LOOK, () -> beforeStep.accept(hit));
                injectWithinBound(step);
                return;
            }
            if (time.nanos() >= deadline) {
                // Not fault-missed: the cause depends on how the stack responded, so the attempt must not be repeated.
                missed.add(
                        index + 1,
                        Reason.NO_EVIDENCE,
                        "had no target for " + Words.of(missed.patience()) + ": " + obstacle);
            }
            watchUntil(RETRY, () -> false);
        }
    }

    /** Why the step's witness could not prove its effect; empty if it can. Other steps may affect some targets of a lasting fault. */
    private String obstacle(StepInProgress step) throws InterruptedException {
        return step.sight()
                .map(before ->
                        before.ofTargets() == Extent.NOTHING || (step.held() && before.ofTargets() == Extent.PARTLY)
                                ? ""
                                : "its effect is present already: " + before.what())
                .orElseGet(() -> "its witness could not check the state" + notes.lastTrouble());
    }

    private void injectWithinBound(StepInProgress step) throws Exception {
        try {
            requireWithinBound(started.stream()
                    .filter(StepInProgress::active)
                    .map(StepInProgress::hit)
                    .reduce(step.hit(), BlastRadius::and));
        } catch (InconclusiveException refused) {
            missed.add(step.number(), refused.reason(), "was " + refused.getMessage());
            return;
        }
        inject(step);
    }

    private void remove(StepInProgress step) throws Exception {
        if (timed) {
            look(step);
        }
        if (missed.stopped()) {
            return;
        }
        // Another step that is in place may rightly keep the data out of reach.
        if (step.fault().planned().undo().stream().anyMatch(Undo.RestoreObjects.class::isInstance)
                && started.stream().noneMatch(other -> !other.equals(step) && other.held() && other.active())) {
            clients.readBeforeRollback();
        }
        previousEvent = time.nanos();
        notes.record(new StepEvent.StepRemoving(previousEvent, step.number()));
        try {
            time.within(experiment.timeout(), () -> {
                journal.heal(announced.get(step), Healer.through(testbed));
                return null;
            });
        } catch (Problem failed) {
            // Another step may be blocking it. It stays in the journal and is rolled back with them.
            missed.add(step.number(), Reason.FAULT_MISSED, "could not be removed: " + failed.getMessage());
            missed.stop();
            return;
        }
        removed(step);
        step.look();
    }

    private void removed(StepInProgress step) {
        step.enter(StepState.ENDING);
        waits.changed();
        notes.record(new StepEvent.StepRemoved(time.nanos(), step.number()));
    }

    @Override
    public void heal() throws Exception {
        var left = started.stream().filter(step -> step.held() && step.active()).toList();
        left.forEach(step -> notes.record(new StepEvent.StepRemoving(time.nanos(), step.number())));
        if (!announced.isEmpty()) {
            time.within(experiment.timeout(), () -> journal.heal(testbed.name(), Healer.through(testbed)));
        }
        left.forEach(this::removed);
        if (!started.isEmpty()) {
            notes.record(new Entry.Healed(time.nanos()));
        }
        // The next run, or the watcher, rolls these back once more.
        hanging.stream()
                .filter(announced::containsKey)
                .map(announced::get)
                .forEach(open -> journal.announce(open.testbed(), open.fault(), open.undo()));
    }

    /** Asks the witnesses of a schedule with {@code safetyOnly} a last time. It cannot be HELD without over three quarters of its steps. */
    void verifySteps() throws InconclusiveException, InterruptedException {
        for (var step : started) {
            if (!step.is(StepState.DONE) && (!step.look() || step.is(StepState.LANDING))) {
                missed.add(step.number(), Reason.FAULT_MISSED, "did not take effect: " + step.last());
            }
            if (step.is(StepState.ENDING) && step.last().ofTargets() == Extent.LANDED) {
                throw stillInEffect(step);
            }
        }
        var witnessed = StepEvent.witnessed(notes.history()).size();
        var planned = schedule.steps().size();
        if (4 * witnessed <= 3 * planned) {
            var last = notes.history().last(StepEvent.StepSkipped.class);
            notes.record(new StepEvent.StepMissed(
                    time.nanos(),
                    last.map(StepEvent::step).orElse(planned),
                    "only " + witnessed + " of " + planned + " steps took effect"
                            + last.map(step -> "; " + step.because()).orElse(""),
                    Reason.FAULT_MISSED));
        }
    }

    private static InconclusiveException stillInEffect(StepInProgress step) {
        return new InconclusiveException(
                Reason.FAULT_MISSED,
                "step " + step.number() + " was still in effect after its rollback: " + step.last());
    }

    /** Also waits for steps without a duration that take their time, such as a roll-out. */
    @Override
    public void requireGone() throws Exception {
        var endedEarly = missed.stopped();
        guard.until(experiment.timeout(), () -> {
            for (var step : started) {
                if (step.due()) {
                    look(step);
                }
            }
            return started.stream()
                    .allMatch(step -> step.is(StepState.DONE)
                            || step.last().seen() == Extent.DISPROVED
                            || (endedEarly && step.is(StepState.LANDING)));
        });
        for (var step : started) {
            if (step.is(StepState.ENDING) && step.last().seen() != Extent.DISPROVED) {
                throw stillInEffect(step);
            }
            if (step.is(StepState.LANDING) && !endedEarly && step.last().ofTargets() == Extent.REQUESTED) {
                stuck(step, true, step.last().what());
            } else if (!step.is(StepState.DONE)) {
                missed.add(step.number(), Reason.FAULT_MISSED, "did not take effect: " + step.last());
            }
        }
    }
}
