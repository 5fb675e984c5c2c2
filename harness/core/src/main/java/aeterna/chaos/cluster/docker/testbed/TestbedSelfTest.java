package aeterna.chaos.cluster.docker.testbed;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.Disks;
import aeterna.chaos.cluster.Machines;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.model.Problem;
import aeterna.chaos.time.Timekeeper;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/** Checks what the faults rely on, so that an unsuitable node image or kernel fails here and not as a verdict about the user's stack. */
record TestbedSelfTest(Cluster cluster, Machines machines, Disks disks, Timekeeper time) {
    static final String NAMESPACE = "kube-system";
    static final String CLIENT = "self-test-client";
    static final String SERVER = "self-test-server";

    /** Each check takes a few seconds. The limit is for a machine that is busy. */
    private static final Duration LIMIT = Duration.ofMinutes(3);

    private static final Duration INTERVAL = Duration.ofMillis(250);
    private static final String CONTENT = "self-test-content";

    /** @throws Problem that names the check that failed. Its pods then stay, for the support bundle */
    void run(String clientNode, String serverNode, String busybox) {
        var manifest = manifest(clientNode, serverNode, busybox);
        var node = List.of(serverNode);
        require("the API server accepts pods", () -> {
            cluster.apply(manifest);
            return "";
        });
        require("a pod with mount propagation starts", () -> notReady(CLIENT));
        require("a pod may open more than 1,024 files", () -> {
            var limit = cluster.exec(NAMESPACE, CLIENT, "sh", "-c", "ulimit -n").strip();
            return limit.matches("\\d{1,4}") && Integer.parseInt(limit) <= 1024 ? "its limit is " + limit : "";
        });
        require("DNS resolves a Service", () -> {
            cluster.exec(NAMESPACE, CLIENT, "nslookup", "-type=a", "kubernetes.default.svc.cluster.local");
            return "";
        });
        require("a pod writes to a volume", () -> notReady(SERVER));
        require(
                "the volume has its own file system",
                () -> disks.layout(node).disks().isEmpty() ? "it is a directory on the disk of " + serverNode : "");
        require("a pod reaches a pod on another node", this::noResponse);
        try {
            require("a node freezes", () -> {
                machines.freeze(node);
                return noResponse().isEmpty() ? "its pod still responds" : "";
            });
        } finally {
            machines.thaw(node);
        }
        require("a frozen node returns", this::noResponse);
        cluster.delete(manifest);
        require(
                "a volume is removed",
                () -> disks.layout(node).disks().isEmpty() ? "" : "it is still mounted on " + serverNode);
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
                    "the testbed failed the self-test '" + check + "': " + last.get(), "Run `./chaos doctor`.");
        }
    }

    private String notReady(String name) {
        var pod = pod(name);
        return pod.ready() ? "" : (pod.id() + " is " + pod.phase() + " " + pod.notReadyReason()).strip();
    }

    /** A whole request, because the kernel accepts connections for a frozen process. */
    private String noResponse() {
        var address = pod(SERVER).address();
        var body = cluster.exec(NAMESPACE, CLIENT, "sh", "-c", "timeout 1 wget -qO- http://$0:8080/ || true", address);
        return body.contains(CONTENT) ? "" : address + " does not respond";
    }

    private PodStatus pod(String name) {
        return cluster.pod(NAMESPACE, name).orElseThrow(() -> new Problem("the pod " + name + " does not exist", ""));
    }

    private static String manifest(String clientNode, String serverNode, String busybox) {
        return """
            apiVersion: v1
            kind: Pod
            metadata: {name: %2$s, namespace: %1$s}
            spec:
              nodeName: %4$s
              terminationGracePeriodSeconds: 0
              tolerations: [{operator: Exists}]
              containers:
                - name: client
                  image: "%6$s"
                  command: [sleep, "3600"]
                  volumeMounts: [{name: node, mountPath: /node, readOnly: true, mountPropagation: HostToContainer}]
              volumes: [{name: node, hostPath: {path: /etc}}]
            ---
            apiVersion: v1
            kind: PersistentVolumeClaim
            metadata: {name: %3$s, namespace: %1$s}
            spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 16Mi}}}
            ---
            apiVersion: v1
            kind: Pod
            metadata: {name: %3$s, namespace: %1$s}
            spec:
              nodeSelector: {kubernetes.io/hostname: %5$s}
              terminationGracePeriodSeconds: 0
              tolerations: [{operator: Exists}]
              containers:
                - name: server
                  image: "%6$s"
                  command: [sh, -c, "echo %7$s >/data/index.html && exec httpd -f -p 8080 -h /data"]
                  readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 1}
                  volumeMounts: [{name: data, mountPath: /data}]
              volumes: [{name: data, persistentVolumeClaim: {claimName: %3$s}}]
            """.formatted(NAMESPACE, CLIENT, SERVER, clientNode, serverNode, busybox, CONTENT);
    }
}
