package aeterna.chaos.cluster.docker.testbed;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.Disks;
import aeterna.chaos.cluster.Machines;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.model.Node;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.testbed.Image;
import aeterna.chaos.time.Timekeeper;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Checks what the faults rely on, so that an unsuitable node image or kernel fails here and not as a verdict about the user's stack. */
public record TestbedSelfTest(
        Cluster cluster,
        Machines machines,
        Disks disks,
        Timekeeper time,
        String clientNode,
        String serverNode,
        String busybox) {
    static final String NAMESPACE = "kube-system";
    static final String CLIENT = "self-test-client";
    static final String SERVER = "self-test-server";

    /** Each check takes a few seconds. The limit is for a machine that is busy. */
    private static final Duration LIMIT = Duration.ofSeconds(90);

    private static final Duration INTERVAL = Duration.ofMillis(250);
    private static final String CONTENT = "self-test-content";

    /** Empty for a testbed without workers. */
    public static Optional<TestbedSelfTest> of(Testbed testbed, Image busybox, Timekeeper time) {
        return testbed.topology().nodes().stream()
                .filter(node -> node.role() == Node.NodeRole.WORKER)
                .findFirst()
                .map(worker -> new TestbedSelfTest(
                        testbed.cluster(),
                        testbed.machines(),
                        testbed.disks(),
                        time,
                        testbed.topology().controlPlane().name(),
                        worker.name(),
                        busybox.reference()));
    }

    /**
     * @param newImage adds the slower checks, which a node image needs to pass only once
     * @throws Problem that names the check that failed. Its pods then stay, for the support bundle
     */
    void run(boolean withVolumes, boolean newImage) {
        var manifest = client() + "---\n" + server(withVolumes);
        apply(manifest);
        checkClient();
        if (withVolumes) {
            checkVolume();
        }
        require("a pod reaches a pod on another node", this::noResponse);
        checkOutage("a node freezes", machines::freeze, "a frozen node returns", machines::thaw);
        if (newImage) {
            checkOutage("a node powers off", machines::powerOff, "a node boots again", machines::powerOn);
            if (withVolumes) {
                require("a volume is mounted after a boot", this::notMounted);
            }
        }
        cluster.delete(manifest);
        if (withVolumes) {
            checkVolumeRemoval();
        }
    }

    /** Checks only the volumes, and does not disturb other pods. */
    public void runForVolumes() {
        try {
            apply(server(true));
            checkVolume();
        } finally {
            cluster.delete(server(true));
        }
        checkVolumeRemoval();
    }

    /** Checks only that NetworkPolicies are enforced, and does not disturb other pods. */
    public void runForPolicies() {
        var manifest = client() + "---\n" + server(false);
        var policy = """
            apiVersion: networking.k8s.io/v1
            kind: NetworkPolicy
            metadata: {name: %2$s, namespace: %1$s}
            spec: {podSelector: {matchLabels: {app: %2$s}}, policyTypes: [Ingress]}
            """.formatted(NAMESPACE, SERVER);
        try {
            apply(manifest);
            require("a pod reaches a pod on another node", this::noResponse);
            apply(policy);
            require("a NetworkPolicy blocks a connection", this::stillResponds);
            cluster.delete(policy);
            require("a deleted NetworkPolicy blocks nothing", this::noResponse);
        } finally {
            cluster.delete(manifest + "---\n" + policy);
        }
    }

    private void apply(String manifest) {
        require("the API server accepts objects", () -> {
            cluster.apply(manifest);
            return "";
        });
    }

    private void checkClient() {
        require("a pod with mount propagation starts", () -> notReady(CLIENT));
        require("a pod may open more than 1,024 files", () -> {
            var limit = cluster.exec(NAMESPACE, CLIENT, "sh", "-c", "ulimit -n").strip();
            return limit.matches("\\d{1,4}") && Integer.parseInt(limit) <= 1024 ? "its limit is " + limit : "";
        });
        require("DNS resolves a Service", () -> {
            cluster.exec(NAMESPACE, CLIENT, "nslookup", "-type=a", "kubernetes.default.svc.cluster.local");
            return "";
        });
    }

    private void checkVolume() {
        require("a pod writes to a volume", () -> notReady(SERVER));
        require("the volume has its own file system", this::notMounted);
    }

    private void checkVolumeRemoval() {
        require("a volume is removed", () -> notMounted().isEmpty() ? "it is still mounted on " + serverNode : "");
    }

    private void checkOutage(String begins, Consumer<List<String>> begin, String ends, Consumer<List<String>> end) {
        try {
            require(begins, () -> {
                begin.accept(List.of(serverNode));
                return stillResponds();
            });
        } finally {
            end.accept(List.of(serverNode));
        }
        require(ends, this::noResponse);
    }

    private String notMounted() {
        return disks.layout(List.of(serverNode)).disks().isEmpty()
                ? "it is a directory on the disk of " + serverNode
                : "";
    }

    private String stillResponds() {
        return noResponse().isEmpty() ? "the pod still responds" : "";
    }

    /** @param failure why the check does not pass yet; empty once it passes */
    private void require(String check, Supplier<String> failure) {
        var last = new AtomicReference<>("no response");
        var passed = time.eventually(
                LIMIT,
                INTERVAL,
                () -> {
                    try {
                        last.set(failure.get());
                    } catch (Problem failed) {
                        last.set(failed.getMessage());
                    }
                    return last.get();
                },
                String::isEmpty);
        if (passed.isEmpty()) {
            throw new Problem(
                    "the testbed failed the self-test '" + check + "': " + last.get(),
                    "If the machine is busy, stop other programs and try again. Otherwise run `./chaos doctor`.");
        }
    }

    private String notReady(String name) {
        var pod = pod(name);
        return pod.ready() ? "" : (pod.id() + " is " + pod.phase() + " " + pod.notReadyReason()).strip();
    }

    /** A whole request, because the kernel accepts connections for a frozen process. */
    private String noResponse() {
        var address = pod(SERVER).address();
        if (address.isEmpty()) {
            return "the pod has no address: " + notReady(SERVER);
        }
        var body = cluster.exec(NAMESPACE, CLIENT, "sh", "-c", "timeout 1 wget -qO- http://$0:8080/ || true", address);
        return body.contains(CONTENT) ? "" : address + " does not respond";
    }

    private PodStatus pod(String name) {
        return cluster.pod(NAMESPACE, name).orElseThrow(() -> new Problem("the pod " + name + " does not exist", ""));
    }

    private String client() {
        return """
            apiVersion: v1
            kind: Pod
            metadata: {name: %2$s, namespace: %1$s}
            spec:
              nodeName: %3$s
              terminationGracePeriodSeconds: 0
              tolerations: [{operator: Exists}]
              containers:
                - name: client
                  image: "%4$s"
                  command: [sleep, "3600"]
                  volumeMounts: [{name: node, mountPath: /node, readOnly: true, mountPropagation: HostToContainer}]
              volumes: [{name: node, hostPath: {path: /etc}}]
            """.formatted(NAMESPACE, CLIENT, clientNode, busybox);
    }

    private String server(boolean withVolume) {
        var claim = """
            apiVersion: v1
            kind: PersistentVolumeClaim
            metadata: {name: %2$s, namespace: %1$s}
            spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 16Mi}}}
            ---
            """.formatted(NAMESPACE, SERVER);
        var volume = withVolume ? "persistentVolumeClaim: {claimName: " + SERVER + "}" : "emptyDir: {}";
        return (withVolume ? claim : "") + """
            apiVersion: v1
            kind: Pod
            metadata: {name: %2$s, namespace: %1$s, labels: {app: %2$s}}
            spec:
              nodeSelector: {kubernetes.io/hostname: %3$s}
              terminationGracePeriodSeconds: 0
              tolerations: [{operator: Exists}]
              containers:
                - name: server
                  image: "%4$s"
                  command: [sh, -c, "echo %5$s >/data/index.html && exec httpd -f -p 8080 -h /data"]
                  readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 1}
                  volumeMounts: [{name: data, mountPath: /data}]
              volumes: [{name: data, %6$s}]
            """.formatted(NAMESPACE, SERVER, serverNode, busybox, CONTENT, volume);
    }
}
