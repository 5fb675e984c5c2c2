package aeterna.chaos.stack.images;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.ClusterPolling;
import aeterna.chaos.cluster.Inventory;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.state.PodImages;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.model.Node;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Progress;
import aeterna.chaos.model.testbed.Image;
import aeterna.chaos.model.testbed.ImageIds;
import aeterna.chaos.model.testbed.ImageReference;
import aeterna.chaos.stack.images.ImageLoaderPods.LoaderPlace;
import aeterna.chaos.stack.images.ImageLoaderPods.NodePull;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.yaml.Yaml;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Makes a testbed run the builds that were resolved on the host. Every node that a pod can move to gets the pod's images in advance, so
 * that no recovery time includes a pull.
 */
public final class TestbedImages {
    private static final Duration TERMINATION = Duration.ofMinutes(6);
    private static final Duration INTERVAL = Duration.ofMillis(250);

    private final Testbed testbed;
    private final Cluster cluster;
    private final String namespace;
    private final Timekeeper clock;
    private final Progress progress;
    private final LoadedImages loaded;
    private final ImageLoaderPods loaders;

    /** The builds of the images from Docker, by normalized reference. */
    private final Map<String, String> ids = new TreeMap<>();

    /** The images that the nodes pull in place of Docker's incomplete copies, by normalized reference. */
    private final Map<String, Image> leftToNodes = new TreeMap<>();

    /** @throws Problem in an existing cluster */
    public TestbedImages(Testbed testbed, String namespace, Timekeeper clock, Progress progress) {
        testbed.requireDisposable();
        this.testbed = testbed;
        this.namespace = namespace;
        this.clock = clock;
        this.progress = progress;
        cluster = testbed.cluster();
        loaded = new LoadedImages(cluster);
        loaders = new ImageLoaderPods(cluster, clock);
    }

    /**
     * Loads the images, and removes whatever runs an earlier build of them.
     *
     * @param inDocker resolves those of the references that Docker has
     */
    public void beforeDeployment(ImageUse use, Function<Set<String>, Collection<Image>> inDocker) {
        loaders.removeAll();
        var pods = pods();
        var images = new ArrayList<>(use.inPods());
        images.forEach(this::remember);
        images.addAll(inDocker.apply(undeclared(pods)));
        images.forEach(this::remember);
        var changed = ids.keySet().stream()
                .filter(reference -> !loaded.id(LoadedImages.PODS, reference).equals(ids.get(reference)))
                .collect(Collectors.toCollection(ArrayList::new));
        changed.forEach(reference -> loaded.set(LoadedImages.PODS, reference, LoadedImages.CHANGING));
        loaded.save();
        for (var remote : testbed.provide(images, progress)) {
            var reference = ImageReference.normalized(remote.reference());
            leftToNodes.put(reference, remote);
            ids.remove(reference);
            changed.remove(reference);
            loaded.set(LoadedImages.PODS, reference, "");
        }
        load(pods);
        reinstallIfNeeded(use, changed);
        restart(using(changed));
        ids.forEach((reference, id) -> {
            loaded.set(LoadedImages.PODS, reference, id);
            loaded.set(LoadedImages.stack(namespace), reference, id);
        });
        loaded.save();
    }

    /** Makes tags stand for other builds. The running pods keep theirs, so the next deployment replaces them. */
    public void retag(Collection<Image> images) {
        images.forEach(this::remember);
        ids.keySet().forEach(reference -> loaded.set(LoadedImages.PODS, reference, LoadedImages.CHANGING));
        loaded.save();
        testbed.provide(images, progress);
        load(List.of());
    }

    /** Loads the images that only the running pods reveal, such as an operator's defaults. Returns the stack's ids by reference. */
    public Map<String, String> afterDeployment() {
        var pods = pods();
        load(pods);
        var all = new TreeMap<String, String>();
        pods.stream()
                .filter(this::inStack)
                .flatMap(pod -> pod.containers().stream())
                .filter(container -> !container.id().isEmpty())
                .forEach(container -> all.put(
                        ImageReference.normalized(container.reference()),
                        container.id().replaceFirst(".*@", "")));
        leftToNodes.forEach((reference, image) -> requireSameBuild(image, all.get(reference)));
        all.putAll(ids);
        return all;
    }

    /** In the store that has incomplete images, Docker's id is the digest that the registry has for the same build. */
    private static void requireSameBuild(Image inDocker, String pulled) {
        if (pulled != null && !pulled.equals(inDocker.id()) && !pulled.equals(inDocker.build())) {
            throw new Problem(
                    "Docker's copy of " + inDocker.reference() + " is incomplete, and the nodes pulled another build: "
                            + ImageIds.abbreviated(pulled + " instead of " + inDocker.id()),
                    "Push your build, or pull the published one. Then run `./chaos down` and try again.");
        }
    }

    private void remember(Image image) {
        ids.put(ImageReference.normalized(image.reference()), image.build());
    }

    /** The images of the stack's pods that no manifest names, if a pod waits for them or they came from Docker before. */
    private Set<String> undeclared(List<PodImages> pods) {
        return pods.stream()
                .filter(this::inStack)
                .flatMap(pod -> pod.references().stream()
                        .filter(reference -> pod.pod().phase().equals("Pending")
                                || !loaded.id(LoadedImages.PODS, reference).isEmpty()))
                .filter(reference -> !ids.containsKey(reference) && !reference.contains("@"))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private void load(List<PodImages> pods) {
        var pulls = missing(pods);
        if (pulls.isEmpty()) {
            return;
        }
        pulls.stream().filter(NodePull::refresh).forEach(pull -> note(pull, LoadedImages.CHANGING));
        loaded.save();
        try (var step = progress.begin("images: loading them on the nodes", Duration.ofSeconds(3L + pulls.size()))) {
            var failed = loaders.pull(pulls, step);
            pulls.stream()
                    .filter(pull -> !failed.containsKey(pull))
                    .forEach(pull -> note(pull, ids.getOrDefault(pull.reference(), LoadedImages.REMOTE)));
            loaded.save();
            failed.forEach((pull, why) -> {
                var what = pull.place().node() + " cannot pull " + pull.reference() + ": " + why;
                if (pull.refresh()) {
                    step.failed("see below");
                    throw new Problem(
                            what,
                            "Check the free disk space with `docker system df`, then run `./chaos down` and try again.");
                }
                progress.report("warning: " + what + ". A pod that moves there pulls it during the experiment");
            });
        }
    }

    private void note(NodePull pull, String id) {
        loaded.set(LoadedImages.node(pull.place().node()), pull.reference(), id);
    }

    private List<NodePull> missing(List<PodImages> pods) {
        var helpers = volumeHelperImages();
        var pulls = new ArrayList<NodePull>();
        for (var node : testbed.topology().nodes()) {
            var scope = LoadedImages.node(node.name());
            var system = new LoaderPlace(node.name(), ImageLoaderPods.NAMESPACE, List.of());
            var worker = node.role() == Node.NodeRole.WORKER;
            var candidates =
                    pods.stream().filter(pod -> worker || pod.mayRunOn(node)).toList();
            ids.forEach((reference, id) -> {
                var there = loaded.id(scope, reference);
                var needed = worker
                        || !there.isEmpty()
                        || candidates.stream().anyMatch(pod -> pod.references().contains(reference));
                if (needed && !there.equals(id)) {
                    pulls.add(new NodePull(system, reference, true));
                }
            });
            var others = new TreeMap<String, LoaderPlace>();
            helpers.stream().filter(any -> worker).forEach(reference -> others.put(reference, system));
            candidates.stream()
                    .filter(this::mayMove)
                    .forEach(pod -> pod.references().forEach(reference -> {
                        if (pod.pullSecrets().isEmpty()) {
                            others.putIfAbsent(reference, system);
                        } else {
                            others.put(
                                    reference,
                                    new LoaderPlace(node.name(), pod.pod().namespace(), pod.pullSecrets()));
                        }
                    }));
            others.forEach((reference, place) -> {
                if (!ids.containsKey(reference) && loaded.id(scope, reference).isEmpty()) {
                    pulls.add(new NodePull(place, reference, false));
                }
            });
        }
        return pulls;
    }

    /** No fault displaces the add-ons on the control plane. A pod that has not started may name an image that does not exist. */
    private boolean mayMove(PodImages images) {
        var pod = images.pod();
        return pod.isReschedulable()
                && pod.ready()
                && !pod.terminating()
                && !(pod.namespace().equals(ImageLoaderPods.NAMESPACE)
                        && pod.node().equals(testbed.topology().controlPlane().name()));
    }

    /** The provisioner starts a pod for each new volume, also during a recovery. */
    private List<String> volumeHelperImages() {
        return cluster
                .manifest("v1", "ConfigMap", "kube-system", "local-path-config")
                .flatMap(config -> config.textAt("data", "helperPod.yaml"))
                .stream()
                .flatMap(text -> Yaml.parse("helperPod.yaml", text).listAt("spec", "containers").stream())
                .flatMap(container -> container.textAt("image").stream())
                .map(ImageReference::normalized)
                .toList();
    }

    /** A Job runs only once, and a database may not survive the restart of all its members. */
    private void reinstallIfNeeded(ImageUse use, List<String> changed) {
        var ofPods = using(changed).stream()
                .filter(pod -> inStack(pod) && !pod.pod().owner().matches("(ReplicaSet|DaemonSet)/.*"))
                .flatMap(pod -> pod.references().stream().filter(changed::contains));
        var ofManifests = use.installed().stream().filter(reference -> {
            var before = loaded.id(LoadedImages.stack(namespace), reference);
            return ids.containsKey(reference) && !before.isEmpty() && !before.equals(ids.get(reference));
        });
        var cause = Stream.concat(ofPods, ofManifests).findFirst();
        if (cause.isPresent() && use.deployedByHarness()) {
            try (var step = progress.begin(
                    "stack: removing the deployment with an earlier build of " + cause.get(), Duration.ofSeconds(40))) {
                step.at(0, 1, "deleting namespace " + namespace);
                new Inventory(testbed, namespace, clock).removeStack();
            }
        }
    }

    /** In all namespaces, because a tag belongs to the whole node. */
    private void restart(List<PodImages> outdated) {
        outdated.stream()
                .filter(pod -> inStack(pod)
                        && pod.pod().owner().isEmpty()
                        && pod.pod().phase().equals("Running"))
                .findFirst()
                .ifPresent(bare -> {
                    throw new Problem(
                            "the pod " + bare.pod().id()
                                    + " runs an earlier build of its image, and no controller would replace it",
                            "Delete the pod, run `./chaos up` with this stack, and create the pod again.");
                });
        var pods = outdated.stream()
                .map(PodImages::pod)
                .filter(pod -> !pod.owner().isEmpty())
                .toList();
        if (pods.isEmpty()) {
            return;
        }
        try (var step = progress.begin("stack: replacing the pods that run an earlier build", Duration.ofSeconds(5))) {
            pods.forEach(pod -> cluster.deletePod(pod.namespace(), pod.name(), pod.uid(), Optional.empty()));
            for (var pod : pods) {
                if (!new ClusterPolling(cluster, clock).until(TERMINATION, INTERVAL, () -> !exists(pod))) {
                    step.failed("see below");
                    throw new Problem(
                            "the pod " + pod.id() + " runs an earlier build, and did not terminate within "
                                    + TERMINATION.toMinutes() + " minutes",
                            "Check its finalizers and its grace period, or remove the testbed with `./chaos down`.");
                }
            }
        }
    }

    private boolean exists(PodStatus pod) {
        return cluster.pod(pod.namespace(), pod.name())
                .filter(now -> now.uid().equals(pod.uid()))
                .isPresent();
    }

    private List<PodImages> using(List<String> references) {
        return references.isEmpty()
                ? List.of()
                : pods().stream()
                        .filter(pod -> !Collections.disjoint(pod.references(), references))
                        .toList();
    }

    private boolean inStack(PodImages pod) {
        return pod.pod().namespace().equals(namespace);
    }

    /** Without finished pods and the control plane's static pods. */
    private List<PodImages> pods() {
        return cluster.podImages(Map.of()).stream()
                .filter(pod -> !Set.of("Succeeded", "Failed").contains(pod.pod().phase())
                        && !pod.pod().owner().startsWith("Node/"))
                .toList();
    }
}
