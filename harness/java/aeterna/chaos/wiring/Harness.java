package aeterna.chaos.wiring;

import aeterna.chaos.aeterna.AeternaStack;
import aeterna.chaos.cluster.ManifestTemplates;
import aeterna.chaos.cluster.Provider;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.TestbedRequest;
import aeterna.chaos.cluster.docker.Blueprint;
import aeterna.chaos.cluster.docker.Distribution;
import aeterna.chaos.cluster.docker.DockerProvider;
import aeterna.chaos.cluster.docker.KindNodes;
import aeterna.chaos.cluster.k3s.K3s;
import aeterna.chaos.cluster.kind.Kind;
import aeterna.chaos.cluster.kube.KubeCluster;
import aeterna.chaos.doctor.Headroom;
import aeterna.chaos.doctor.Host;
import aeterna.chaos.image.BuildCache;
import aeterna.chaos.image.GoToolchain;
import aeterna.chaos.image.ImageMode;
import aeterna.chaos.image.Images;
import aeterna.chaos.image.KindProgram;
import aeterna.chaos.journal.Journal;
import aeterna.chaos.journal.Watcher;
import aeterna.chaos.journal.WatcherLog;
import aeterna.chaos.model.Image;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Progress;
import aeterna.chaos.model.Topology;
import aeterna.chaos.process.EngineAddress;
import aeterna.chaos.process.Programs;
import aeterna.chaos.stack.Profile;
import aeterna.chaos.stack.RealFlavours;
import aeterna.chaos.stack.StackManifests;
import aeterna.chaos.stack.StackSettings;
import aeterna.chaos.time.Clock;
import aeterna.chaos.time.Timekeeper;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The harness put together for one testbed. */
public final class Harness {
    /** The image of a testbed's nodes, by provider. */
    private static final Map<String, String> NODES = Map.of(K3s.NAME, "node", KindNodes.PROVIDER, "kind-node");

    /** What acts on testbeds from outside. */
    private static final List<String> HELPERS = List.of("netops");

    /** What pods of every testbed run, with the stack or without. */
    private static final List<String> ADD_ONS = List.of("pause", "coredns", "metrics-server", "local-path", "busybox");

    private final Path home;
    private final Path state;
    private final String testbed;
    private final ImageMode mode;
    private final Images images;
    private final Programs programs;
    private final Map<String, String> environment;

    /** One for a testbed that is there: nothing is pulled for it. */
    public Harness(Path home, String testbed, Programs programs, Map<String, String> environment) {
        this(home, testbed, ImageMode.OFFLINE, programs, environment);
    }

    /**
     * @param home the project's folder
     * @param testbed its name: lower-case letters, digits and dashes, at most 40
     * @param mode where images come from
     * @param environment the process's variables
     */
    public Harness(Path home, String testbed, ImageMode mode, Programs programs, Map<String, String> environment) {
        if (!testbed.matches("[a-z0-9]([a-z0-9-]{0,38}[a-z0-9])?")) {
            throw new Problem(
                    "'" + testbed + "' cannot be a testbed's name",
                    "Use lower-case letters, digits and dashes, at most 40 in all.");
        }
        if (!Files.isDirectory(home.resolve("kind-config"))) {
            throw new Problem(
                    home + " is not the project's folder: it has no kind-config/",
                    "Run from a complete checkout, or set -Dchaos.home=<its folder>.");
        }
        this.home = home;
        this.testbed = testbed;
        this.mode = mode;
        this.programs = programs;
        this.environment = Map.copyOf(environment);
        this.state = BuildCache.of(environment).folder();
        this.images = Images.of(home, mode, programs, environment);
    }

    /**
     * Refuses, before anything is started, when the testbed would not fit on this machine, or the stack on the testbed.
     *
     * @param stack what shall be deployed on it; empty for the cluster alone
     */
    void requireRoom(TestbedRequest wanted, Optional<StackRequest> stack) {
        stack.filter(one -> one.own().isEmpty())
                .ifPresent(one -> audit(one.profile().without(Set.of()), one.flavours(), wanted.topology())
                        .requirePlaces(wanted.topology().name()));
        new Headroom(Host.ofProcess(programs, environment))
                .require(wanted.topology().nodes().size(), stack.isPresent(), upstreamShare(wanted.provider(), stack));
    }

    /** The machine on which a testbed publishes its ports. */
    String ports() {
        return EngineAddress.of(programs, environment).host();
    }

    /** The names of all providers. */
    static Set<String> providers() {
        return NODES.keySet();
    }

    /** Sees to it that there is what a testbed of that provider needs: a program if it has one, and every image; the images by name. */
    public Map<String, Image> ensureImages(String provider, Progress progress) {
        if (provider.equals(KindNodes.PROVIDER)) {
            kind(progress);
        }
        return ensureImages(imageNames(provider), progress);
    }

    /** Sees to it that those images are in the engine; by name. */
    public Map<String, Image> ensureImages(List<String> names, Progress progress) {
        return images.ensure(names, progress);
    }

    /** Sees to it that every image of the stack is in the engine, upstream's where that is wanted and can be; by name. */
    public Map<String, Image> ensureStack(Profile profile, FlavourChoice flavours, Progress progress) {
        return flavours.ensure(home.resolve("stack"), images, mode, profile, () -> {}, progress);
    }

    /**
     * The same for a testbed that is about to be made.
     *
     * @param provider the testbed's
     * @param testbedCanStart called once the testbed's own images are in the engine, which are got before the stack's
     */
    Map<String, Image> ensureStack(
            Profile profile, FlavourChoice flavours, String provider, Runnable testbedCanStart, Progress progress) {
        return flavours.ensure(
                home.resolve("stack"),
                images,
                mode,
                profile,
                () -> {
                    ensureImages(provider, progress);
                    testbedCanStart.run();
                },
                progress);
    }

    /**
     * Sees to it that images of any manifests are in the engine, as far as they are ours to make or to pull; nodes pull the others.
     *
     * @param references as the manifests say
     * @param first done before any of them is made, such as the start of a testbed
     * @return what runs, by what the manifests say
     */
    Map<String, Image> ensureWritten(Set<String> references, Runnable first, Progress progress) {
        first.run();
        var byReference = new TreeMap<String, Image>();
        references.forEach(reference -> byReference.put(
                reference,
                images.recipes()
                        .replacing(reference)
                        .map(recipe ->
                                ensureImages(List.of(recipe.name()), progress).get(recipe.name()))
                        .orElseGet(() -> new Image(reference, Image.Flavour.REAL, reference))));
        return byReference;
    }

    /** A stack of one's own, its manifests rendered and looked through. */
    OwnDeployment deployment(OwnRequest stack) {
        return new OwnDeployment(stack, this, home.resolve("stack"), programs);
    }

    /**
     * Where the images of a testbed would come from now, by what would be done: nothing is pulled or built.
     *
     * @param provider the testbed's
     * @param stack what would be deployed on it; empty for the cluster alone
     */
    ImageOutlook imageOutlook(String provider, Optional<StackRequest> stack) {
        var wanted = new TreeMap<String, Image>();
        imageNames(provider)
                .forEach(name -> wanted.put(
                        name,
                        new Image(
                                name,
                                Image.Flavour.OFFLINE,
                                images.recipes().get(name).tag())));
        var ofStack = stack.map(one -> one.flavours()
                        .named(
                                home.resolve("stack"),
                                images.recipes(),
                                mode,
                                one.profile(),
                                some -> ImageOutlook.obtainable(images, some)))
                .orElse(Map.of());
        return new ImageOutlook(images, mode, wanted.get(NODES.get(provider)), wanted.values(), ofStack.values());
    }

    /** How much of a new testbed would run upstream's images. The size of a custom stack's images is unknown. */
    Headroom.UpstreamShare upstreamShare(String provider, Optional<StackRequest> stack) {
        return imageOutlook(provider, stack.filter(one -> one.own().isEmpty())).upstreamShare();
    }

    /** What the stack's manifests say that it cannot be on a topology; neither engine nor cluster is asked. */
    public FlawList audit(Profile profile, FlavourChoice flavours, Topology topology) {
        return FlawList.written(manifests(profile, flavours), topology);
    }

    /** What the stack would be deployed with; neither engine nor cluster is asked. */
    public StackManifests manifests(Profile profile, FlavourChoice flavours) {
        var folder = home.resolve("stack");
        return AeternaStack.DEFINITION.manifests(
                folder, profile, flavours.named(folder, images.recipes(), mode, profile));
    }

    /**
     * What may still be broken on the testbed, by this process or an earlier one.
     *
     * @param watcher must watch before anything more is broken; {@link Watcher#none()} for a process that only heals
     */
    public Journal journal(Clock clock, Watcher watcher) {
        // A file for each testbed: writers hold the testbed's lock, so there is never more than one.
        return new Journal(state.resolve(testbed + ".undo.jsonl"), clock, watcher);
    }

    /** What the testbed's watchers did since the last run. */
    public WatcherLog watcherLog() {
        return new WatcherLog(state.resolve(testbed + ".watcher.log"));
    }

    /** A watcher of this process, not started yet. */
    public WatcherProcess watcher(Timekeeper time) {
        return new WatcherProcess(home, testbed, watcherLog().file(), programs, time);
    }

    /** What earlier runs left on the testbed. */
    public Leftovers leftovers(Journal journal) {
        return new Leftovers(journal, watcherLog());
    }

    /** The stack on a testbed, for looking at it and for breaking it: it is deployed already. */
    public AeternaStack stack(Testbed testbed, Profile profile, Map<String, Image> images, Timekeeper clock) {
        return stack(testbed, profile, images, Map.of(), clock);
    }

    /** Where operators' manifests are had from, where that is not where they usually are: one that was built here brings its own. */
    Map<String, String> operators(FlavourChoice choice, Map<String, Image> byName) {
        var operators = new TreeMap<>(choice.operators());
        RealFlavours.read(home.resolve("stack")).components().keySet().forEach(id -> {
            var operator = byName.get(RealFlavours.PREFIX + id + RealFlavours.OPERATOR);
            if (operator != null && operator.flavour() == Image.Flavour.OFFLINE) {
                operators.computeIfAbsent(
                        id, none -> images.file(operator, RealFlavours.MANIFEST).toString());
            }
        });
        return operators;
    }

    /**
     * The stack on a testbed, not deployed yet.
     *
     * @param operators other sources of upstream operators' manifests than the usual ones, by component
     */
    AeternaStack stack(
            Testbed testbed,
            Profile profile,
            Map<String, Image> images,
            Map<String, String> operators,
            Timekeeper clock) {
        return new AeternaStack(new StackSettings(testbed, home.resolve("stack"), profile, images, operators, clock));
    }

    /** What finds or makes what a run with that stack happens on. */
    Provider provider(StackRequest stack, Progress progress) {
        return stack.own()
                .flatMap(own -> own.there()
                        .map(there ->
                                new ExistingCluster(there.context(), environment, Timekeeper.system()).provider(own)))
                .orElseGet(() -> provider(progress));
    }

    /**
     * What finds, makes and removes testbeds of every kind.
     *
     * @param progress where the building of images shows, if a testbed has to be made
     */
    public Provider provider(Progress progress) {
        var time = Timekeeper.system();
        return new DockerProvider(
                Stream.of(new K3s(), new Kind(programs, this::kind, state))
                        .map(distribution -> blueprint(distribution, progress))
                        .toList(),
                kubeconfig -> KubeCluster.connect(kubeconfig, time),
                state,
                time);
    }

    private Path kind(Progress progress) {
        return new KindProgram(programs, new GoToolchain(programs, environment)).require(images, progress);
    }

    private Blueprint blueprint(Distribution distribution, Progress progress) {
        var recipes = images.recipes();
        var node = recipes.get(NODES.get(distribution.name()));
        var nodeImages = new HashSet<String>();
        if (mode != ImageMode.REAL) {
            nodeImages.add(node.tag());
        }
        if (mode != ImageMode.OFFLINE) {
            node.real().ifPresent(nodeImages::add);
        }
        var fingerprint =
                madeOf(distribution.name()).map(name -> recipes.get(name).tag()).collect(Collectors.joining("\n"))
                        + addOns().texts();
        return new Blueprint(
                distribution,
                recipes.get("netops").tag(),
                () -> ensureImages(HELPERS, progress),
                nodeImages,
                fingerprint,
                () -> materials(node.name(), ensureImages(distribution.name(), progress)));
    }

    private Blueprint.Materials materials(String node, Map<String, Image> byName) {
        var inCluster = ADD_ONS.stream().map(byName::get).toList();
        var values = inCluster.stream().collect(Collectors.toMap(image -> "image." + image.name(), Image::reference));
        return new Blueprint.Materials(
                byName.get(node), byName.get("registry"), byName.get("pause"), inCluster, addOns().filled(values));
    }

    private ManifestTemplates addOns() {
        return new ManifestTemplates(home.resolve("kind-config/addons"));
    }

    private static Stream<String> madeOf(String provider) {
        return Stream.concat(Stream.of(NODES.get(provider), "registry"), ADD_ONS.stream());
    }

    private static List<String> imageNames(String provider) {
        return Stream.concat(HELPERS.stream(), madeOf(provider)).toList();
    }
}
