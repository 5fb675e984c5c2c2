package aeterna.chaos.model.testbed;

import java.util.Map;

/**
 * The Kubernetes settings that determine how fast a node failure is detected.
 *
 * @param name the settings' name, such as {@code stock} or {@code tuned}
 * @param controllerManager flags of kube-controller-manager without dashes
 * @param apiServer flags of kube-apiserver without dashes
 * @param kubelet fields of KubeletConfiguration
 */
public record NodeTimers(
        String name,
        Map<String, String> controllerManager,
        Map<String, String> apiServer,
        Map<String, String> kubelet) {
    public NodeTimers {
        controllerManager = Map.copyOf(controllerManager);
        apiServer = Map.copyOf(apiServer);
        kubelet = Map.copyOf(kubelet);
    }
}
