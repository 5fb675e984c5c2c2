package aeterna.chaos.run;

import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.STABLE;

import aeterna.chaos.check.ImplicitChecks;
import aeterna.chaos.fault.Fault;
import aeterna.chaos.fault.HeldFault;
import aeterna.chaos.fault.OneShotFault;
import aeterna.chaos.fault.SteppedFault;
import aeterna.chaos.format.Nearest;
import aeterna.chaos.model.BlastRadiusLimit;
import aeterna.chaos.model.ExperimentConditions;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Hold;
import aeterna.chaos.model.JudgeSettings;
import aeterna.chaos.model.Observer;
import aeterna.chaos.model.Promise;
import aeterna.chaos.model.SteadyCheck;
import aeterna.chaos.verdict.Judgement;
import aeterna.chaos.verdict.LoadLevel;
import aeterna.chaos.workload.RateCut;
import aeterna.chaos.workload.Workload;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.commons.lang3.compare.ComparableUtils;
import org.apiguardian.api.API;

/**
 * A chaos experiment: a hypothesis, a steady state, clients, a fault and promises. It is immutable. Each method returns a copy, and
 * calling a method again replaces the earlier value.
 */
@API(status = STABLE)
public final class Experiment {
    private static final Duration BEYOND_LIMIT = Duration.ofMinutes(1);

    private final String hypothesis;
    private List<SteadyCheck> steadyWhen = List.of();
    private List<SteadyCheck> beginWhen = List.of();
    private List<SteadyCheck> injectWhen = List.of();
    private List<Workload> workloads = List.of();
    private List<Workload> surge = List.of();
    private Fault fault;
    private Hold hold;
    private List<Promise> promises = List.of();
    private List<SteadyCheck> abortUnless = List.of();
    private List<Observer> observers = List.of();
    private Duration timeout = Duration.ofMinutes(5);
    private boolean timeoutSet;
    private Duration healAfter = Duration.ZERO;
    private Duration linger = Duration.ofSeconds(5);
    private Duration budget = Duration.ZERO;
    /** Equals the requests in a slow client's settled window, so slow clients do not delay the fault further. */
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
        injectWhen = other.injectWhen;
        workloads = other.workloads;
        surge = other.surge;
        fault = other.fault;
        hold = other.hold;
        promises = other.promises;
        abortUnless = other.abortUnless;
        observers = other.observers;
        timeout = other.timeout;
        timeoutSet = other.timeoutSet;
        healAfter = other.healAfter;
        linger = other.linger;
        budget = other.budget;
        warmUp = other.warmUp;
        blastRadiusLimit = other.blastRadiusLimit;
        judging = other.judging;
        waived = other.waived;
    }

    private Experiment with(Consumer<Experiment> change) {
        var next = new Experiment(this);
        change.accept(next);
        return next;
    }

    /** Starts an experiment. Reports use the hypothesis as its title. */
    public static Experiment that(String hypothesis) {
        return new Experiment(hypothesis);
    }

    /** The steady state: health checks that must pass before the fault. The runner waits for them again afterwards. Required. */
    public Experiment steadyWhen(SteadyCheck... checks) {
        return with(next -> next.steadyWhen = List.of(checks));
    }

    /** Preconditions that must pass before the fault but not afterwards, such as the placement of a pod. */
    public Experiment beginWhen(SteadyCheck... checks) {
        return with(next -> next.beginWhen = List.of(checks));
    }

    /** As {@link #beginWhen}, but the clients already measure their baseline while the runner waits for these checks. */
    public Experiment injectWhen(SteadyCheck... checks) {
        return with(next -> next.injectWhen = List.of(checks));
    }

    /** The clients that send requests during the entire attempt. Required. */
    public Experiment under(Workload... clients) {
        return with(next -> next.workloads = List.of(clients));
    }

    /** Adds clients to those that the experiment has. */
    public Experiment alsoUnder(Workload... more) {
        return under(Stream.concat(workloads.stream(), Stream.of(more)).toArray(Workload[]::new));
    }

    /** Additional clients that stop when the fault is removed. */
    public Experiment surge(Workload... clients) {
        return with(next -> next.surge = List.of(clients));
    }

    /** Scales the request rates of the clients, including those of a surge. */
    @API(status = API.Status.INTERNAL)
    public Experiment atRate(int percent) {
        return percent == ExperimentConditions.FULL_RATE
                ? this
                : under(scaled(workloads, percent)).surge(scaled(surge, percent));
    }

    /** This experiment at that load. */
    Experiment lowered(LoadLevel load) {
        return load.percent() == ExperimentConditions.FULL_RATE
                ? this
                : under(workload().lowered(cut(load.percent(), load)));
    }

    /** False if the user set all rates, or the promises need them. A surge is the experiment's subject. */
    boolean canLower(LoadLevel load) {
        return !hasSurge()
                && !safetyOnly()
                && !workload()
                        .lowered(cut(ExperimentConditions.LOWEST_FITTED_RATE, load))
                        .equals(workload());
    }

    private RateCut cut(int percent, LoadLevel load) {
        return new RateCut(
                percent,
                promises.stream()
                        .flatMap(promise -> promise.longestInterval().stream())
                        .min(Comparator.naturalOrder()),
                load.declaredRates());
    }

    private static Workload[] scaled(List<Workload> clients, int percent) {
        return clients.stream().map(one -> one.atRate(percent)).toArray(Workload[]::new);
    }

    /** Sets a fault that is complete once injected, such as a pod kill. An experiment requires one fault. */
    public Experiment inject(OneShotFault oneShot) {
        return inject(oneShot, Hold.oneShot());
    }

    /** Sets a fault with a duration, such as {@code FreezeNode.of(node).untilServed()}. An experiment requires one fault. */
    public Experiment inject(HeldFault.Held held) {
        return inject(held.fault(), held.hold());
    }

    private Experiment inject(Fault what, Hold duration) {
        return with(next -> {
            next.fault = what;
            next.hold = duration;
        });
    }

    /** The promises to assert, from {@link aeterna.chaos.check.Promises}. Required. */
    public Experiment promise(Promise... asserted) {
        return with(next -> next.promises = List.of(asserted));
    }

    /** Adds promises to those that the experiment has. */
    public Experiment alsoPromise(Promise... more) {
        return promise(Stream.concat(promises.stream(), Stream.of(more)).toArray(Promise[]::new));
    }

    /** Abort conditions. As soon as one of these checks fails, the runner removes the fault and ends the attempt as VOID. */
    public Experiment abortUnless(SteadyCheck... checks) {
        return with(next -> next.abortUnless = List.of(checks));
    }

    /** Observers to run in addition to the default ones. */
    public Experiment watchedBy(Observer... additional) {
        return with(next -> next.observers = List.of(additional));
    }

    /** The same experiment with one more observer. */
    @API(status = INTERNAL)
    public Experiment alsoWatchedBy(Observer observer) {
        var all = Stream.concat(observers().stream(), Stream.of(observer)).toList();
        return with(next -> next.observers = all);
    }

    /**
     * The timeout of each wait in the attempt, such as the wait for recovery. Must be positive. Not a promise. The default is 5 minutes,
     * or a minute more than the promised recovery time if that is longer. But clients that have not recovered are awaited only for three
     * times their promise, or until the expectation's ceiling.
     */
    public Experiment timeout(Duration limit) {
        return with(next -> {
            next.timeout = limit;
            next.timeoutSet = true;
        });
    }

    /**
     * Removes the fault after this time if the clients have not recovered. This shortens runs that are known to fail. By default, the
     * runner waits for the minimum fault duration plus the {@linkplain #timeout(Duration) timeout}.
     *
     * <p>After the removal, the runner waits for the same time again, or for the longest limit of a promise if that is longer. The
     * setting never shortens the minimum fault duration and never extends a wait. It has no effect with a {@linkplain #surge surge},
     * because that load ends with the fault.
     */
    public Experiment healAfter(Duration unserved) {
        return with(next -> next.healAfter = unserved);
    }

    /** Replaces the default error budget, observation windows and latency thresholds. */
    public Experiment judgedBy(JudgeSettings settings) {
        return with(next -> next.judging = settings);
    }

    /** Turns off implicit checks by id, such as {@code noDuplicateWrites} for an at-least-once store. */
    public Experiment waive(String... ids) {
        return with(next -> next.waived = List.of(ids));
    }

    /** The minimum time to keep observing after all health checks pass again. The default is 5 seconds. */
    public Experiment linger(Duration time) {
        return with(next -> next.linger = time);
    }

    /**
     * The time limit of the entire attempt. When it is exceeded, the runner removes the fault and ends the attempt as VOID. The default
     * is five times the timeout, plus the minimum fault duration, the linger time and the observation that the promises need.
     */
    public Experiment budget(Duration limit) {
        return with(next -> next.budget = limit);
    }

    /** The number of successful requests that each client needs before the fault. At least 1; the default is 4. */
    public Experiment warmUp(int requests) {
        return with(next -> next.warmUp = requests);
    }

    /** Limits the blast radius; the default is {@link BlastRadiusLimit#USUAL}. A larger fault is refused before the injection. */
    public Experiment bound(BlastRadiusLimit limit) {
        return with(next -> next.blastRadiusLimit = limit);
    }

    /** Returns this experiment, or throws an exception that names its missing or invalid part. */
    Experiment requireComplete() {
        require(!steadyWhen.isEmpty(), "has no steady state: add .steadyWhen(…)");
        require(!workloads.isEmpty(), "has no clients: add .under(…)");
        require(fault != null, "has no fault: add .inject(…)");
        require(!promises.isEmpty(), "has no promises: add .promise(…)");
        require(timeout.compareTo(Duration.ZERO) > 0, "has an invalid timeout: .timeout(…) must be positive");
        require(!healAfter.isNegative(), "has an invalid fault duration: .healAfter(…) must not be negative");
        require(!linger.isNegative(), "has an invalid observation time: .linger(…) must not be negative");
        require(!budget.isNegative(), "has an invalid time limit: .budget(…) must not be negative");
        require(warmUp >= 1, "has an invalid warm-up: .warmUp(…) must be at least 1");
        for (var id : waived) {
            require(
                    ImplicitChecks.IDS.contains(id),
                    "waives '" + id + "', which is not an implicit check. " + Nearest.remedy(id, ImplicitChecks.IDS));
        }
        return this;
    }

    private void require(boolean condition, String problem) {
        if (!condition) {
            throw new IllegalArgumentException("the experiment '" + hypothesis + "' " + problem);
        }
    }

    List<SteadyCheck> steadyWhen() {
        return steadyWhen;
    }

    List<SteadyCheck> beginChecks() {
        return beginWhen;
    }

    List<SteadyCheck> injectChecks() {
        return injectWhen;
    }

    Workload workload() {
        return Workload.together(workloads.toArray(Workload[]::new));
    }

    boolean hasSurge() {
        return !surge.isEmpty();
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

    /** The promises that the experiment asserts. */
    public List<Promise> promises() {
        return safetyOnly() ? promises.stream().filter(Promise::safety).toList() : promises;
    }

    /** Whether its fault is a schedule that is judged only by safety promises. */
    @API(status = API.Status.INTERNAL)
    public boolean safetyOnly() {
        return fault instanceof SteppedFault schedule && schedule.safetyOnly();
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

    /** A default that ended a wait before a promised limit would turn a kept promise into a miss. */
    Duration timeout() {
        return timeoutSet
                ? timeout
                : outageLimits().map(limit -> limit.plus(BEYOND_LIMIT)).reduce(timeout, ComparableUtils::max);
    }

    Stream<Duration> outageLimits() {
        return promises.stream().filter(Promise::limitsOutages).flatMap(promise -> promise.limit().stream());
    }

    /** Whether the user chose how long to wait for a recovery. */
    boolean hasExplicitWait() {
        return timeoutSet || !healAfter.isZero();
    }

    /** The duration of the fault if the clients never recover: see {@link #healAfter}. */
    Duration longestHold() {
        var untilTimeout = hold.minimum().plus(timeout());
        return healAfter.isZero() || !surge.isEmpty()
                ? untilTimeout
                : Collections.min(List.of(untilTimeout, Collections.max(List.of(hold.minimum(), healAfter))));
    }

    /**
     * How long the stack and its clients get to recover after the fault is removed: see {@link #healAfter}.
     *
     * @param served whether the clients recovered before the removal; then only the stack has to recover
     */
    Duration timeoutAfterHealing(boolean served) {
        var needed = Stream.concat(
                        Stream.of(longestHold()), promises.stream().flatMap(promise -> promise.limit().stream()))
                .toList();
        return served ? timeout() : Collections.min(List.of(timeout(), Collections.max(needed)));
    }

    Duration linger() {
        return linger;
    }

    /** Whether the budget is a limit that the scenario states. */
    boolean hasExplicitBudget() {
        return !budget.isZero();
    }

    Duration budget() {
        return budget.isZero() ? timeout().multipliedBy(5).plus(hold.minimum()).plus(linger) : budget;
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

    Judgement judge(History history) {
        return Judgement.of(promises(), waived(), safetyOnly(), history);
    }

    /** The CPUs that the host needs for the fault itself. */
    @API(status = INTERNAL)
    public double faultCpus() {
        return fault().hostCpus();
    }
}
