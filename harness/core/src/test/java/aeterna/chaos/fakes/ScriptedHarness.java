package aeterna.chaos.fakes;

import aeterna.chaos.check.Promises;
import aeterna.chaos.cluster.Provider;
import aeterna.chaos.cluster.state.ClusterEvent;
import aeterna.chaos.doctor.HostSpeedCheck.SpeedReport;
import aeterna.chaos.fault.Fault;
import aeterna.chaos.fault.OneShotFault;
import aeterna.chaos.fault.change.ChangeScope;
import aeterna.chaos.fault.change.VersionStep;
import aeterna.chaos.journal.Watcher;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Explanation;
import aeterna.chaos.model.Explanation.ObjectPatch;
import aeterna.chaos.model.HostSpeed;
import aeterna.chaos.model.Observer;
import aeterna.chaos.model.Progress;
import aeterna.chaos.model.SteadyCheck;
import aeterna.chaos.model.Topology;
import aeterna.chaos.plan.AimedFault;
import aeterna.chaos.plan.DeclaredExperiments;
import aeterna.chaos.plan.StackContents;
import aeterna.chaos.plan.StackFaults;
import aeterna.chaos.plan.StackPlan;
import aeterna.chaos.plan.UpgradePlan;
import aeterna.chaos.run.Experiment;
import aeterna.chaos.session.Harness;
import aeterna.chaos.session.StackRequest;
import aeterna.chaos.session.TestbedDefaults;
import aeterna.chaos.stack.ComponentStack;
import aeterna.chaos.stack.Profile;
import aeterna.chaos.stack.StackDefinition;
import aeterna.chaos.stack.StackSettings;
import aeterna.chaos.stack.images.ImageUse;
import aeterna.chaos.stackfile.ServiceObjectives;
import aeterna.chaos.time.Timekeeper;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Runs stack files on a fake testbed in simulated time. A script says how long each fault takes the service down. The file
 * {@code reference.yaml} is the reference, and any other is the release.
 */
public final class ScriptedHarness extends Harness {
    /** In place of an outage: the stack is not steady before the fault. */
    public static final int UNSTEADY = -1;

    private static final Explanation FIX = new Explanation(
            List.of(),
            Optional.of(new Explanation.Cause("rule", "web has one pod", Optional.empty())),
            Optional.of(new Explanation.Fix(
                    "minReadySeconds: 7",
                    List.of(new ObjectPatch(
                            "apps/v1",
                            "Deployment",
                            "aeterna",
                            "web",
                            "[{\"op\": \"add\", \"path\": \"/spec/minReadySeconds\", \"value\": 7}]")))),
            List.of());

    public final FakeTime time = new FakeTime();

    public long benchmarkMs = 50;

    /** The seconds of outage of each attempt, by version and experiment, such as {@code release crash}. The last one repeats. */
    public final Map<String, List<Integer>> outages = new HashMap<>();

    /** What was installed, by the time of its installation. */
    public final Map<Long, String> installations = new TreeMap<>();

    private final Map<String, Integer> attempts = new HashMap<>();
    private final List<Entry> seen = new ArrayList<>();
    private final FakeWorld world = new FakeWorld() {
        @Override
        public void apply(String manifest) {}

        @Override
        public Topology topology() {
            return new Topology(TestbedDefaults.TOPOLOGY, 6443, super.topology().nodes(), List.of());
        }

        @Override
        public Optional<String> object(String apiVersion, String kind, String namespace, String name) {
            return Optional.of("{}").filter(any -> kind.equals("APIService"));
        }

        // Each attempt asks for them when it collects its evidence.
        @Override
        public List<ClusterEvent> events(String namespace) {
            drawn = false;
            return List.of();
        }

        @Override
        public void restart(String namespace, String workload) {
            strike.run();
            super.restart(namespace, workload);
        }
    };
    private Runnable strike = () -> {};
    private String installed = "";
    private boolean drawn;
    private FakeService service;
    private int outage;

    public ScriptedHarness(Path cache) {
        super(
                Path.of("").toAbsolutePath(),
                "fake",
                programs(new FakePrograms()),
                Map.of("XDG_CACHE_HOME", cache.toString()));
    }

    private static FakePrograms programs(FakePrograms programs) {
        programs.installed("docker");
        return programs;
    }

    @Override
    public Provider provider(StackRequest stack, Progress progress) {
        return new FakeProvider(world.testbed());
    }

    @Override
    public Watcher watcher(Timekeeper clock) {
        return Watcher.none();
    }

    @Override
    public SpeedReport measureHost(Timekeeper clock) {
        return new SpeedReport(new HostSpeed(2, Optional.empty(), benchmarkMs), Optional.empty());
    }

    @Override
    public StackPlan plan(StackRequest stack, Path project) {
        var isReference = stack.own().orElseThrow().file().location().endsWith("reference.yaml");
        return scripted(super.plan(stack, project), isReference ? "reference" : "release");
    }

    @SuppressWarnings("unchecked")
    private StackPlan scripted(StackPlan real, String version) {

        var explained = overriding(StackPlan.class, real, Map.of("explain", arguments -> FIX));
        Function<Object[], Object> noImages = arguments -> new ImageUse(List.of(), Set.of(), true);
        return overriding(
                StackPlan.class,
                explained,
                Map.of(
                        "ensureImages",
                        arguments -> Map.of(),
                        "withUpgradeImages",
                        arguments -> Map.of(),
                        "imageUse",
                        noImages,
                        "upgradeImageUse",
                        noImages,
                        "addOns",
                        arguments -> Set.of(),
                        "contents",
                        arguments -> new StackContents(List.of(), List.of(version)),
                        "patched",
                        arguments -> scripted(real.patched((List<ObjectPatch>) arguments[0]), "fixed"),
                        "on",
                        arguments -> new ScriptedStack(version, (Profile) arguments[1]),
                        "upgradeFrom",
                        arguments -> Optional.of(new ScriptedUpgrade()),
                        "faults",
                        arguments -> overriding(
                                StackFaults.class,
                                real.faults(),
                                Map.of(
                                        "resolve", aimed -> aimed[0],
                                        "experiment", aimed -> experiment(((AimedFault) aimed[0]).name())))));
    }

    private static <T> T overriding(Class<T> type, T real, Map<String, Function<Object[], Object>> methods) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    try {
                        return methods.containsKey(method.getName())
                                ? methods.get(method.getName()).apply(arguments)
                                : method.invoke(real, arguments);
                    } catch (InvocationTargetException failed) {
                        throw failed.getCause();
                    }
                }));
    }

    /** An experiment on the installed version, with a limit of 30 s. */
    private Experiment experiment(String name) {
        return scripted(name, installed + " " + name).inject((OneShotFault) new FakeFault().doing(() -> strike.run()));
    }

    private Experiment scripted(String name, String key) {

        var steady = SteadyCheck.named("steady", () -> {
            if (!drawn) {
                var script = outages.getOrDefault(key, List.of(0));
                outage = script.get(Math.min(attempts.merge(key, 1, Integer::sum), script.size()) - 1);
                drawn = true;
                strike = () -> service.fail(Duration.ofSeconds(outage));
            }
            return new SteadyCheck.Look(outage != UNSTEADY, "scripted");
        });
        Observer pods = recorder -> {
            recorder.record(new Entry.PodSeen(
                    time.nanos(), "aeterna/app-1", "old", 0, "StatefulSet/app", "node-1", true, false));
            seen.clear();
            seen.add(FIX);
            return () -> seen.forEach(recorder::record);
        };
        return Experiment.that(name)
                .steadyWhen(steady)
                .under(service.writes(Histories.writer("write", Duration.ofMillis(200))))
                .watchedBy(pods)
                .promise(Promises.servedAgainWithin(Duration.ofSeconds(30)))
                .timeout(Duration.ofMinutes(1));
    }

    private final class ScriptedStack extends ComponentStack {
        private final String version;

        ScriptedStack(String version, Profile profile) {
            super(
                    new StackDefinition("aeterna", List.of()),
                    new StackSettings(world.testbed(), profile, Map.of(), time));
            this.version = version;
        }

        /** Only a deployment asks for them. */
        @Override
        protected List<String> texts() {
            installed = version;
            service = new FakeService(time);
            installations.put(time.nanos(), "install " + version);
            time.pass(Duration.ofSeconds(10));
            return List.of();
        }
    }

    private final class ScriptedUpgrade implements UpgradePlan, VersionStep {
        @Override
        public String experiment() {
            return "shop." + NAME;
        }

        @Override
        public Optional<String> obstacle() {
            return Optional.empty();
        }

        @Override
        public boolean deploys(String image) {
            return true;
        }

        @Override
        public boolean runsTasks() {
            return false;
        }

        @Override
        public VersionStep step(ComponentStack reference, ComponentStack release) {
            return this;
        }

        @Override
        public Optional<Experiment> experiment(Fault fault, ComponentStack reference, ComponentStack release) {
            return Optional.of(DeclaredExperiments.injecting(
                    scripted(NAME, ((ScriptedStack) release).version + " upgrade"),
                    fault,
                    Optional.empty(),
                    ServiceObjectives.NONE));
        }

        @Override
        public ChangeScope scope() {
            return new ChangeScope(List.of(), List.of());
        }

        @Override
        public List<String> prepare() {
            return List.of();
        }

        @Override
        public void forward(Runnable restartReaders) {
            time.pass(Duration.ofMillis(1));
            seen.add(new Entry.PodSeen(
                    time.nanos(), "aeterna/app-1", "old", 0, "StatefulSet/app", "node-1", false, true));
            strike.run();
        }

        @Override
        public void back(Runnable restartReaders) {}
    }
}
