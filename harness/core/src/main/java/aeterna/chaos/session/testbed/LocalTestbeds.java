package aeterna.chaos.session.testbed;

import aeterna.chaos.cluster.ManifestTemplates;
import aeterna.chaos.cluster.TestbedRequest;
import aeterna.chaos.cluster.docker.KindNodes;
import aeterna.chaos.cluster.docker.testbed.Blueprint;
import aeterna.chaos.cluster.docker.testbed.Distribution;
import aeterna.chaos.cluster.docker.testbed.DockerProvider;
import aeterna.chaos.cluster.k3s.K3s;
import aeterna.chaos.cluster.kind.Kind;
import aeterna.chaos.cluster.kube.KubeCluster;
import aeterna.chaos.image.BuildCache;
import aeterna.chaos.image.ImageMode;
import aeterna.chaos.image.Images;
import aeterna.chaos.image.KindProgram;
import aeterna.chaos.journal.Journal;
import aeterna.chaos.journal.Watcher;
import aeterna.chaos.journal.WatcherLog;
import aeterna.chaos.model.Progress;
import aeterna.chaos.model.testbed.Capability;
import aeterna.chaos.model.testbed.Image;
import aeterna.chaos.plan.AddOn;
import aeterna.chaos.process.Programs;
import aeterna.chaos.time.Clock;
import aeterna.chaos.time.Timekeeper;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Selects the providers that create testbeds in Docker on this machine, and the images that they need. */
public final class LocalTestbeds {
    /** The image of a testbed's nodes, by provider. */
    private static final Map<String, String> NODES = Map.of(K3s.NAME, "node", KindNodes.PROVIDER, "kind-node");

    /** The images of the helper containers that act on the nodes. */
    private static final List<String> HELPERS = List.of("netops");

    /** The images that run in every cluster. */
    private static final List<String> IN_CLUSTER = List.of("pause", "coredns", "busybox");

    private final Path home;
    private final Path state;
    private final ImageMode mode;
    private final Images images;
    private final Programs programs;
    private final Map<String, String> environment;

    /**
     * @param home the project directory
     * @param mode where images come from
     */
    public LocalTestbeds(Path home, ImageMode mode, Programs programs, Map<String, String> environment) {
        this.home = home;
        this.mode = mode;
        this.programs = programs;
        this.environment = Map.copyOf(environment);
        this.state = BuildCache.of(environment).folder();
        this.images = Images.of(home, mode, programs, environment);
    }

    public static Set<String> providers() {
        return NODES.keySet();
    }

    /** Builds and pulls images. */
    public Images images() {
        return images;
    }

    /** The rollback steps of the faults that may still be active on a testbed. */
    public Journal journal(String testbed, Clock clock, Watcher watcher) {
        // One file for each testbed: a writer holds the testbed's lock, so there is never more than one.
        return new Journal(state.resolve(testbed + ".undo.jsonl"), clock, watcher);
    }

    /** What a testbed's watchers did since the last run. */
    public WatcherLog watcherLog(String testbed) {
        return new WatcherLog(state.resolve(testbed + ".watcher.log"));
    }

    /** Builds or pulls the images of a provider's testbeds, and its program if it has one. Returns the images by name. */
    public Map<String, Image> ensureImages(String provider, Progress progress) {
        return ensureImages(provider, Set.of(AddOn.STORAGE), progress);
    }

    /** Obtains a stack's images first, because a mistake is most likely there. If it builds any, the testbed's share that build. */
    public void ensureImagesAfter(Runnable stackImages, String provider, Set<AddOn> addOns, Progress progress) {
        images.buildingAlso(imageNames(provider, addOns), stackImages);
        ensureImages(provider, addOns, progress);
    }

    private Map<String, Image> ensureImages(String provider, Set<AddOn> addOns, Progress progress) {
        if (provider.equals(KindNodes.PROVIDER)) {
            kind(progress);
        }
        return images.ensure(imageNames(provider, addOns), progress);
    }

    /** Where the images of a provider's testbed and of its stack would come from. Nothing is pulled or built. */
    public ImageOutlook imageOutlook(String provider, Set<AddOn> addOns, Collection<Image> stack) {
        var wanted = new TreeMap<String, Image>();
        imageNames(provider, addOns)
                .forEach(name -> wanted.put(
                        name,
                        new Image(
                                name,
                                Image.Flavour.OFFLINE,
                                images.recipes().get(name).tag())));
        return new ImageOutlook(images, mode, wanted.get(NODES.get(provider)), wanted.values(), stack);
    }

    /** What the testbed could do after {@code up}. Nothing is pulled, built or created. */
    public Set<Capability> expectedCapabilities(TestbedRequest request) {
        return provider(Progress.none())
                .expectedCapabilities(request, imageOutlook(request.provider(), Set.of(), List.of())::upstreamNode);
    }

    /** Finds, creates and removes testbeds of every provider. */
    public DockerProvider provider(Progress progress) {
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
        return new KindProgram(programs, environment).require(images, progress);
    }

    /** The recipe for a distribution's testbeds. */
    public Blueprint blueprint(Distribution distribution, Progress progress) {
        var recipes = images.recipes();
        var node = recipes.get(NODES.get(distribution.name()));
        var nodeImages = new HashSet<String>();
        if (mode != ImageMode.REAL) {
            nodeImages.add(node.tag());
        }
        if (mode.forImage(node.name()) != ImageMode.OFFLINE) {
            node.real().ifPresent(nodeImages::add);
        }
        // It covers netops, because each node boots with the copy that it was created with.
        var fingerprint = imageNames(distribution.name(), AddOn.ALL).stream()
                        .map(name -> recipes.get(name).tag())
                        .collect(Collectors.joining("\n"))
                + addOns().texts();
        return new Blueprint(
                distribution,
                recipes.get("netops").tag(),
                () -> images.ensure(HELPERS, progress),
                nodeImages,
                fingerprint,
                () -> materials(distribution.name(), progress),
                mode == ImageMode.AUTO
                        ? Optional.of(() -> new LocalTestbeds(home, ImageMode.LOCAL_NODE, programs, environment)
                                .materials(distribution.name(), progress))
                        : Optional.empty());
    }

    /** The volume provisioner is included unless it would have to be built. */
    private Blueprint.Materials materials(String provider, Progress progress) {
        var withVolumes = images.missingAfterPull(List.of(AddOn.STORAGE.recipe()), progress)
                .isEmpty();
        var included = withVolumes ? Set.of(AddOn.STORAGE) : Set.<AddOn>of();
        var leftOut = AddOn.ALL.stream()
                .filter(addOn -> !included.contains(addOn))
                .map(AddOn::manifest)
                .toList();
        var byName = ensureImages(provider, included, progress);
        var inCluster = inCluster(included).map(byName::get).toList();
        return new Blueprint.Materials(
                byName.get(NODES.get(provider)),
                byName.get("registry"),
                byName.get("pause"),
                inCluster,
                addOns().filled(file -> !leftOut.contains(file), templateValues(inCluster)),
                withVolumes,
                images.file(byName.get("netops"), "/aeterna-chaos-netops"));
    }

    static Map<String, String> templateValues(Collection<Image> images) {
        return images.stream().collect(Collectors.toMap(image -> "image." + image.name(), Image::reference));
    }

    public StorageAddOn storage() {
        return new StorageAddOn(addOns(), images::ensure);
    }

    public PolicySelfTest policies() {
        return new PolicySelfTest(images::ensure);
    }

    public MetricsAddOn metrics() {
        return new MetricsAddOn(
                addOns(),
                progress -> images.ensure(List.of(MetricsAddOn.NAME), progress).get(MetricsAddOn.NAME));
    }

    private ManifestTemplates addOns() {
        return new ManifestTemplates(home.resolve("kind-config/addons"));
    }

    private static Stream<String> inCluster(Set<AddOn> addOns) {
        var names = new ArrayList<>(IN_CLUSTER);
        addOns.stream().sorted().map(AddOn::recipe).forEach(names::add);
        if (addOns.contains(AddOn.STORAGE)) {
            names.add(StorageAddOn.HELPER);
        }
        return names.stream();
    }

    private static Stream<String> madeOf(String provider, Set<AddOn> addOns) {
        return Stream.concat(Stream.of(NODES.get(provider), "registry"), inCluster(addOns));
    }

    private static List<String> imageNames(String provider, Set<AddOn> addOns) {
        return Stream.concat(HELPERS.stream(), madeOf(provider, addOns)).toList();
    }
}
