package aeterna.chaos.run;

import aeterna.chaos.fault.parts.PreparedUpgrade;
import aeterna.chaos.fault.parts.StuckFault;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.Hold;
import aeterna.chaos.model.Observer;
import aeterna.chaos.model.PromiseIds;
import aeterna.chaos.model.ReleaseEvent;
import aeterna.chaos.time.Timekeeper;
import java.time.Duration;
import java.util.List;

/** The course of a fault that deploys another version. The rollback is its removal. */
record UpgradeCourse(
        PreparedUpgrade upgrade,
        Experiment experiment,
        RunningFault fault,
        CheckWatch steadiness,
        EarlyVerdict early,
        List<Observer.Watch> watches,
        AttemptRecorder recorder,
        Timekeeper time)
        implements FaultCourse {

    @Override
    public boolean staysHealthy() {
        return true;
    }

    @Override
    public void landed() throws InterruptedException {
        if (!fault.stuck()) {
            recorder.tryTo("observer", AttemptRecorder.LOOK, () -> watches.forEach(Observer.Watch::underLoad));
        }
    }

    /** An operator may begin its rollout late, and a new pod may crash once it was Ready. The rollback would hide both. */
    @Override
    public boolean settled() {
        return steadiness.unsteadyAt()
                < time.nanos() - experiment.judging().quiet().toNanos();
    }

    @Override
    public void timedOut() throws InterruptedException {
        var look = steadiness.look();
        if (!look.steady()) {
            fault.stuck("the release did not stay healthy: " + look.seen());
        }
    }

    @Override
    public void beforeEnd() throws InterruptedException {
        recorder.tryTo("observer", AttemptRecorder.LOOK, () -> watches.forEach(Observer.Watch::beforeEnd));
    }

    @Override
    public void examined() {
        early.judgeRelease();
    }

    @Override
    public void remove() throws Exception {
        if (experiment.hold().kind() == Hold.Kind.ONE_SHOT) {
            return;
        }
        recorder.record(new ReleaseEvent.RollbackBegan(time.nanos()));
        try {
            time.within(fault.injectionLimit(), () -> {
                upgrade.rollBack(time);
                return null;
            });
        } catch (StuckFault refused) {
            fault.stuck(refused.getMessage());
        }
        recorder.record(new Entry.Healed(time.nanos()));
    }

    @Override
    public boolean abandoned(Duration sinceLastEvent) {
        return fault.stuck() || (early.failed() && sinceLastEvent.compareTo(TIME_FOR_CAUSE) >= 0);
    }

    /** An upgrade that keeps its promises can still fail the gate. By default, that takes a disruption of a tenth of the limit. */
    @Override
    public boolean needsCause(List<Finding> kept) {
        return kept.stream()
                .anyMatch(finding -> PromiseIds.covers("recoveryTime", finding.id())
                        && finding.measured()
                                .flatMap(took ->
                                        finding.limit().filter(limit -> took.compareTo(limit.dividedBy(10)) > 0))
                                .isPresent());
    }
}
