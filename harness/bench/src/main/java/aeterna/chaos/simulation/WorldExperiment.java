package aeterna.chaos.simulation;

import aeterna.chaos.check.Promises;
import aeterna.chaos.model.Expectation;
import aeterna.chaos.model.History;
import aeterna.chaos.model.JudgeSettings;
import aeterna.chaos.model.Observer;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Promise;
import aeterna.chaos.model.Recorder;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.model.SteadyCheck;
import aeterna.chaos.model.Trial;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.mutation.SimulatedRuns;
import aeterna.chaos.run.Experiment;
import aeterna.chaos.simulation.truth.Trait;
import aeterna.chaos.simulation.truth.Trait.AllowedLag;
import aeterna.chaos.simulation.truth.Trait.Broker;
import aeterna.chaos.simulation.truth.Trait.CacheWithLossWindow;
import aeterna.chaos.simulation.truth.Trait.EarlierWrites;
import aeterna.chaos.simulation.truth.Trait.ErrorRateLimit;
import aeterna.chaos.simulation.truth.Trait.ExplicitTimeout;
import aeterna.chaos.simulation.truth.Trait.HostContention;
import aeterna.chaos.simulation.truth.Trait.Invariant;
import aeterna.chaos.simulation.truth.Trait.KeyStore;
import aeterna.chaos.simulation.truth.Trait.LossLimit;
import aeterna.chaos.simulation.truth.Trait.OnlyThroughService;
import aeterna.chaos.simulation.truth.Trait.QueueStall;
import aeterna.chaos.simulation.truth.Trait.RecoveryLimit;
import aeterna.chaos.simulation.truth.Trait.RedundancyLimit;
import aeterna.chaos.simulation.truth.Trait.Unhealthy;
import aeterna.chaos.simulation.truth.World;
import aeterna.chaos.simulation.truth.World.ClientType;
import aeterna.chaos.simulation.truth.World.FaultPlan;
import aeterna.chaos.simulation.truth.World.PlanStep;
import aeterna.chaos.simulation.truth.World.PlanType;
import aeterna.chaos.simulation.truth.World.WorldClient;
import aeterna.chaos.time.SimulatedTime;
import aeterna.chaos.workload.AckedWrites;
import aeterna.chaos.workload.ClientWork;
import aeterna.chaos.workload.RunLedger;
import aeterna.chaos.workload.Workload;
import aeterna.chaos.workload.checks.CheckSchedule;
import aeterna.chaos.workload.checks.CustomCheck;
import aeterna.chaos.workload.container.ContainerClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Builds and runs one attempt at the experiment that a world describes. */
final class WorldExperiment {
    private static final String CACHE = "cache";
    private static final String CHECK = "balanced";

    private final SimulatedTime time = new SimulatedTime();
    private final List<Workload> workloads = new ArrayList<>();
    private final List<Promise> promises = new ArrayList<>();
    private final World world;
    private final WorldFault fault;
    private final WorldPods pods;
    private final WorldService service;

    WorldExperiment(World world) {
        this.world = world;
        fault = new WorldFault(world, time);
        pods = new WorldPods(world.replicas(), fault);
        service = new WorldService(world, fault, pods, time);
        workloads.add(client(WorldPods.STORE, world, service));
        world.traits().forEach(this::declare);
    }

    static Duration seconds(double seconds) {
        return Duration.ofNanos(Math.round(seconds * 1e9));
    }

    History run(Trial trial) {
        var ledger = new RunLedger();
        var runs = new SimulatedRuns(Path.of(""), () -> ledger);
        try {
            world.first(EarlierWrites.class).ifPresent(earlier -> {
                runs.run(pods.testbed(), earlierExperiment(), time, Trial.ONLY, Expectation.held());
                service.data().loseAtFault(earlier.lost());
            });
            return runs.run(pods.testbed(), experiment(), time, trial, Expectation.held());
        } finally {
            ledger.release();
        }
    }

    /** The service does not notice its fault. */
    private Experiment earlierExperiment() {
        var kill = new FaultPlan(PlanType.KILLS, List.of(new PlanStep(0, 0, false)));
        return new WorldFault(new World(world.seed(), 1, world.client(), kill, List.of()), time)
                .injectedInto(Experiment.that("an earlier experiment writes data")
                        .steadyWhen(
                                SteadyCheck.named("all pods Ready", () -> new SteadyCheck.Look(true, "as simulated")))
                        .under(workloads.get(0))
                        .promise(Promises.noAcknowledgedWriteLost()));
    }

    private Experiment experiment() {
        var unhealthy = world.first(Unhealthy.class);
        var experiment = Experiment.that("the generated world keeps its promises")
                .steadyWhen(SteadyCheck.named(
                        "all pods Ready",
                        () -> new SteadyCheck.Look(
                                unhealthy.isEmpty()
                                        || fault.now() < 0
                                        || fault.sinceLastEvent()
                                                >= unhealthy.get().seconds(),
                                "as simulated")))
                .under(workloads.toArray(Workload[]::new))
                .watchedBy(pods.observer(time), this::watchHost, this::watchOverload)
                .promise(promises.toArray(Promise[]::new))
                .judgedBy(world.first(AllowedLag.class)
                        .map(lag -> JudgeSettings.DEFAULT.withLag(seconds(lag.seconds())))
                        .orElse(JudgeSettings.DEFAULT));
        var timed = world.first(ExplicitTimeout.class)
                .map(timeout -> experiment.timeout(seconds(timeout.seconds())))
                .orElse(experiment);
        return fault.injectedInto(timed);
    }

    private Observer.Watch watchHost(Recorder recorder) {
        var open = new AtomicBoolean(true);
        var second = seconds(1).toNanos();
        world.first(HostContention.class)
                .ifPresent(contention -> fault.onInjection(step -> {
                    for (var from = 0; step == 0 && from < contention.until(); from++) {
                        var began = time.nanos() + from * second;
                        var waited = new RunEvent.CpuWaited(
                                began,
                                began + second,
                                Map.of(),
                                Map.of(pods.testbed().topology().controlPlane().name(), seconds(contention.share())),
                                Optional.of(new RunEvent.HostLoad(2, 2 + contention.share())));
                        time.at(waited.at(), () -> {
                            if (open.get()) {
                                recorder.record(waited);
                            }
                        });
                    }
                }));
        return () -> open.set(false);
    }

    private Observer.Watch watchOverload(Recorder recorder) {
        var overload = world.first(Trait.HostOverload.class);
        if (overload.isEmpty()) {
            return () -> {};
        }
        var waits = IntStream.range(0, world.replicas())
                .boxed()
                .collect(Collectors.toMap(
                        WorldPods::replica, any -> seconds(overload.get().share())));
        var load = Optional.of(new RunEvent.HostLoad(2, 3, Optional.of(0.0)));
        var second = seconds(1);
        return time.every(
                        second,
                        second,
                        () -> recorder.record(new RunEvent.CpuWaited(
                                time.nanos() - second.toNanos(), time.nanos(), waits, Map.of(), load)))::close;
    }

    private Workload client(String name, World of, WorldService service) {
        var client = of.client();
        var deadline = seconds(client.deadline());
        var latencyLimit = seconds(client.latencyLimit());
        if (client.type() == ClientType.BUILT_IN) {
            return new ClientWork(client.writes(), seconds(1.0 / client.rate()), deadline, latencyLimit)
                    .through(new WorldEndpoint(
                            name, service, of.first(OnlyThroughService.class).isEmpty()));
        }
        var schedule = ContainerClient.schedule(
                name, client.writes() ? Op.Kind.WRITE : Op.Kind.READ, client.rate(), deadline, latencyLimit);
        return new ContainerClient(
                name, schedule, WorldProgram.of(service, fault, client.type() == ClientType.SERIAL_CONTAINER, time));
    }

    private void declare(Trait trait) {
        switch (trait) {
            case RecoveryLimit limit ->
                promises.add(
                        limit.afterHealing()
                                ? Promises.servedAfterHealingWithin(seconds(limit.seconds()))
                                : Promises.servedAgainWithin(seconds(limit.seconds())));
            case ErrorRateLimit limit -> promises.add(Promises.errorRateAtMost(limit.share()));
            case RedundancyLimit limit -> promises.add(Promises.redundantAgainWithin(seconds(limit.seconds())));
            case LossLimit limit ->
                promises.add(
                        limit.seconds() == 0
                                ? Promises.noAcknowledgedWriteLost()
                                : Promises.lossWindowWithin(seconds(limit.seconds())));
            case CacheWithLossWindow cache -> {
                var client = new WorldClient(
                        ClientType.BUILT_IN, true, world.client().rate(), 2, 2, 0.003);
                var sound = new World(world.seed(), 1, client, world.fault(), List.of(new OnlyThroughService()));
                workloads.add(client(CACHE, sound, new WorldService(sound, fault, pods, time)));
                promises.add(Promises.lossWindowWithin(seconds(cache.seconds()), CACHE));
            }
            case Broker broker ->
                workloads.add(AckedWrites.to(new WorldQueue(broker, world.first(QueueStall.class), fault))
                        .every(Duration.ofMillis(100)));
            case Invariant invariant -> {
                CustomCheck check = () -> new CustomCheck.CheckResult(
                        invariant.violated() && fault.now() >= 0 ? Verdict.BROKEN : Verdict.HELD, "as simulated");
                workloads.add(new CheckSchedule(CHECK, check, Duration.ofSeconds(30), Optional.empty()));
                promises.add(Promises.checkPassesAtEnd(CHECK));
            }
            case KeyStore keys -> {
                var store = new WorldKeyStore(keys, fault, pods, time);
                workloads.add(store.workload());
                promises.add(store.promise());
            }
            default -> {}
        }
    }
}
