package aeterna.chaos.fakes;

import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Expectation;
import aeterna.chaos.model.ExperimentConditions;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Hold;
import aeterna.chaos.model.HostSpeed;
import aeterna.chaos.model.Outage;
import aeterna.chaos.model.Reason;
import aeterna.chaos.model.ReleaseEvent;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.model.ServiceLevels;
import aeterna.chaos.model.Setting;
import aeterna.chaos.model.TestedRelease;
import aeterna.chaos.model.Trial;
import aeterna.chaos.model.Verdict;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The trials of one experiment, made of findings alone: what the gate reads. */
public final class JudgedTrials {
    private final String run;
    private final String scenario;
    private final List<History> histories = new ArrayList<>();
    private String flavour = "offline";
    private String timers = "tuned";
    private int limit = 30;
    private int faultRevision = 1;
    private TestedRelease release = TestedRelease.UNKNOWN;
    private List<String> assumed = List.of();
    private int rate = ExperimentConditions.FULL_RATE;
    private int fitted = ExperimentConditions.FULL_RATE;
    private Optional<Trial> next = Optional.empty();
    private Expectation expected = Expectation.held();
    private String profile = "recommended";
    private List<String> substitutes = List.of();
    private Map<String, String> images = Map.of();
    private Optional<HostSpeed> host = Optional.empty();
    private String stackFile = "";

    public JudgedTrials(String run, String scenario) {
        this.run = run;
        this.scenario = scenario;
    }

    /** The next trials have that flavour of PostgreSQL and those node timers. */
    public JudgedTrials under(String postgres, String nodeTimers) {
        flavour = postgres;
        timers = nodeTimers;
        return this;
    }

    /** The next trials have that expectation. */
    public JudgedTrials expecting(Expectation expectation) {
        expected = expectation;
        return this;
    }

    /** The next trials run that build of an image. */
    public JudgedTrials image(String reference, String id) {
        images = Map.of(reference, id);
        return this;
    }

    /** The next trials have that revision of the faults. */
    public JudgedTrials faultRevision(int revision) {
        faultRevision = revision;
        return this;
    }

    /** The next trials run on that host. */
    public JudgedTrials on(int cpus, double free, long benchmarkMs) {
        host = Optional.of(new HostSpeed(cpus, Optional.of(free), benchmarkMs));
        return this;
    }

    /** The next trials test the custom stack of that name. */
    public JudgedTrials customStack(String name) {
        stackFile = name + ".yaml";
        return profile(name);
    }

    /** The next trials test a release with those capabilities, or a substitute if the version is empty. */
    public JudgedTrials release(String version, String... capabilities) {
        release = new TestedRelease("Aeterna", version, version, List.of(capabilities), List.of());
        return this;
    }

    /** The testbed supplies these for the next trials. */
    public JudgedTrials assuming(String... names) {
        assumed = List.of(names);
        return this;
    }

    /** The next trials run at that percentage of their request rates. */
    public JudgedTrials rate(int percent) {
        rate = percent;
        return this;
    }

    /** The harness has lowered the request rates of the next trials to that percentage. */
    public JudgedTrials fitted(int percent) {
        fitted = percent;
        return this;
    }

    /** The next history is that attempt. */
    public JudgedTrials as(Trial attempt) {
        next = Optional.of(attempt);
        return this;
    }

    /** A recovery that was late, and that CPU starvation excuses. */
    public JudgedTrials starved() {
        return trial(recovery(2_000L * limit).voidedBy(Reason.CPU_STARVED, "starved"));
    }

    /** An attempt that ended before its fault, because the host was short of CPUs. */
    public JudgedTrials shortOfCpu(RunEvent.ShortageResponse response) {
        trial();
        var last = histories.size() - 1;
        histories.set(
                last,
                new History(List.of(
                        histories.get(last).began(),
                        new RunEvent.CpuShortage(1, 2, 0, 3, response),
                        new Entry.Judged(9, Verdict.VOID, "too high", Reason.OVERLOADED))));
        return this;
    }

    /** The next trials have that profile. */
    public JudgedTrials profile(String name) {
        profile = name;
        return this;
    }

    /** The next trials run with those substitutes. */
    public JudgedTrials substitutes(String... names) {
        substitutes = List.of(names);
        return this;
    }

    /** The next trials promise recovery within that many seconds. */
    public JudgedTrials limit(int seconds) {
        limit = seconds;
        return this;
    }

    /** One trial for each recovery time, none of which loses data. */
    public JudgedTrials recovered(long... millis) {
        for (var time : millis) {
            trial(recovery(time), dataLoss(Verdict.HELD));
        }
        return this;
    }

    public Finding recovery(long millis) {
        return recovery(
                millis > limit * 1_000L ? Verdict.BROKEN : Verdict.HELD, Optional.of(Duration.ofMillis(millis)));
    }

    public Finding recovery(Verdict verdict, Optional<Duration> time) {
        var from = Duration.ofSeconds(10).toNanos();
        var outages = time.stream()
                .map(took -> new Outage("w", from, from + took.toNanos(), took, Duration.ZERO, false, false))
                .toList();
        return new Finding(
                "served again within " + limit + " s",
                verdict,
                Optional.of(Duration.ofSeconds(limit)),
                time,
                Duration.ZERO,
                "w was served again",
                outages,
                "recoveryTime",
                Reason.NONE);
    }

    public static Finding dataLoss(Verdict verdict) {
        return new Finding(
                "no acknowledged write lost",
                verdict,
                Optional.empty(),
                Optional.empty(),
                Duration.ZERO,
                "the ledger says so",
                List.of(),
                "noDataLoss",
                Reason.NONE);
    }

    /** One trial with those findings, and the worst of their verdicts. */
    public JudgedTrials trial(Finding... findings) {
        var conditions = new ExperimentConditions(timers, Duration.ZERO, Duration.ZERO, substitutes, stackFile, "")
                .withImages(images)
                .withFaultRevision(faultRevision)
                .withRelease(release)
                .withRate(rate)
                .withFittedRate(fitted)
                .withAdaptations(assumed, assumed);
        var setting = new Setting(
                run,
                scenario,
                next.orElse(new Trial(histories.size() + 1, Trial.OPEN_ENDED, 1)),
                7,
                "fake",
                "two-nodes",
                profile,
                new TreeMap<>(Map.of("postgres", flavour)),
                expected,
                List.of(),
                "",
                host.map(conditions::withHost).orElse(conditions),
                List.of(),
                "");
        var entries = new ArrayList<Entry>();
        entries.add(new Entry.Began(
                0,
                Instant.EPOCH,
                setting,
                "it survives",
                "break it",
                Hold.oneShot(),
                Stream.of(findings).map(Finding::promise).toList()));
        entries.add(Histories.injecting(Duration.ofSeconds(10).toNanos() + 1));
        var verdict = Verdict.HELD;
        for (var finding : findings) {
            entries.add(finding);
            verdict = verdict == Verdict.BROKEN || finding.verdict() == Verdict.HELD ? verdict : finding.verdict();
        }
        entries.add(new Entry.Judged(9, verdict, "as it was"));
        histories.add(new History(entries));
        return this;
    }

    /** Adds entries to the last trial. */
    public JudgedTrials with(Entry... more) {
        var entries = new ArrayList<>(histories.removeLast().entries());
        entries.addAll(1, List.of(more));
        histories.add(new History(entries));
        return this;
    }

    /** A trial in which the clients were disrupted for that long, and were down for a part of it. */
    public JudgedTrials disrupted(long millis, long downMillis) {
        return disrupted(millis, downMillis, 0);
    }

    /** The same on a host whose CPUs the stack waited for during a part of the downtime. */
    public JudgedTrials disrupted(long millis, long downMillis, long waitedMillis) {
        var latency = new ServiceLevels.Latency(100, Duration.ofMillis(2), Duration.ofMillis(9));
        var levels = new ServiceLevels(
                0,
                1,
                2,
                Duration.ofMillis(millis),
                true,
                Duration.ofMillis(downMillis),
                1_000,
                (int) (downMillis / 100),
                latency,
                latency,
                latency);
        return recovered(millis)
                .with(
                        new RunEvent.ServiceMeasured(9, levels),
                        new ReleaseEvent.DisruptionMeasured(
                                9,
                                new ReleaseEvent.StepDisruption(
                                        levels.recoveryTime(),
                                        levels.totalDowntime(),
                                        levels.failed(),
                                        levels.totalDowntime().minusMillis(waitedMillis))));
    }

    /** The same as an upgrade that replaced the pods of a controller of that kind; of none if it is empty. */
    public JudgedTrials upgraded(long millis, long downMillis, String kind) {
        return upgraded(millis, downMillis, 0, kind);
    }

    /** The same with such waiting. */
    public JudgedTrials upgraded(long millis, long downMillis, long waitedMillis, String kind) {
        var history = disrupted(millis, downMillis, waitedMillis).histories.get(histories.size() - 1);
        var levels = history.first(RunEvent.ServiceMeasured.class).orElseThrow().levels();
        return with(new ReleaseEvent.UpgradeMeasured(
                9,
                history.first(ReleaseEvent.DisruptionMeasured.class)
                        .orElseThrow()
                        .disruption(),
                Optional.empty(),
                levels.after(),
                kind.isEmpty() ? List.of() : List.of(new ReleaseEvent.ReplacedWorkload("shop", kind, "web"))));
    }

    public List<History> histories() {
        return List.copyOf(histories);
    }
}
