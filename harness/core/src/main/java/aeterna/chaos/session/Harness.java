package aeterna.chaos.session;

import aeterna.chaos.cluster.Provider;
import aeterna.chaos.cluster.TestbedRequest;
import aeterna.chaos.cluster.docker.Labels;
import aeterna.chaos.doctor.EngineProbe;
import aeterna.chaos.doctor.Footprint;
import aeterna.chaos.doctor.Headroom;
import aeterna.chaos.doctor.Host;
import aeterna.chaos.doctor.HostSpeedCheck;
import aeterna.chaos.doctor.HostSpeedCheck.SpeedReport;
import aeterna.chaos.image.BuildCache;
import aeterna.chaos.image.ImageMode;
import aeterna.chaos.journal.Journal;
import aeterna.chaos.journal.Watcher;
import aeterna.chaos.journal.WatcherLog;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Progress;
import aeterna.chaos.model.testbed.Capability;
import aeterna.chaos.model.testbed.Image;
import aeterna.chaos.plan.AddOn;
import aeterna.chaos.plan.FlavourChoice;
import aeterna.chaos.plan.PlanContext;
import aeterna.chaos.plan.StackPlan;
import aeterna.chaos.process.EngineAddress;
import aeterna.chaos.process.Programs;
import aeterna.chaos.session.testbed.ImageOutlook;
import aeterna.chaos.session.testbed.Leftovers;
import aeterna.chaos.session.testbed.LocalTestbeds;
import aeterna.chaos.session.testbed.WatcherProcess;
import aeterna.chaos.time.Clock;
import aeterna.chaos.time.Timekeeper;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** The harness for one testbed: its provider, images, journal and watcher. */
public class Harness {
    private final Path home;
    private final String testbed;
    private final LocalTestbeds testbeds;
    private final PlanContext planContext;
    private final Programs programs;
    private final Map<String, String> environment;

    /** For a testbed that already exists. No image is pulled. */
    public Harness(Path home, String testbed, Programs programs, Map<String, String> environment) {
        this(home, testbed, ImageMode.OFFLINE, programs, environment);
    }

    /**
     * @param home the project directory
     * @param testbed the testbed's name: at most 40 lower-case letters, digits and dashes
     * @param mode where images come from
     * @param environment the environment variables
     */
    public Harness(Path home, String testbed, ImageMode mode, Programs programs, Map<String, String> environment) {
        if (!testbed.matches("[a-z0-9]([a-z0-9-]{0,38}[a-z0-9])?")) {
            throw new Problem(
                    "invalid testbed name '" + testbed + "'", "Use at most 40 lower-case letters, digits and dashes.");
        }
        if (!Files.isDirectory(home.resolve("kind-config"))) {
            throw new Problem(
                    home + " is not the project directory: it has no kind-config/",
                    "Run from a complete checkout, or set -Dchaos.home=DIRECTORY.");
        }
        this.home = home;
        this.testbed = testbed;
        this.programs = programs;
        this.environment = Map.copyOf(environment);
        testbeds = new LocalTestbeds(home, mode, programs, environment);
        planContext = new PlanContext(home, testbeds.images(), mode, programs);
    }

    public StackPlan plan(StackRequest stack) {
        return plan(stack, home);
    }

    /** The same with the built-in stack's manifests from another project directory. */
    public StackPlan plan(StackRequest stack, Path project) {
        return Stacks.plan(
                new PlanContext(project, planContext.images(), planContext.mode(), programs),
                stack.flavours(),
                stack.own(),
                stack.experiments().map(ExperimentsRequest::file));
    }

    /** The plan of a custom stack, or of the built-in stack with those flavours if there is none. */
    public StackPlan plan(FlavourChoice flavours, Optional<CustomRequest> own) {
        return Stacks.plan(planContext, flavours, own, Optional.empty());
    }

    public Path home() {
        return home;
    }

    public Programs programs() {
        return programs;
    }

    /** The user's cache directory. */
    public Path cache() {
        return BuildCache.of(environment).folder();
    }

    /** The parts of the harness that a plan needs. */
    public PlanContext planContext() {
        return planContext;
    }

    /**
     * Refuses, before anything is started, a testbed that does not fit in Docker, or a stack that does not fit on the testbed.
     *
     * @param stack empty for the cluster alone
     * @param building shows the build of the image that measures; empty for a dry run
     */
    public void requireRoom(TestbedRequest wanted, Optional<StackRequest> stack, Optional<Progress> building) {
        // A missing bind address must be reported before any image is built.
        EngineAddress.of(programs, environment).published();
        stack.ifPresent(one -> plan(one).requireSchedulable(one.profile().without(Set.of()), wanted.topology()));
        headroom(building).require(wanted.topology().nodes().size(), stack.isPresent());
    }

    /** Docker's free memory and disk. {@code building} shows the build of the image that measures, and is empty for a dry run. */
    public Headroom headroom(Optional<Progress> building) {
        return new Headroom(
                engineProbe(), building.map(progress -> () -> ensureImages(List.of(EngineProbe.RECIPE), progress)));
    }

    /**
     * What a command adds to a testbed.
     *
     * @param added the resolved images that it does not run yet
     * @param reused whether its nodes are running already
     */
    Footprint footprint(TestbedRequest wanted, Collection<Image> added, boolean reused) {
        var byId = new TreeMap<String, Footprint.StackImage>();
        added.forEach(image -> byId.computeIfAbsent(
                image.id(),
                id -> new Footprint.StackImage(
                        image.flavour() == Image.Flavour.REAL, engineProbe().imageSize(id))));
        return new Footprint(
                wanted.topology().nodes().size(),
                reused
                        ? Footprint.NodeKind.RUNNING
                        : testbeds.imageOutlook(wanted.provider(), Set.of(), List.of())
                                .nodeKind(),
                List.copyOf(byId.values()));
    }

    /** Measures the speed that this machine offers to the testbed, whether or not the testbed is running. */
    public SpeedReport measureHost(Timekeeper time) {
        try {
            return new HostSpeedCheck(Host.ofProcess(programs, environment), engineProbe(), time)
                    .measure(Labels.TESTBED + "=" + testbed);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new Problem("interrupted while measuring the host's speed", "Run the command again.", stopped);
        }
    }

    public EngineProbe engineProbe() {
        return new EngineProbe(programs, testbeds.images().recipes());
    }

    /** What the testbed could do after {@code up}. Nothing is pulled, built or created. */
    public Set<Capability> expectedCapabilities(TestbedRequest request) {
        return testbeds.expectedCapabilities(provider(Progress.none()).inherit(request));
    }

    public LocalTestbeds testbeds() {
        return testbeds;
    }

    /** The host on which a testbed publishes its ports. */
    public String ports() {
        return EngineAddress.of(programs, environment).host();
    }

    /** Those of the references that Docker has, with their ids. */
    List<Image> imagesInDocker(Set<String> references) {
        var resolver = testbeds.images().resolver();
        return resolver.present(references).stream()
                .map(reference -> new Image(
                        reference, Image.Flavour.REAL, reference, resolver.id(reference), resolver.build(reference)))
                .toList();
    }

    /** Builds or pulls those images, and returns them by name. */
    public Map<String, Image> ensureImages(List<String> names, Progress progress) {
        return testbeds.images().ensure(names, progress);
    }

    /**
     * Where the images of a new testbed would come from. Nothing is pulled or built.
     *
     * @param stack empty for the cluster alone
     */
    public ImageOutlook imageOutlook(String provider, Optional<StackRequest> stack) {
        return testbeds.imageOutlook(
                provider,
                stack.map(one -> plan(one).addOns(one.profile())).orElse(AddOn.ALL),
                stack.map(one -> plan(one).expectedImages(one.profile())).orElse(List.of()));
    }

    /**
     * The rollback steps of the faults that this process or an earlier one may have left on the testbed.
     *
     * @param watcher must be running before a fault is injected; {@link Watcher#none()} for a process that only rolls back
     */
    public Journal journal(Clock clock, Watcher watcher) {
        return testbeds.journal(testbed, clock, watcher);
    }

    /** What the testbed's watchers did since the last run. */
    public WatcherLog watcherLog() {
        return testbeds.watcherLog(testbed);
    }

    /** A watcher for this process. It is not started yet. */
    public Watcher watcher(Timekeeper time) {
        return new WatcherProcess(home, testbed, watcherLog().file(), programs, time);
    }

    /** The faults that earlier runs left on the testbed. */
    public Leftovers leftovers(Journal journal) {
        return new Leftovers(journal, watcherLog());
    }

    /** The provider of the existing cluster that the request names, or else that of testbeds. */
    public Provider provider(StackRequest stack, Progress progress) {
        return stack.own()
                .flatMap(own -> own.existingCluster()
                        .map(cluster ->
                                new ExistingCluster(cluster.context(), environment, Timekeeper.system()).provider(own)))
                .orElseGet(() -> provider(progress));
    }

    /**
     * Finds, creates and removes testbeds of every provider.
     *
     * @param progress shows the image builds, if a testbed has to be created
     */
    public Provider provider(Progress progress) {
        return testbeds.provider(progress);
    }
}
