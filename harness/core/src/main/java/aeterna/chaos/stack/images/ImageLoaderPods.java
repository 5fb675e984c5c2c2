package aeterna.chaos.stack.images;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.ClusterPolling;
import aeterna.chaos.cluster.state.PodImages;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Progress;
import aeterna.chaos.time.Timekeeper;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Makes kubelets pull images, with a short-lived pod on each node. This needs no tool in the node image, and works with pull Secrets.
 *
 * <p>The containers never start: they refer to a missing ConfigMap, which the kubelet reads only after it has pulled the image.
 */
record ImageLoaderPods(Cluster cluster, Timekeeper clock) {
    /** Admission policies and quotas usually exempt it. */
    static final String NAMESPACE = "kube-system";

    private static final String NAME = "aeterna-chaos-image-loader";
    private static final Map<String, String> LABELS = Map.of("app.kubernetes.io/name", NAME);
    private static final String PULLED = "CreateContainerConfigError";
    private static final Pattern FAILING =
            Pattern.compile("ErrImage|ImagePull|ImageInspect|InvalidImage|RegistryUnavailable");
    private static final Duration TIMEOUT = Duration.ofMinutes(20);
    private static final Duration INTERVAL = Duration.ofMillis(400);

    /** The kubelet retries a pull after 10 s, and after another 20 s and 40 s. */
    private static final Duration RETRIES = Duration.ofSeconds(90);

    /** The kubelet repeats all pulls of a pod at each attempt, and allows a burst of 10. Further ones might never get their turn. */
    private static final int BATCH = 8;

    /** The pulls of one pod share these. */
    record LoaderPlace(String node, String namespace, List<String> pullSecrets) {}

    /** @param refresh whether to ask the registry even if the node has that tag */
    record NodePull(LoaderPlace place, String reference, boolean refresh) {}

    /** Returns the pulls that failed, each with its cause. */
    Map<NodePull, String> pull(Collection<NodePull> pulls, Progress.Step step) {
        var failed = new LinkedHashMap<NodePull, String>();
        var pending = new LinkedHashMap<String, Map<NodePull, String>>();
        try {
            batches(pulls).forEach(group -> {
                var name = NAME + "-" + pending.size();
                try {
                    cluster.apply(manifest(name, group.get(0).place(), group));
                    pending.put(name, new LinkedHashMap<>());
                    group.forEach(pull -> pending.get(name).put(pull, ""));
                } catch (Problem rejected) {
                    group.forEach(pull -> failed.put(pull, rejected.getMessage()));
                }
            });
            var lastActive = new AtomicLong(clock.nanos());
            new ClusterPolling(cluster, clock).until(TIMEOUT, INTERVAL, () -> {
                cluster.podImages(LABELS)
                        .forEach(pod ->
                                update(pod, pending.getOrDefault(pod.pod().name(), new HashMap<>()), failed));
                var left = pending.values().stream()
                        .flatMap(states -> states.values().stream())
                        .toList();
                step.at(pulls.size() - (long) left.size(), pulls.size(), "");
                if (!left.stream().allMatch(state -> FAILING.matcher(state).lookingAt())) {
                    lastActive.set(clock.nanos());
                }
                return left.isEmpty() || clock.since(lastActive.get()).compareTo(RETRIES) > 0;
            });
            pending.values()
                    .forEach(states -> states.forEach((pull, state) ->
                            failed.put(pull, state.isEmpty() ? "the kubelet did not respond" : state)));
            return failed;
        } finally {
            if (!Thread.currentThread().isInterrupted()) {
                removeAll();
            }
        }
    }

    private static Stream<List<NodePull>> batches(Collection<NodePull> pulls) {
        return pulls.stream()
                .collect(Collectors.groupingBy(NodePull::place, LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .flatMap(group -> IntStream.iterate(0, from -> from < group.size(), from -> from + BATCH)
                        .mapToObj(from -> group.subList(from, Math.min(from + BATCH, group.size()))));
    }

    private void update(PodImages loader, Map<NodePull, String> states, Map<NodePull, String> failed) {
        for (var container : loader.containers()) {
            states.replaceAll(
                    (pull, state) -> pull.reference().equals(container.reference()) ? container.waiting() : state);
        }
        states.values().removeIf(state -> state.startsWith(PULLED));
        if (loader.pod().phase().equals("Failed")) {
            states.keySet()
                    .forEach(pull -> failed.put(
                            pull, "the kubelet rejected the pod " + loader.pod().id()));
            states.clear();
        }
        if (states.isEmpty()) {
            remove(loader.pod());
        }
    }

    /** Also removes those of an interrupted run. */
    void removeAll() {
        cluster.podImages(LABELS).forEach(loader -> remove(loader.pod()));
    }

    private void remove(PodStatus pod) {
        cluster.deletePod(pod.namespace(), pod.name(), pod.uid(), Optional.of(Duration.ZERO));
    }

    /** It meets the restricted Pod Security Standard, because a pod with a pull Secret must be in the Secret's namespace. */
    private static String manifest(String name, LoaderPlace place, List<NodePull> pulls) {
        var text = new StringBuilder("""
            apiVersion: v1
            kind: Pod
            metadata:
              name: %s
              namespace: "%s"
              labels: {app.kubernetes.io/name: %s}
            spec:
              nodeName: "%s"
              imagePullSecrets: [%s]
              automountServiceAccountToken: false
              terminationGracePeriodSeconds: 0
              tolerations: [{operator: Exists}]
              securityContext: {runAsNonRoot: true, runAsUser: 65534, seccompProfile: {type: RuntimeDefault}}
              containers:
            """.formatted(
                        name,
                        place.namespace(),
                        NAME,
                        place.node(),
                        place.pullSecrets().stream()
                                .map(secret -> "{name: \"" + secret + "\"}")
                                .collect(Collectors.joining(", "))));
        for (var i = 0; i < pulls.size(); i++) {
            text.append(
                    """
                - name: image-%s
                  image: "%s"
                  imagePullPolicy: %s
                  envFrom: [{configMapRef: {name: %s-never-starts}}]
                  securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
                """.formatted(i, pulls.get(i).reference(), pulls.get(i).refresh() ? "Always" : "IfNotPresent", NAME)
                            .indent(4));
        }
        return text.toString();
    }
}
