package aeterna.chaos.run;

import aeterna.chaos.check.ImplicitChecks;
import aeterna.chaos.fault.Fault;
import aeterna.chaos.fault.HeldFault;
import aeterna.chaos.fault.OneShotFault;
import aeterna.chaos.model.BlastRadiusLimit;
import aeterna.chaos.model.Bound;
import aeterna.chaos.model.Hold;
import aeterna.chaos.model.JudgeSettings;
import aeterna.chaos.model.Nearest;
import aeterna.chaos.model.Observer;
import aeterna.chaos.model.Promise;
import aeterna.chaos.model.SteadyCheck;
import aeterna.chaos.workload.Workload;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/** A hypothesis and everything it takes to test it: a value. Every method returns a new one; what is said last counts. */
public final class Experiment {
    private final String hypothesis;
    private List<SteadyCheck> steadyWhen = List.of();
    private List<SteadyCheck> beginWhen = List.of();
    private List<Workload> workloads = List.of();
    private List<Workload> surge = List.of();
    private Fault fault;
    private Hold hold;
    private List<Promise> promises = List.of();
    private List<SteadyCheck> abortUnless = List.of();
    private List<Observer> observers = List.of();
    private Duration timeout = Duration.ofMinutes(5);
    private Duration healAfter = Duration.ZERO;
    private Duration linger = Duration.ofSeconds(5);
    private Duration budget = Duration.ZERO;
    /** As many as a settled window has of the slowest clients, so that they do not keep the others waiting. */
    private int warmUp = 4;

    private BlastRadiusLimit blastRadiusLimit = BlastRadiusLimit.USUAL;
    private JudgeSettings judging = JudgeSettings.DEFAULT;
    private List<String> waived = List.of();

    private Experiment(String hypothesis) {
        this.hypothesis = hypothesis;
    }

    private Experiment(Experiment other) {
        hypothesis = other.hypothesis;
        steadyWhen = other.steadyWhen;
        beginWhen = other.beginWhen;
        workloads = other.workloads;
        surge = other.surge;
        fault = other.fault;
        hold = other.hold;
        promises = other.promises;
        abortUnless = other.abortUnless;
        observers = other.observers;
        timeout = other.timeout;
        healAfter = other.healAfter;
        linger = other.linger;
        budget = other.budget;
        warmUp = other.warmUp;
        blastRadiusLimit = other.blastRadiusLimit;
        judging = other.judging;
        waived = other.waived;
    }

    /** An experiment that tests whether that is so. */
    public static Experiment that(String hypothesis) {
        return new Experiment(hypothesis);
    }

    /** What is so while the stack is whole: demanded before, waited for after. */
    public Experiment steadyWhen(SteadyCheck... checks) {
        var next = new Experiment(this);
        next.steadyWhen = List.of(checks);
        return next;
    }

    /** What else must be so when it begins, and is not waited for afterwards: what chance would decide otherwise. */
    public Experiment beginWhen(SteadyCheck... checks) {
        var next = new Experiment(this);
        next.beginWhen = List.of(checks);
        return next;
    }

    /** The clients that keep working throughout. */
    public Experiment under(Workload... clients) {
        var next = new Experiment(this);
        next.workloads = List.of(clients);
        return next;
    }

    /** Clients on top of those, who leave when the fault is healed: a load that comes and goes. */
    public Experiment surge(Workload... clients) {
        var next = new Experiment(this);
        next.surge = List.of(clients);
        return next;
    }

    /** What is broken: something that is over once done. */
    public Experiment inject(OneShotFault oneShot) {
        return inject(oneShot, Hold.oneShot());
    }

    /** What is broken, and for how long. */
    public Experiment inject(HeldFault.Held held) {
        return inject(held.fault(), held.hold());
    }

    private Experiment inject(Fault what, Hold howLong) {
        var next = new Experiment(this);
        next.fault = what;
        next.hold = howLong;
        return next;
    }

    /** What is asserted. */
    public Experiment promise(Promise... asserted) {
        var next = new Experiment(this);
        next.promises = List.of(asserted);
        return next;
    }

    /** What must stay so: the moment one of these is not, the run heals, ends and is VOID. */
    public Experiment abortUnless(SteadyCheck... checks) {
        var next = new Experiment(this);
        next.abortUnless = List.of(checks);
        return next;
    }

    /** Observers besides those of every run. */
    public Experiment watchedBy(Observer... watching) {
        var next = new Experiment(this);
        next.observers = List.of(watching);
        return next;
    }

    /** The timeout of each wait in the run, such as the wait for recovery. Must be positive; default 5 minutes. Not a promise. */
    public Experiment timeout(Duration longest) {
        var next = new Experiment(this);
        next.timeout = longest;
        return next;
    }

    /** @deprecated use {@link #timeout(Duration)} */
    @Deprecated
    public Experiment patience(Duration longest) {
        return timeout(longest);
    }

    /**
     * When to heal a fault that stays although clients are still not served. Where they never are, the run goes on like this:
     *
     * <pre>
     * without    act |-- shortest hold --|---- timeout ----| healed |---- timeout ----| given up
     * healAfter  act |------- healAfter -------| healed |---- as long again ----| given up
     * </pre>
     *
     * It never shortens the shortest hold and never lengthens a wait. A stack is not given up before the longest limit of a promise is
     * over: that promise could not be judged, nor the writes read back. It says nothing where a surge would leave with the fault: how
     * the stack bears a load shows only while the load is there.
     */
    public Experiment healAfter(Duration unserved) {
        var next = new Experiment(this);
        next.healAfter = unserved;
        return next;
    }

    /** The numbers by which it is observed and judged, if not the defaults. */
    public Experiment judgedBy(JudgeSettings settings) {
        var next = new Experiment(this);
        next.judging = settings;
        return next;
    }

    /** Turns off checks that apply without being promised, by their ids: {@code noDuplicateWrites} for an at-least-once store. */
    public Experiment waive(String... ids) {
        var next = new Experiment(this);
        next.waived = List.of(ids);
        return next;
    }

    /** The least time to keep observing once all health checks pass again; five seconds unless said otherwise. */
    public Experiment linger(Duration time) {
        var next = new Experiment(this);
        next.linger = time;
        return next;
    }

    /**
     * What all of it may take before it counts as hanging, is healed and VOID; more than zero. Unless said otherwise the hold, the
     * linger and five times the timeout: a run in which nothing ever comes back uses it up twice, and proves something.
     */
    public Experiment budget(Duration most) {
        var next = new Experiment(this);
        next.budget = most;
        return next;
    }

    /** How many OK requests every client must have had before the fault; at least 1, four unless said otherwise. */
    public Experiment warmUp(int requests) {
        var next = new Experiment(this);
        next.warmUp = requests;
        return next;
    }

    /** How much its fault may hit at most, the usual bound unless said otherwise; more is refused before anything is touched. */
    public Experiment bound(BlastRadiusLimit most) {
        var next = new Experiment(this);
        next.blastRadiusLimit = most;
        return next;
    }

    /** @deprecated the type is called {@link BlastRadiusLimit} */
    @Deprecated
    public Experiment bound(Bound most) {
        return bound(most.limit());
    }

    /** This experiment, or an exception that says which part of it is missing. */
    Experiment complete() {
        demand(!steadyWhen.isEmpty(), "says nothing of steadiness: add .steadyWhen(…)");
        demand(!workloads.isEmpty(), "has no clients: add .under(…)");
        demand(fault != null, "breaks nothing: add .inject(…)");
        demand(!promises.isEmpty(), "asserts nothing: add .promise(…)");
        demand(timeout.compareTo(Duration.ZERO) > 0, "has no timeout: say .timeout(…) above zero");
        demand(!healAfter.isNegative(), "heals before it breaks: say .healAfter(…) above zero");
        demand(!linger.isNegative(), "lingers for a negative time: say .linger(…) of zero or more");
        demand(!budget.isNegative(), "has a budget below zero: say .budget(…) above zero");
        demand(warmUp >= 1, "warms up with nothing: say .warmUp(…) of 1 or more");
        for (var id : waived) {
            demand(
                    ImplicitChecks.IDS.contains(id),
                    "waives '" + id + "', which is no check. " + Nearest.remedy(id, ImplicitChecks.IDS));
        }
        return this;
    }

    private void demand(boolean condition, String otherwise) {
        if (!condition) {
            throw new IllegalArgumentException("the experiment '" + hypothesis + "' " + otherwise);
        }
    }

    List<SteadyCheck> steadyWhen() {
        return steadyWhen;
    }

    List<SteadyCheck> demandedOnce() {
        return beginWhen;
    }

    Workload workload() {
        return Workload.together(workloads.toArray(Workload[]::new));
    }

    Workload surging() {
        return Workload.together(surge.toArray(Workload[]::new));
    }

    Fault fault() {
        return fault;
    }

    Hold hold() {
        return hold;
    }

    /** What is asserted. */
    public List<Promise> promises() {
        return promises;
    }

    JudgeSettings judging() {
        return judging;
    }

    List<String> waived() {
        return waived;
    }

    List<SteadyCheck> abortUnless() {
        return abortUnless;
    }

    List<Observer> observers() {
        return observers;
    }

    Duration timeout() {
        return timeout;
    }

    /** How long the fault stays when its clients are never served: from "act" to "healed" in the drawing of {@link #healAfter}. */
    Duration longestHold() {
        var patient = hold.minimum().plus(timeout);
        return healAfter.isZero() || !surge.isEmpty()
                ? patient
                : Collections.min(List.of(patient, Collections.max(List.of(hold.minimum(), healAfter))));
    }

    /**
     * How long stack and clients get together to come back: from "healed" to "given up" in the drawing of {@link #healAfter}.
     *
     * @param served whether clients were served before it was healed; then only the stack has to come back
     */
    Duration timeoutAfterHealing(boolean served) {
        var needed = Stream.concat(
                        Stream.of(longestHold()), promises.stream().flatMap(promise -> promise.limit().stream()))
                .toList();
        return served ? timeout : Collections.min(List.of(timeout, Collections.max(needed)));
    }

    Duration linger() {
        return linger;
    }

    /** Whether the budget is a limit that the scenario states. */
    boolean budgeted() {
        return !budget.isZero();
    }

    Duration budget() {
        return budget.isZero() ? timeout.multipliedBy(5).plus(hold.minimum()).plus(linger) : budget;
    }

    BlastRadiusLimit bound() {
        return blastRadiusLimit;
    }

    int warmUp() {
        return warmUp;
    }

    @Override
    public String toString() {
        return hypothesis;
    }
}
