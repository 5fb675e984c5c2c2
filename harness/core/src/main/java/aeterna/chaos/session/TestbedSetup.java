package aeterna.chaos.session;

import aeterna.chaos.cluster.Destination;
import aeterna.chaos.cluster.Inventory;
import aeterna.chaos.cluster.Provider;
import aeterna.chaos.cluster.RejectedConnection;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.TestbedRequest;
import aeterna.chaos.console.MaskedProgress;
import aeterna.chaos.doctor.Footprint;
import aeterna.chaos.doctor.HostSpeedCheck.SpeedReport;
import aeterna.chaos.format.SecretMask;
import aeterna.chaos.journal.Watcher;
import aeterna.chaos.model.Activity;
import aeterna.chaos.model.ExperimentConditions;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Progress;
import aeterna.chaos.model.Words;
import aeterna.chaos.model.testbed.Image;
import aeterna.chaos.model.testbed.ImageReference;
import aeterna.chaos.observe.StackSecrets;
import aeterna.chaos.plan.AddOn;
import aeterna.chaos.plan.StackPlan;
import aeterna.chaos.session.parts.RunConditions;
import aeterna.chaos.session.testbed.CreatedResources;
import aeterna.chaos.session.testbed.ExistingClusterRun;
import aeterna.chaos.session.testbed.HandDeployed;
import aeterna.chaos.session.testbed.HeadStart;
import aeterna.chaos.session.testbed.OtherStacks;
import aeterna.chaos.session.testbed.PreparationTimes;
import aeterna.chaos.session.testbed.TestbedRepair;
import aeterna.chaos.stack.ComponentStack;
import aeterna.chaos.stack.Profile;
import aeterna.chaos.stack.images.ImageUse;
import aeterna.chaos.stack.images.TestbedImages;
import aeterna.chaos.time.Timekeeper;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds or creates a testbed, deploys the stack, and holds the testbed's lock until it is closed. The testbed keeps running afterwards.
 * If the stack does not become steady, what was created for it is removed.
 */
public final class TestbedSetup implements AutoCloseable, TestbedRepair.Repairable {
    private final Harness harness;

    private final Timekeeper clock;
    private final Progress progress;
    private final Consumer<String> tell;
    private final Provider provider;

    private final PreparationTimes times;
    private final Map<String, String> imageIds = new TreeMap<>();
    private final StackSecrets secrets = new StackSecrets();

    /** The release's stack file decides for every version, so that an earlier revision cannot allow more. */
    private final List<Destination> egress;

    private TestbedRequest request;
    private StackRequest wanted;
    private StackPlan plan;

    private CreatedResources created;
    private Map<String, Image> images;
    private volatile Provider.Reservation reservation;
    private Optional<HeadStart> headStart = Optional.empty();
    private Testbed testbed;
    private SpeedReport host;
    private final Instant began;
    private Optional<ExistingClusterRun> begun = Optional.empty();

    /** @param tell receives notices, such as the rollback of an earlier run's faults */
    public TestbedSetup(
            Harness harness,
            TestbedRequest request,
            StackRequest wanted,
            Timekeeper clock,
            Progress progress,
            Consumer<String> tell) {

        this.harness = harness;
        provider = harness.provider(wanted, progress);
        this.request = request;
        this.wanted = wanted;
        egress = wanted.own().map(own -> own.file().egress()).orElse(List.of());
        this.clock = clock;
        began = clock.wallTime();
        this.progress = new MaskedProgress(progress, mask());
        this.tell = line -> tell.accept(mask().of(line));
        plan = harness.plan(wanted);
        plan.validate();
        times = new PreparationTimes(clock);
    }

    /**
     * Creates the testbed, or reuses the running one after rolling back the faults of earlier runs.
     *
     * @param withStack whether to prepare the stack's images too, and to check that this machine has room for the stack
     */
    public Testbed up(boolean withStack) {
        return up(withStack, found -> {});
    }

    /** @param clearing removes stacks from the testbed before this looks at what is deployed there */
    Testbed up(boolean withStack, Consumer<Testbed> clearing) {
        var early = headStart.flatMap(HeadStart::await);
        headStart = Optional.empty();
        testbed = early.orElseGet(() -> findOrCreate(withStack));
        testbed.allowEgress(egress);
        var journal = harness.journal(clock, Watcher.none());
        harness.leftovers(journal).undo(testbed, tell);
        clearing.accept(testbed);
        keepDeployed();
        if (!testbed.disposable()) {
            begun = Optional.of(ExistingClusterRun.begin(journal, testbed));
            tell.accept(ExistingClusterRun.HOW_TO_END);
        } else if (!withStack) {
            // Anything may be deployed on a bare cluster.
            ensureOn(testbed, AddOn.ALL, () -> {});
        } else if (!created.testbedIsOurs() || early.isPresent()) {
            checkRoomOnReuse();
            var own = Stream.concat(Stream.of(plan.namespace()), plan.otherNamespaces().stream())
                    .toList();
            OtherStacks.awaitDeletion(testbed.cluster(), own);
            OtherStacks.notice(testbed.cluster(), own).ifPresent(tell);
        }
        return testbed;
    }

    private Testbed findOrCreate(boolean withStack) {
        lookForTestbed();
        // Images come first, because a build starves a starting control plane. On a warm testbed, the images of a
        // partial stack depend on what is deployed already.
        times.begin(Activity.IMAGES);
        if (created.testbedIsOurs()) {
            prepareHost(
                    Optional.of(wanted).filter(_ -> withStack),
                    withStack ? this::images : () -> {},
                    withStack ? plan.addOns(wanted.profile()) : AddOn.ALL);
        } else if (withStack && wanted.profile().leftOut().isEmpty()) {
            images();
        }
        times.begin(Activity.TESTBED);
        if (created.testbedIsOurs()) {
            warnOfShortage(harness.footprint(request, withStack ? imagesInPods() : List.of(), false));
        }
        return start();
    }

    /** @param first runs before the testbed's own images are built */
    private void prepareHost(Optional<StackRequest> stack, Runnable first, Set<AddOn> addOns) {
        harness.requireRoom(request, stack, Optional.of(progress));
        harness.testbeds().ensureImagesAfter(first, request.provider(), addOns, progress);
    }

    private Testbed start() {
        reservation = provider.reserve(request.name());
        return provider.up(request, progress, this::requireReplaceable);
    }

    private void lookForTestbed() {
        request = provider.inherit(request);
        created = CreatedResources.look(provider, request.name(), wanted.keep());
    }

    /** Lets a missing testbed start while the stack file's images are built. It is removed again unless {@link #up} follows. */
    public <T> T startDuring(Supplier<T> builds) {
        beginHeadStart();
        try {
            return builds.get();
        } catch (Problem failed) {
            abandonHeadStart(failed.getMessage());
            throw failed;
        }
    }

    private void beginHeadStart() {
        if (wanted.builds().isEmpty()) {
            return;
        }
        lookForTestbed();
        if (!created.testbedIsOurs()) {
            return;
        }
        host();
        var release = wanted;
        var addOns = plan.addOns(release.profile());
        headStart = Optional.of(new HeadStart(clock, () -> {
            prepareHost(Optional.of(release), () -> {}, addOns);
            return start();
        }));
    }

    /** Removes a testbed that began during the builds. Its start may take a while, so the user learns the reason first. */
    private void abandonHeadStart(String why) {
        var early = headStart;
        headStart = Optional.empty();
        early.flatMap(start ->
                        start.abandon(() -> tell.accept("testbed: removing it once it has started, because " + why)))
                .ifPresent(unused -> {
                    unused.close();
                    provider.down(request.name());
                });
    }

    private void requireReplaceable(String why) {
        HandDeployed.requireNone(provider, request.name(), why, isHandDeployed());
    }

    private boolean isHandDeployed() {
        return wanted.own().filter(own -> own.file().source().isEmpty()).isPresent();
    }

    /** @param loadImages runs while metrics-server starts */
    private void ensureOn(Testbed target, Set<AddOn> addOns, Runnable loadImages) {
        if (addOns.contains(AddOn.STORAGE)) {
            harness.testbeds().storage().ensureOn(target, progress, clock);
        }
        if (addOns.contains(AddOn.METRICS)) {
            harness.testbeds().metrics().ensureOn(target, progress, clock, loadImages);
        } else {
            loadImages.run();
        }
    }

    /** What runs already is missing from the free memory and disk, so only the other images count. */
    private void checkRoomOnReuse() {
        times.begin(Activity.IMAGES);
        var running = testbed.cluster().podImages(Map.of()).stream()
                .flatMap(pod -> pod.references().stream())
                .collect(Collectors.toSet());
        var added = imagesInPods().stream()
                .filter(image -> !running.contains(ImageReference.normalized(image.reference())))
                .toList();
        if (!added.isEmpty()) {
            warnOfShortage(harness.footprint(request, added, true));
        }
        times.begin(Activity.TESTBED);
    }

    private Collection<Image> imagesInPods() {
        return plan.imageUse(images()).inPods();
    }

    private void warnOfShortage(Footprint footprint) {
        harness.headroom(Optional.of(progress)).warnings(footprint).forEach(tell);
    }

    void tell(String line) {
        tell.accept(line);
    }

    StackRequest wanted() {
        return wanted;
    }

    /** Makes later deployments use another version of the stack. */
    void select(ResolvedVersion version) {
        wanted = version.request();
        plan = version.plan();
        images = version.images();
        imageIds.clear();
    }

    public ResolvedVersion selected() {
        return new ResolvedVersion(wanted, plan, images());
    }

    private void keepDeployed() {
        wanted = wanted.with(plan.keepingDeployed(wanted.profile(), testbed.cluster()));
        if (!wanted.profile().leftOut().isEmpty()) {
            tell.accept("stack: skipping components that no selected scenario uses: "
                    + String.join(", ", new TreeSet<>(wanted.profile().leftOut())));
        }
    }

    /** Finds the existing testbed without changing it. */
    Testbed find() {
        // Only the built-in stack's components depend on their images.
        images = wanted.own().isPresent() ? Map.of() : images();
        reservation = provider.reserve(request.name());
        testbed = provider.find(request.name())
                .orElseThrow(() -> new Problem(
                        "a dry run needs the testbed " + request.name() + ", which does not exist",
                        "Create it with `./chaos up`."));
        return testbed;
    }

    /**
     * Deploys the stack, and returns it once it is steady.
     *
     * @param proof throws a problem when the steady stack is not as it should be
     * @throws Problem that also says what was removed, or kept
     */
    public ComponentStack deploy(Consumer<ComponentStack> proof) {
        created.beforeTheStack(testbed, plan.namespace(), clock);
        try {
            var stack = deployOn(testbed);
            proof.accept(stack);
            return stack;
        } catch (RuntimeException unsteady) {
            throw created.undone(testbed, unsteady);
        }
    }

    /** The same, unless its findings differ from its known issues. */
    ComponentStack deployChecked() {
        return deploy(steady -> plan.requireKnownIssues(steady, progress, clock, line -> {}));
    }

    /** Deploys the stack on another testbed, and returns it once it is steady. */
    public ComponentStack deployOn(Testbed other) {
        secrets.follow(
                other,
                plan.namespace(),
                wanted.own()
                        .filter(own -> !other.disposable())
                        .map(own -> ExistingCluster.scope(own).secrets())
                        .orElse(Set.of()));
        times.begin(Activity.IMAGES);
        if (!other.disposable()) {
            return redeploy(stackOn(other, wanted.profile()));
        }
        other.allowEgress(egress);
        var onNodes = new TestbedImages(other, plan.namespace(), clock, progress);
        secrets.add(selected().contents().objects());
        var use = plan.imageUse(images());
        ensureOn(other, plan.addOns(wanted.profile()), () -> onNodes.beforeDeployment(use, harness::imagesInDocker));
        var stack = redeploy(stackOn(other, wanted.profile()));
        // A command or an operator may have created a policy that no manifest has.
        var policies = Stream.concat(
                selected().contents().objects().stream(), other.cluster().networkPolicies(plan.namespace()).stream());
        harness.testbeds().policies().requireFor(policies.toList(), other, progress, clock);
        images().values().forEach(image -> imageIds.put(ImageReference.normalized(image.reference()), image.build()));
        imageIds.putAll(onNodes.afterDeployment());
        return stack;
    }

    /** Loads the images and add-ons of a version that will be deployed over another one. No stack may be deployed yet. */
    public void provide(ResolvedVersion version, Collection<Image> further) {
        secrets.add(version.contents().objects());
        harness.testbeds().policies().requireFor(version.contents().objects(), testbed, progress, clock);
        var use = version.plan().imageUse(version.images());
        var all = Stream.concat(use.inPods().stream(), further.stream()).toList();
        var onNodes = new TestbedImages(testbed, version.plan().namespace(), clock, progress);
        ensureOn(
                testbed,
                version.plan().addOns(version.request().profile()),
                () -> onNodes.beforeDeployment(new ImageUse(all, use.installed(), true), harness::imagesInDocker));
    }

    /** Measures the host's speed once. Call it before {@link #up}, because Docker's work on images counts as another program's. */
    SpeedReport host() {
        if (host == null) {
            host = harness.measureHost(clock);
        }
        return host;
    }

    /** The conditions of the verdicts about a deployed stack. */
    public ExperimentConditions conditions(ComponentStack stack) {
        return conditions(wanted, plan, imageIds, stack);
    }

    /** The same for a version that is about to be deployed over the current one. */
    public ExperimentConditions conditions(ResolvedVersion version, ComponentStack stack) {
        var ids = new TreeMap<String, String>();
        // Only a running pod shows which build a node has pulled.
        version.images().values().stream()
                .filter(image -> !image.id().isEmpty())
                .forEach(image -> ids.put(ImageReference.normalized(image.reference()), image.build()));
        return conditions(version.request(), version.plan(), ids, stack);
    }

    private ExperimentConditions conditions(
            StackRequest wanted, StackPlan plan, Map<String, String> imageIds, ComponentStack stack) {
        var ofStack = plan.conditions(
                stack.flavours().keySet(), stack.settings().images().keySet(), stack.profile());
        var builds = new TreeMap<>(imageIds);
        builds.replaceAll((reference, build) -> plan.identify(build));
        return wanted.existingCluster()
                .map(cluster -> cluster.conditions(ofStack))
                .orElseGet(() -> RunConditions.onTestbed(
                                testbed,
                                ofStack,
                                wanted.own()
                                        .map(own -> own.file().productionHas())
                                        .orElse(List.of()),
                                stack.adaptations())
                        .withHost(host().speed()))
                .withImages(builds)
                .withRelease(stack.release());
    }

    @Override
    public ComponentStack redeploy(ComponentStack stack) {
        times.begin(Activity.DEPLOY);
        try {
            stack.deploy(progress, wanted.steadyWithin());
        } catch (Problem failed) {
            throw mask().of(withRejectedEgress(failed));
        }
        return stack;
    }

    @Override
    public Instant setUpAt() {
        return isHandDeployed()
                ? began
                : new Inventory(testbed, plan.namespace(), clock).lastDone().orElse(Instant.MIN);
    }

    private Problem withRejectedEgress(Problem failed) {
        try {
            var rejected = RejectedConnection.statements(testbed.rejectedEgress());
            return rejected.isEmpty()
                    ? failed
                    : new Problem(failed.getMessage() + "\n" + String.join("\n", rejected), failed.remedy(), failed);
        } catch (Problem unknown) {
            failed.addSuppressed(unknown);
            return failed;
        }
    }

    /** @throws Problem in an existing cluster */
    @Override
    public ComponentStack replace() {
        testbed.requireDisposable();
        requireReplaceable("it could not be repaired");
        try {
            testbed.close();
        } catch (RuntimeException gone) {
            tell.accept("the connections to the testbed were already closed: " + gone.getMessage());
        }
        provider.down(request.name());
        testbed = provider.up(request, progress);
        return deployOn(testbed);
    }

    /** Deploys the stack again with empty volumes. A stack that the harness did not deploy is left as it is. */
    ComponentStack reinstall(ComponentStack stack) {
        if (isHandDeployed()) {
            return stack;
        }
        times.begin(Activity.REPAIR);
        try {
            try (var step = progress.begin("stack: removing it with its data", Duration.ofSeconds(40))) {
                step.at(0, 1, "deleting namespace " + plan.namespace());
                new Inventory(testbed, plan.namespace(), clock).removeStack();
            }
            return deployOn(testbed);
        } catch (RuntimeException failed) {
            if (Thread.currentThread().isInterrupted()) {
                throw new Problem(
                        "interrupted while the stack was being reinstalled", "The next run deploys it.", failed);
            }
            tell.accept("the stack could not be reinstalled: " + Words.of(failed) + "; replacing the testbed "
                    + request.name());
            return replace();
        }
    }

    /** The stack on this testbed, not deployed yet. */
    public ComponentStack stack(Profile profile) {
        return stackOn(testbed, profile.without(wanted.profile().leftOut()));
    }

    private ComponentStack stackOn(Testbed other, Profile profile) {
        return plan.on(other, profile, images(), clock);
    }

    /** Builds or pulls the stack's images once, and returns them by name. */
    public Map<String, Image> images() {
        if (images == null) {
            images = plan.ensureImages(wanted.profile(), progress);
        }
        return images;
    }

    /** Masks every credential that was seen since the first deployment began. */
    public SecretMask mask() {
        return secrets.mask();
    }

    /** Prepares for the objects that an experiment applies: masks their credentials, and tests that their policies are enforced. */
    public void prepareChangeOf(String experiment) {
        secrets.add(plan.appliedBy(experiment));
        harness.testbeds().policies().requireFor(plan.appliedBy(experiment), testbed, progress, clock);
    }

    /** Where the time outside experiments went. */
    public PreparationTimes times() {
        return times;
    }

    public StackPlan plan() {
        return plan;
    }

    @Override
    public Testbed testbed() {
        return testbed;
    }

    @Override
    public void close() {
        try {
            secrets.close();
            abandonHeadStart("the run does not need it");
            if (testbed != null) {
                testbed.close();
            }
            begun.ifPresent(ExistingClusterRun::end);
        } finally {
            if (reservation != null) {
                reservation.close();
            }
        }
    }
}
