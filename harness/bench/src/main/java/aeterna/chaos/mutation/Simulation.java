package aeterna.chaos.mutation;

import static aeterna.chaos.check.Promises.noAcknowledgedWriteLost;
import static aeterna.chaos.check.Promises.redundantAgainWithin;
import static aeterna.chaos.check.Promises.servedAgainWithin;
import static java.time.Duration.ofSeconds;

import aeterna.chaos.check.Promises;
import aeterna.chaos.client.prometheus.PromqlApi;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.UserProgram;
import aeterna.chaos.fault.HeldFault;
import aeterna.chaos.fault.OneShotFault;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Hold;
import aeterna.chaos.model.KeyOp;
import aeterna.chaos.model.Promise;
import aeterna.chaos.model.Recorder;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.model.SteadyCheck;
import aeterna.chaos.run.Experiment;
import aeterna.chaos.time.SimulatedTime;
import aeterna.chaos.workload.AckedWrites;
import aeterna.chaos.workload.Overwrites;
import aeterna.chaos.workload.RegisterClient;
import aeterna.chaos.workload.Workload;
import aeterna.chaos.workload.checks.BackgroundLoad;
import aeterna.chaos.workload.checks.CheckSchedule;
import aeterna.chaos.workload.checks.CommandCheck;
import aeterna.chaos.workload.checks.CustomCheck;
import aeterna.chaos.workload.checks.QueryCheck;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntSupplier;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * One attempt at an experiment on a simulated stack. Unless told otherwise the stack is sound, a pod is killed, and the promises are
 * recovery within 30 s, redundancy within 60 s and no data loss.
 */
public final class Simulation {
    private final SimulatedTime time;
    private final int attempt;
    private final ClientNaming naming;
    private final SimulatedFault fault;
    private final Map<String, SimulatedStore> stores = new LinkedHashMap<>();
    private When unhealthy = moment -> false;
    private Recorder recorder = entry -> {};
    private Hold hold = Hold.oneShot();
    private Experiment experiment = Experiment.that("the simulated stack keeps its promises")
            .promise(servedAgainWithin(ofSeconds(30)), redundantAgainWithin(ofSeconds(60)), noAcknowledgedWriteLost())
            .timeout(ofSeconds(120));
    private final List<LongFunction<Entry>> atStart = new ArrayList<>();
    private final List<Workload> others = new ArrayList<>();

    Simulation(SimulatedTime time, int attempt, ClientNaming naming) {
        this.time = time;
        this.attempt = attempt;
        this.naming = naming;
        fault = new SimulatedFault(time);
        store();
        pod(-1, "db-1", "first", 0, true);
    }

    /** Which attempt of its series it is, from 1. */
    public int attempt() {
        return attempt;
    }

    public SimulatedFault fault() {
        return fault;
    }

    public SimulatedStore store() {
        return store("db");
    }

    /** The store of that name, with clients of its own. */
    public SimulatedStore store(String name) {
        return stores.computeIfAbsent(name, unknown -> new SimulatedStore(name, naming, fault, time));
    }

    public Simulation hold(Hold other) {
        hold = other;
        return this;
    }

    /** The fault is held for that many seconds. */
    public Simulation holdFor(int seconds) {
        return hold(Hold.holdFor(ofSeconds(seconds)));
    }

    public Simulation promise(Promise... promises) {
        return with(usual -> usual.promise(promises));
    }

    public Simulation with(UnaryOperator<Experiment> change) {
        experiment = change.apply(experiment);
        return this;
    }

    /** The health check fails then. */
    public Simulation unhealthy(When when) {
        unhealthy = when;
        return this;
    }

    /** An observer records an entry that many seconds after the fault; when the clients start, if negative. */
    public Simulation sees(double second, LongFunction<Entry> entry) {
        if (second < 0) {
            atStart.add(entry);
            return this;
        }
        return at(second, () -> recorder.record(entry.apply(time.nanos())));
    }

    private Simulation at(double second, Runnable act) {
        fault.atInjection(() -> time.at(time.nanos() + 1 + (long) (second * 1e9), act));
        return this;
    }

    /** A pod of the StatefulSet {@code db} is seen. */
    public Simulation pod(double second, String name, String uid, int restarts, boolean ready) {
        return sees(
                second,
                at -> new Entry.PodSeen(
                        at,
                        "shop/" + name,
                        uid,
                        restarts,
                        "StatefulSet/db",
                        "node-" + name.substring(name.length() - 1),
                        ready,
                        false));
    }

    public Simulation role(double second, String pod, String role) {
        return sees(second, at -> new Entry.RoleChanged(at, "db", pod, role, "", Duration.ofMillis(1500)));
    }

    /** The harness itself stands still. */
    public Simulation proberStalls(double second, Duration length) {
        return at(second, () -> time.stall(length));
    }

    /** No CPU is idle, and the daemons of the node that was hit wait for that share of the time. */
    public Simulation busy(int from, int until, double waiting) {
        return waits(from, until, waiting, Optional.empty());
    }

    /** As {@link #busy}, and the host is known to be the cause. */
    public Simulation starvedByHost(int from, int until, double waiting) {
        return waits(from, until, waiting, Optional.of(new RunEvent.HostLoad(2, 2 + waiting)));
    }

    /** The host has no spare CPU before the fault. Afterwards, a Ready pod waits for it for that share of the time. */
    public Simulation overloaded(double waiting) {
        sees(-1, at -> new RunEvent.CpuShortage(at, 2, 0, 4, RunEvent.ShortageResponse.PROCEED));
        return podWaits(waiting);
    }

    Simulation podWaits(double waiting) {
        var second = ofSeconds(1).toNanos();
        var waited = Map.of("first", Duration.ofNanos((long) (waiting * second)));
        for (var end = 1; end <= 400; end++) {
            sees(
                    end,
                    at -> new RunEvent.CpuWaited(
                            at - second, at, waited, Map.of(), Optional.of(new RunEvent.HostLoad(2, 3))));
        }
        return this;
    }

    private Simulation waits(int from, int until, double waiting, Optional<RunEvent.HostLoad> host) {
        var second = ofSeconds(1).toNanos();
        var waited = Map.of(SimulatedFault.NODE, Duration.ofNanos((long) (waiting * second)));
        for (var end = from + 1; end <= until; end++) {
            sees(end, at -> new Entry.Saturated(at - second, at));
            sees(end, at -> new RunEvent.CpuWaited(at - second, at, Map.of(), waited, host));
        }
        return this;
    }

    Simulation alsoUnder(Workload workload) {
        others.add(workload);
        return this;
    }

    /** Adds a client that checks the values of keys. */
    SimulatedKeys keys(KeyOp.KeyWorkload workload) {
        var keys = new SimulatedKeys(fault, workload);
        others.add(keys);
        return keys;
    }

    /** Adds the writers and the consumer of a queue, or of a log. */
    SimulatedQueue queue(boolean log) {
        var queue = new SimulatedQueue(fault, log, naming);
        others.add(AckedWrites.to(queue));
        return queue;
    }

    /** Adds a client that overwrites and deletes, with its promise. */
    SimulatedRegisters overwrites() {
        var store = new SimulatedRegisters(fault, time);
        others.add(new Overwrites(RegisterClient.of(store, ofSeconds(2)), Duration.ofMillis(200)));
        promise(Promises.noRevertedWrites(store.toString()));
        return store;
    }

    /** A background load that exits with code 0 that many seconds after it starts. */
    public Simulation load(int seconds) {
        others.add(new BackgroundLoad("load", exiting(ofSeconds(seconds), () -> 0)));
        return this;
    }

    /** Promises only a command check, which exits with that code then, and with 0 otherwise. */
    public Simulation command(String name, Optional<Duration> every, int code, When when) {
        var program = exiting(Duration.ofMillis(100), () -> when.test(fault.now()) ? code : 0);
        return check(name, every, new CommandCheck(program, time));
    }

    /** Promises only that a query is at most 1. It returns those values then, and 0 otherwise. */
    public Simulation query(String name, Optional<Duration> every, List<Double> values, When when) {
        Supplier<List<PromqlApi.SeriesValue>> query = () -> (when.test(fault.now()) ? values : List.of(0.0))
                .stream()
                        .map(value -> new PromqlApi.SeriesValue(new TreeMap<>(), value))
                        .toList();
        return check(name, every, new QueryCheck(query, Double.NEGATIVE_INFINITY, 1));
    }

    private Simulation check(String name, Optional<Duration> every, CustomCheck check) {
        others.add(new CheckSchedule(name, check, ofSeconds(30), every));
        return promise(every.map(pause -> Promises.checkPassesThroughout(name, pause))
                .orElseGet(() -> Promises.checkPassesAtEnd(name)));
    }

    private UserProgram exiting(Duration after, IntSupplier code) {
        return listener -> {
            time.at(time.nanos() + after.toNanos(), () -> listener.exited(code.getAsInt()));
            return new UserProgram.RunningProgram() {
                @Override
                public void send(String line) {
                    throw new UnsupportedOperationException("only a client gets input");
                }

                @Override
                public void close() {
                    // It holds nothing.
                }
            };
        };
    }

    Testbed testbed() {
        return new SimulatedTestbed(fault);
    }

    Experiment experiment() {
        var whole = experiment
                .steadyWhen(SteadyCheck.named(
                        "all pods Ready", () -> new SteadyCheck.Look(!unhealthy.test(fault.now()), "as simulated")))
                .under(Stream.concat(stores.values().stream().map(SimulatedStore::workload), others.stream())
                        .toArray(Workload[]::new))
                .watchedBy(to -> {
                    recorder = to;
                    atStart.forEach(entry -> to.record(entry.apply(time.nanos())));
                    return () -> recorder = entry -> {};
                });
        return hold.kind() == Hold.Kind.ONE_SHOT
                ? whole.inject((OneShotFault) fault)
                : whole.inject(new HeldFault.Held(fault.held(), hold));
    }
}
