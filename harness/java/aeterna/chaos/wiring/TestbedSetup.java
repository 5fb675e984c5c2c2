package aeterna.chaos.wiring;

import aeterna.chaos.aeterna.AeternaStack;
import aeterna.chaos.cluster.Provider;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.TestbedRequest;
import aeterna.chaos.journal.Watcher;
import aeterna.chaos.model.Activity;
import aeterna.chaos.model.Image;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Progress;
import aeterna.chaos.stack.ComponentStack;
import aeterna.chaos.stack.Profile;
import aeterna.chaos.time.Timekeeper;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Finds or makes a testbed with the stack on it, and keeps it for this process until closed; it stays warm then. What was
 * made for a stack that does not become steady is removed again.
 */
public final class TestbedSetup implements AutoCloseable {
    private final Harness harness;
    private final TestbedRequest request;

    private final Timekeeper clock;
    private final Progress progress;
    private final Consumer<String> tell;
    private final Provider provider;
    private final Optional<OwnDeployment> own;
    private final PreparationTimes times;
    private StackRequest wanted;
    private CreatedResources created;
    private Map<String, Image> images;
    private Provider.Reservation reservation;
    private Testbed testbed;
    private Optional<ForeignRun> begun = Optional.empty();

    /** @param tell what is undone of earlier runs, line by line */
    public TestbedSetup(
            Harness harness,
            TestbedRequest request,
            StackRequest wanted,
            Timekeeper clock,
            Progress progress,
            Consumer<String> tell) {
        this(harness, harness.provider(wanted, progress), request, wanted, clock, progress, tell);
    }

    TestbedSetup(
            Harness harness,
            Provider provider,
            TestbedRequest request,
            StackRequest wanted,
            Timekeeper clock,
            Progress progress,
            Consumer<String> tell) {
        this.harness = harness;
        this.provider = provider;
        this.request = request;
        this.wanted = wanted;
        this.clock = clock;
        this.progress = progress;
        this.tell = tell;
        own = wanted.own().map(harness::deployment);
        times = new PreparationTimes(clock);
    }

    /**
     * The warm testbed, rid of what earlier runs left broken, or a new one.
     *
     * @param withStack whether the stack follows: its images are got too, and this machine must have room for it
     */
    public Testbed up(boolean withStack) {
        created = CreatedResources.look(provider, request.name(), wanted.keep());
        if (created.testbedIsOurs()) {
            harness.requireRoom(request, withStack ? Optional.of(wanted) : Optional.empty());
        }
        // Which images a partial stack needs depends on what the warm testbed runs already.
        if (withStack && !created.testbedIsOurs() && wanted.profile().leftOut().isEmpty()) {
            times.begin(Activity.IMAGES);
            images();
            times.begin(Activity.TESTBED);
        }
        reservation = provider.reserve(request.name());
        testbed = withStack && created.testbedIsOurs() ? startBesideImages() : provider.up(request, progress);
        MovedPorts.line(request.topology(), testbed.topology()).ifPresent(tell);
        var journal = harness.journal(clock, Watcher.none());
        harness.leftovers(journal).undo(testbed, tell);
        keepDeployed();
        if (!testbed.disposable()) {
            begun = Optional.of(ForeignRun.begin(journal, testbed));
            tell.accept(ForeignRun.HOW_TO_END);
        }
        return testbed;
    }

    private void keepDeployed() {
        wanted = wanted.with(AeternaStack.DEFINITION.keepingDeployed(wanted.profile(), testbed.cluster()));
        if (!wanted.profile().leftOut().isEmpty()) {
            tell.accept("stack: left out, as no selected scenario uses them: "
                    + String.join(", ", new TreeSet<>(wanted.profile().leftOut())));
        }
    }

    /** Its nodes start as soon as their own images are there, while those of the stack are still made. */
    private Testbed startBesideImages() {
        try (var start = new TestbedStart(() -> provider.up(request, progress), () -> provider.down(request.name()))) {
            times.begin(Activity.IMAGES);
            images = own.isPresent()
                    ? own.get().images(() -> beginWithImages(start), progress)
                    : harness.ensureStack(
                            wanted.profile(), wanted.flavours(), request.provider(), start::begin, progress);
            times.begin(Activity.TESTBED);
            return start.take();
        }
    }

    private void beginWithImages(TestbedStart start) {
        harness.ensureImages(request.provider(), progress);
        start.begin();
    }

    /** The testbed that is there, as it is. */
    Testbed find() {
        images();
        reservation = provider.reserve(request.name());
        testbed = provider.find(request.name())
                .orElseThrow(() -> new Problem(
                        "there is no testbed " + request.name() + " on which to see whom a fault would hit",
                        "Make it with `./chaos up`."));
        return testbed;
    }

    /**
     * The stack, steady on the testbed.
     *
     * @param proof throws a problem when the steady stack is not as it should be
     * @throws Problem that also says what was removed, or kept
     */
    public ComponentStack deploy(Consumer<ComponentStack> proof) {
        created.beforeTheStack(
                testbed, wanted.own().map(one -> one.file().namespace()).orElse(AeternaStack.NAMESPACE));
        try {
            var stack = deployOn(testbed);
            proof.accept(stack);
            return stack;
        } catch (RuntimeException unsteady) {
            throw created.undone(testbed, unsteady);
        }
    }

    /** The stack, steady on any testbed. */
    public ComponentStack deployOn(Testbed other) {
        times.begin(Activity.IMAGES);
        other.provide(images().values(), progress);
        return deploy(stackOn(other, wanted.profile()));
    }

    /** The same stack, steady. */
    ComponentStack deploy(ComponentStack stack) {
        times.begin(Activity.DEPLOY);
        stack.deploy(progress, wanted.steadyWithin());
        return stack;
    }

    /**
     * A new testbed in place of this one, with the stack steady on it.
     *
     * @throws Problem when this one is not the harness's own
     */
    ComponentStack replace() {
        testbed.demandDisposable();
        try {
            testbed.close();
        } catch (RuntimeException gone) {
            tell.accept("its connections were gone already: " + gone.getMessage());
        }
        provider.down(request.name());
        testbed = provider.up(request, progress);
        return deployOn(testbed);
    }

    /** The stack on this testbed, not deployed yet. */
    ComponentStack stack(Profile profile) {
        return stackOn(testbed, profile.without(wanted.profile().leftOut()));
    }

    private ComponentStack stackOn(Testbed other, Profile profile) {
        if (own.isPresent()) {
            return own.get().on(other, images(), clock);
        }
        return harness.stack(other, profile, images(), harness.operators(wanted.flavours(), images()), clock);
    }

    /** Every image of the stack, by name; they are in the engine then. */
    public Map<String, Image> images() {
        if (images == null) {
            images = own.isPresent()
                    ? own.get().images(() -> {}, progress)
                    : harness.ensureStack(wanted.profile(), wanted.flavours(), progress);
        }
        return images;
    }

    /** Where the time outside experiments went. */
    PreparationTimes times() {
        return times;
    }

    /** The testbed as it is now. */
    public Testbed testbed() {
        return testbed;
    }

    @Override
    public void close() {
        try {
            if (testbed != null) {
                testbed.close();
            }
            begun.ifPresent(ForeignRun::end);
        } finally {
            if (reservation != null) {
                reservation.close();
            }
        }
    }
}
