package aeterna.chaos.cluster.kind;

import aeterna.chaos.cluster.TestbedRequest;
import aeterna.chaos.cluster.docker.Addresses;
import aeterna.chaos.cluster.docker.SharedStorage;
import aeterna.chaos.cluster.docker.testbed.ApiServerArguments;
import aeterna.chaos.cluster.docker.testbed.Blueprint;
import aeterna.chaos.model.Node;
import aeterna.chaos.model.testbed.Image;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;

/** Generates a testbed's kind configuration. It uses JSON, which is valid YAML, so that labels and names are always quoted. */
record KindSettings(TestbedRequest request, Blueprint.Materials materials, Addresses addresses, String sharedStorage) {
    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
            .build();

    /** The same CIDRs on every testbed, because the add-ons use a fixed Service address. */
    private static final String PODS = "10.42.0.0/16";

    private static final String SERVICES = "10.43.0.0/16";

    /** This kubeadm phase is skipped: the add-ons include a CoreDNS that is spread over zones. */
    private static final String DNS = "addon/coredns";

    String text() {
        return JSON.writeValueAsString(Map.of(
                "kind",
                "Cluster",
                "apiVersion",
                "kind.x-k8s.io/v1alpha4",
                "networking",
                Map.of(
                        "apiServerAddress",
                        addresses.published(),
                        "apiServerPort",
                        request.topology().apiPort(),
                        "podSubnet",
                        PODS,
                        "serviceSubnet",
                        SERVICES,
                        "kubeProxyMode",
                        proxyInNode() ? "none" : "iptables"),
                "nodes",
                request.topology().nodes().stream().map(this::node).toList(),
                "kubeadmConfigPatches",
                List.of(patch("ClusterConfiguration", controlPlane()), patch("KubeletConfiguration", kubelet()))));
    }

    /** Our own node image has kube-proxy in the node itself, not in a pod. */
    private boolean proxyInNode() {
        return materials.node().flavour() == Image.Flavour.OFFLINE;
    }

    private Map<String, Object> node(Node node) {
        var settings = new HashMap<String, Object>();
        settings.put("image", materials.node().reference());
        settings.put("labels", node.labels());
        settings.put("extraMounts", List.of(Map.of("hostPath", sharedStorage, "containerPath", SharedStorage.MOUNT)));
        if (node.role() == Node.NodeRole.WORKER) {
            settings.put("role", "worker");
            settings.put("kubeadmConfigPatches", List.of(patch("JoinConfiguration", registration(node))));
        } else {
            settings.put("role", "control-plane");
            settings.put("extraPortMappings", ports());
            var first = new HashMap<>(registration(node));
            first.put("skipPhases", skipped());
            settings.put("kubeadmConfigPatches", List.of(patch("InitConfiguration", first)));
        }
        return settings;
    }

    /** Registers the node under its topology name. kind would use the container's name. */
    private static Map<String, Object> registration(Node node) {
        var taints = node.taints().stream().map(KindSettings::taint).toList();
        return Map.of("nodeRegistration", Map.of("name", node.name(), "taints", taints));
    }

    /** From {@code key=value:Effect}. */
    private static Map<String, String> taint(String text) {
        var colon = text.lastIndexOf(':');
        var pair = (text.substring(0, colon) + "=").split("=", 3);
        return Map.of("key", pair[0], "value", pair[1], "effect", text.substring(colon + 1));
    }

    /** This replaces kind's list of skipped phases, so it must repeat {@code preflight} and {@code addon/kube-proxy}. */
    private List<String> skipped() {
        return proxyInNode() ? List.of("preflight", DNS, "addon/kube-proxy") : List.of("preflight", DNS);
    }

    private List<Map<String, Object>> ports() {
        return request.topology().ports().stream()
                .map(port -> Map.<String, Object>of(
                        "containerPort",
                        port.containerPort(),
                        "hostPort",
                        port.hostPort(),
                        "listenAddress",
                        addresses.published()))
                .toList();
    }

    private Map<String, Object> controlPlane() {
        var names = Stream.of("localhost", "127.0.0.1", addresses.outside())
                .distinct()
                .toList();
        return Map.of(
                "apiServer",
                Map.of("certSANs", names, "extraArgs", ApiServerArguments.of(request)),
                "controllerManager",
                Map.of("extraArgs", request.timers().controllerManager()),
                // The host's page cache survives a node's power-off, so fsync gains nothing.
                "etcd",
                Map.of("local", Map.of("extraArgs", Map.of("unsafe-no-fsync", "true"))));
    }

    private Map<String, Object> kubelet() {
        var settings = new HashMap<String, Object>();
        // The kubelet rejects numbers that are written as strings.
        request.timers()
                .kubelet()
                .forEach((field, value) -> settings.put(field, value.matches("\\d+") ? Long.valueOf(value) : value));
        // Monitoring must see a full volume while the fault lasts.
        settings.put("volumeStatsAggPeriod", "15s");
        // The API serves only the current log file, which a failing pod's stack traces would soon replace.
        settings.put("containerLogMaxFiles", 2);
        settings.put("containerLogMaxSize", "100Mi");
        // Required by the PostgreSQL operator (stack/flavours/operators/postgres.yaml).
        settings.put("allowedUnsafeSysctls", List.of("net.ipv4.tcp_retries2"));
        return settings;
    }

    /** A merge patch of one part of kubeadm's configuration; kind takes it as a text. */
    private static String patch(String part, Map<String, Object> settings) {
        var whole = new HashMap<>(settings);
        whole.put("kind", part);
        return JSON.writeValueAsString(whole);
    }
}
