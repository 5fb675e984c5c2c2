package aeterna.chaos.cluster;

import aeterna.chaos.model.testbed.NodeTimers;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The node timers of a running cluster, which no API reports. A testbed records them in a ConfigMap. Elsewhere they are inferred from the
 * control plane's pods and a node's Lease.
 */
public record EffectiveNodeTimers(Cluster cluster) {
    private static final String SYSTEM = "kube-system";
    private static final String NAME = "aeterna-chaos-node-timers";
    private static final Pattern FLAG = Pattern.compile("--([A-Za-z-]+)=([^\\s\"\\\\,\\]]+)");

    /** Records the timers that the cluster was created with. */
    public void note(NodeTimers timers) {
        cluster.apply(manifest(timers));
    }

    static String manifest(NodeTimers timers) {
        return """
            apiVersion: v1
            kind: ConfigMap
            metadata: {name: %s, namespace: %s}
            data: {name: "%s", controllerManager: "%s", apiServer: "%s", kubelet: "%s"}
            """.formatted(
                        NAME,
                        SYSTEM,
                        timers.name(),
                        flags(timers.controllerManager()),
                        flags(timers.apiServer()),
                        flags(timers.kubelet()));
    }

    private static String flags(Map<String, String> settings) {
        return settings.entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .map(setting -> setting.getKey() + "=" + setting.getValue())
                .collect(Collectors.joining(" "));
    }

    /** The known timers. Absent settings have Kubernetes' defaults. */
    public NodeTimers read() {
        return cluster.manifest("v1", "ConfigMap", SYSTEM, NAME)
                .map(noted -> noted.textsAt("data"))
                .map(data -> new NodeTimers(
                        data.getOrDefault("name", ""),
                        settings(data.getOrDefault("controllerManager", "")),
                        settings(data.getOrDefault("apiServer", "")),
                        settings(data.getOrDefault("kubelet", ""))))
                .orElseGet(() -> new NodeTimers(
                        "as seen", ofPod("kube-controller-manager"), ofPod("kube-apiserver"), ofLease()));
    }

    private static Map<String, String> settings(String flags) {
        return ofFlags("--" + flags.replace(" ", " --"));
    }

    private static Map<String, String> ofFlags(String text) {
        var settings = new HashMap<String, String>();
        FLAG.matcher(text).results().forEach(flag -> settings.put(flag.group(1), flag.group(2)));
        return settings;
    }

    private Map<String, String> ofPod(String component) {
        return cluster.pods(SYSTEM, Map.of("component", component)).stream()
                .findFirst()
                .flatMap(pod -> cluster.object("v1", "Pod", SYSTEM, pod.name()))
                .map(EffectiveNodeTimers::ofFlags)
                .orElse(Map.of());
    }

    private Map<String, String> ofLease() {
        return cluster.nodes().stream()
                .findFirst()
                .flatMap(node -> cluster.manifest("coordination.k8s.io/v1", "Lease", "kube-node-lease", node.name()))
                .flatMap(lease -> lease.textAt("spec", "leaseDurationSeconds"))
                .map(seconds -> Map.of("nodeLeaseDurationSeconds", seconds))
                .orElse(Map.of());
    }
}
