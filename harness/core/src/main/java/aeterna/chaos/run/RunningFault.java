package aeterna.chaos.run;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.fault.parts.PreparedFault;
import aeterna.chaos.fault.parts.PreparedUpgrade;
import aeterna.chaos.fault.parts.StuckFault;
import aeterna.chaos.journal.Healer;
import aeterna.chaos.journal.Journal;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Injected;
import aeterna.chaos.model.Observation;
import aeterna.chaos.model.Observation.Extent;
import aeterna.chaos.model.Observer;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.ReleaseEvent;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.model.Words;
import aeterna.chaos.model.testbed.Capability;
import aeterna.chaos.time.Timekeeper;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeSet;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;

/** The fault of one attempt, from target selection to rollback. */
final class RunningFault implements FaultInProgress {

    private final Experiment experiment;
    private final Testbed testbed;
    private final Timekeeper time;
    private final Journal journal;
    private final AttemptRecorder recorder;
    private final AttemptGuard guard;
    private PreparedFault preparedFault;
    private boolean rollbackPending;
    private boolean injectionHangs;
    private boolean stuck;
    private long sightedAt;

    RunningFault(
            Experiment experiment,
            Testbed testbed,
            Timekeeper time,
            Journal journal,
            AttemptRecorder recorder,
            AttemptGuard guard) {
        this.guard = guard;
        this.experiment = experiment;
        this.testbed = testbed;
        this.time = time;
        this.journal = journal;
        this.recorder = recorder;
    }

    void requireCapable() throws InconclusiveException {
        var missing = new TreeSet<>(experiment.fault().requires());
        missing.removeAll(testbed.capabilities());
        if (!missing.isEmpty()) {
            throw new InconclusiveException(
                    Reason.NOT_APPLICABLE,
                    "not applicable: this testbed (" + testbed.provider() + ") lacks " + missing + ": the fault needs "
                            + missing.stream().map(Capability::requirement).collect(Collectors.joining(" and ")));
        }
    }

    /** Production was installed long ago, so a power failure must not lose what the installation has just written. */
    void syncEarlierWrites() {
        if (experiment.fault().requires().contains(Capability.MACHINE_POWER)
                && testbed.capabilities().contains(Capability.VOLUMES)) {
            testbed.disks().sync();
        }
    }

    /** Verifies the cluster's identity before the injection. */
    void verifyIdentity() throws Exception {
        try {
            time.within(experiment.timeout(), () -> {
                testbed.verifyIdentity();
                return true;
            });
        } catch (Problem foreign) {
            throw new InconclusiveException(Reason.REFUSED, "refused: " + foreign.getMessage(), foreign);
        }
    }

    @Override
    public Injected preview() throws Exception {
        return prepare();
    }

    @Override
    public Injected prepare() throws Exception {
        var setting = recorder.history().began().setting();
        var random = new Random(31 * setting.seed() + setting.scenario().hashCode());
        preparedFault =
                time.within(experiment.timeout(), () -> experiment.fault().prepare(testbed, random));
        var exceeded = experiment.bound().exceededBy(preparedFault.planned().hit());
        if (exceeded.isPresent()) {
            throw new InconclusiveException(Reason.REFUSED, "refused: the fault would hit " + exceeded.get());
        }
        return preparedFault.planned();
    }

    /** Refuses the injection unless the witness confirms that the fault's effect is absent. */
    static void requireUntouched(Optional<Observation> sighting, AttemptRecorder recorder)
            throws InconclusiveException {
        var before = sighting.orElseThrow(() -> new InconclusiveException(
                Reason.FAULT_MISSED,
                "the witness could not check the state before the fault" + recorder.lastTrouble()));
        if (before.seen() != Extent.NOTHING) {
            throw new InconclusiveException(
                    Reason.FAULT_MISSED, "the fault's effect was present before the injection: " + before);
        }
    }

    @Override
    public void inject() throws Exception {
        requireUntouched(sight(), recorder);
        try {
            announce();
        } catch (Problem unwritable) {
            // Any other problem before the injection means that the fault is not applicable, which an expectation can
            // accept.
            throw new InconclusiveException(
                    Reason.HARNESS_ERROR, "the rollback could not be stored: " + unwritable.getMessage(), unwritable);
        }
        if (preparedFault instanceof PreparedUpgrade) {
            recorder.record(new ReleaseEvent.UpgradeBegan(time.nanos()));
        }
        recorder.record(new Entry.Injecting(time.nanos(), preparedFault.planned()));
        var limit = injectionLimit();
        try {
            time.within(limit, () -> {
                preparedFault.inject(
                        time, next -> recorder.record(new RunEvent.ActedAgain(time.nanos(), Optional.of(next))));
                return null;
            });
        } catch (StuckFault refused) {
            stuck(refused.getMessage());
        } catch (TimeoutException hung) {
            injectionHangs = true;
            throw new InconclusiveException(
                    Reason.FAULT_MISSED, "the fault was still not injected after " + Words.of(limit), hung);
        } catch (InterruptedException leftBehind) {
            injectionHangs = true;
            throw leftBehind;
        }
        recorder.record(new Entry.InjectionDone(time.nanos()));
    }

    Duration injectionLimit() {
        return experiment.timeout().plus(experiment.fault().injectionTime(testbed));
    }

    /** The course of the prepared fault. */
    FaultCourse course(CheckWatch steadiness, EarlyVerdict early, List<Observer.Watch> watches) {
        return preparedFault instanceof PreparedUpgrade upgrade
                ? new UpgradeCourse(upgrade, experiment, this, steadiness, early, watches, recorder, time)
                : FaultCourse.DAMAGE;
    }

    /** Records that the stack does not let the fault complete. */
    void stuck(String what) {
        stuck = true;
        recorder.record(new RunEvent.FaultStuck(time.nanos(), what));
    }

    boolean stuck() {
        return stuck;
    }

    /** Waits until the witness sees that it landed, or that the stack never completes what was requested. */
    @Override
    public void requireLanded() throws Exception {
        var last = new AtomicReference<>(new Observation(Extent.NOTHING, "the witness never responded"));
        var began = time.nanos();
        var landed = stuck
                || guard.until(experiment.timeout(), () -> {
                    // Back off: a pod may take 30 s to terminate, and frequent polls would load the host.
                    if (sinceLastPoll().compareTo(time.since(began).dividedBy(StepInProgress.BACKOFF_DIVISOR)) < 0) {
                        return false;
                    }
                    sight().ifPresent(last::set);
                    if (last.get().seen() == Extent.ELSEWHERE) {
                        throw new InconclusiveException(
                                Reason.FAULT_MISSED,
                                "the fault hit the wrong target: " + last.get().what());
                    }
                    return last.get().seen() == Extent.LANDED;
                });
        if (!landed && last.get().seen() == Extent.REQUESTED) {
            stuck("not complete after " + Words.of(experiment.timeout()) + ": "
                    + last.get().what());
        } else if (!landed) {
            throw new InconclusiveException(Reason.FAULT_MISSED, "the fault did not take effect: " + last.get());
        }
    }

    private void announce() {
        var undo = preparedFault.planned().undo();
        if (!undo.isEmpty()) {
            journal.announce(testbed.name(), experiment.fault().toString(), undo);
            rollbackPending = true;
        }
    }

    /** Polls the witness; empty if it fails or times out. */
    Optional<Observation> sight() throws InterruptedException {
        sightedAt = time.nanos();
        var observation = recorder.attempt("witness", AttemptRecorder.LOOK, preparedFault.witness()::look);
        observation.ifPresent(seen -> recorder.record(new Entry.Sighted(sightedAt, time.nanos(), seen)));
        return observation;
    }

    /** The time since the witness was last polled. */
    Duration sinceLastPoll() {
        return time.since(sightedAt);
    }

    /**
     * Keeps the fault in place.
     *
     * @return false when the witness had no answer this time
     * @throws InconclusiveException when it is not in place any more
     */
    boolean keepUp() throws InterruptedException, InconclusiveException {
        injectionHangs |= !recorder.tryTo("fault", AttemptRecorder.LOOK, preparedFault::reapply);
        var observation = sight();
        if (observation.isPresent() && !observation.get().seen().stayed()) {
            throw new InconclusiveException(
                    Reason.FAULT_MISSED, "the fault did not stay in place: " + observation.get());
        }
        return observation.isPresent();
    }

    @Override
    public void requireGone() throws Exception {
        if (!guard.until(experiment.timeout(), this::gone)) {
            throw new InconclusiveException(Reason.FAULT_MISSED, "the fault was still in effect after its rollback");
        }
    }

    /** Whether the witness sees that nothing is damaged any more. */
    private boolean gone() throws InterruptedException, InconclusiveException {
        var observation = sight();
        if (observation.isPresent() && observation.get().seen() == Extent.DISPROVED) {
            throw new InconclusiveException(
                    Reason.FAULT_MISSED,
                    "the fault did not take effect: " + observation.get().what());
        }
        return observation.filter(seen -> seen.seen().over()).isPresent();
    }

    @Override
    public void heal() throws Exception {
        if (!rollbackPending) {
            return;
        }
        healLeftovers();
        rollbackPending = false;
        recorder.record(new Entry.Healed(time.nanos()));
        if (injectionHangs) {
            announce(); // The hung injection may still take effect, so the next run or the watcher rolls back again.
        }
    }

    /** Rolls back every fault that is still open in the journal. */
    void healLeftovers() throws Exception {
        time.within(experiment.timeout(), () -> journal.heal(testbed.name(), Healer.through(testbed)));
    }
}
