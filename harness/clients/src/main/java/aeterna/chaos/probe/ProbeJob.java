package aeterna.chaos.probe;

import aeterna.chaos.format.JsonText;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;

/**
 * The manifests of the probe Job and its Secret, which Kubernetes cleans up by itself.
 *
 * @param run the value of the label {@value Probes#RUN}
 * @param avoided the host names of the nodes to avoid
 * @param clientTimeout how long the pods run without contact from the harness
 */
record ProbeJob(String run, String name, List<String> avoided, Duration clientTimeout) {
    /** The kubelet's port number. The firewalls of managed clusters admit few others from the API server to pods. */
    static final int PORT = 10250;

    static final int PODS = 2;

    /** The Job's deadline, for a hung pod. Normally the pods exit earlier, when the harness stops polling. */
    private static final Duration WORKING = Duration.ofDays(1);

    /** The Job with a short deadline, so that pods that never start are removed even if the harness has died. */
    String starting(String image) {
        return manifest(image, clientTimeout);
    }

    /** The Job with the long deadline. Running pods detect the harness's absence themselves. */
    String working(String image) {
        return manifest(image, WORKING);
    }

    /** Two pods that meet the restricted Pod Security Standard. */
    private String manifest(String image, Duration deadline) {
        return """
            apiVersion: batch/v1
            kind: Job
            metadata:
              name: %1$s
              namespace: %2$s
              labels: {%3$s: "%4$s"}
            spec:
              parallelism: %5$d
              completions: %5$d
              # Another pod would know nothing of what the first one did.
              backoffLimit: 0
              activeDeadlineSeconds: %9$d
              ttlSecondsAfterFinished: 10
              template:
                metadata:
                  labels: {%3$s: "%4$s"}
                  # An eviction would make the result VOID.
                  annotations: {karpenter.sh/do-not-disrupt: "true", cluster-autoscaler.kubernetes.io/safe-to-evict: "false"}
                spec:
                  restartPolicy: Never
                  terminationGracePeriodSeconds: 5
                  automountServiceAccountToken: false
                  enableServiceLinks: false
                  securityContext: {runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
                  affinity: %8$s
                  topologySpreadConstraints:
                  - maxSkew: 1
                    topologyKey: topology.kubernetes.io/zone
                    whenUnsatisfiable: ScheduleAnyway
                    labelSelector: {matchLabels: {%3$s: "%4$s"}}
                  - maxSkew: 1
                    topologyKey: kubernetes.io/hostname
                    whenUnsatisfiable: ScheduleAnyway
                    labelSelector: {matchLabels: {%3$s: "%4$s"}}
                  containers:
                  - name: probe
                    image: "%6$s"
                    args: [/plan/plan.json, "%7$d", "%10$d"]
                    ports: [{containerPort: %7$d}]
                    readinessProbe: {httpGet: {path: /health, port: %7$d}, periodSeconds: 1}
                    resources: {requests: {cpu: 100m, memory: 256Mi}, limits: {memory: 256Mi}}
                    securityContext:
                      allowPrivilegeEscalation: false
                      readOnlyRootFilesystem: true
                      capabilities: {drop: [ALL]}
                    volumeMounts: [{name: plan, mountPath: /plan, readOnly: true}]
                  volumes: [{name: plan, secret: {secretName: %1$s}}]
            """.formatted(
                        name,
                        Probes.NAMESPACE,
                        Probes.RUN,
                        run,
                        PODS,
                        image,
                        PORT,
                        affinity(),
                        deadline.toSeconds(),
                        clientTimeout.toSeconds());
    }

    private String affinity() {
        return avoided.isEmpty()
                ? "{}"
                : "{nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: "
                        + TargetNodes.HOST + ", operator: NotIn, values: [\"" + String.join("\", \"", avoided)
                        + "\"]}]}]}}}";
    }

    /** The Secret that the pods wait for, owned by the Job. */
    String secret(String uid, ProbePlan plan) {
        return """
            apiVersion: v1
            kind: Secret
            metadata:
              name: %1$s
              namespace: %2$s
              labels: {%3$s: "%4$s"}
              ownerReferences: [{apiVersion: batch/v1, kind: Job, name: %1$s, uid: "%5$s"}]
            data: {plan.json: %6$s}
            """.formatted(
                        name,
                        Probes.NAMESPACE,
                        Probes.RUN,
                        run,
                        uid,
                        Base64.getEncoder().encodeToString(JsonText.write(plan).getBytes(StandardCharsets.UTF_8)));
    }
}
