package org.example;

import aeterna.chaos.extension.Arguments;
import aeterna.chaos.extension.Key;
import aeterna.chaos.extension.ValueType;
import aeterna.chaos.fault.catalog.ClusterAccess;
import aeterna.chaos.fault.catalog.CustomFault;
import aeterna.chaos.fault.spec.FaultForm;
import aeterna.chaos.model.BlastRadius;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Takes a file away from a running application. The plan maps each target pod to the file's path. */
public final class HideFile implements CustomFault {
    private static final String SUFFIX = ".hidden-by-chaos";
    private static final Key<String> PATH = Key.required(
            "path",
            ValueType.text().where(path -> path.matches("/.*[^/]"), "Use an absolute path without a final slash."),
            "The file in the pod's first container.");

    @Override
    public String name() {
        return "hide-file";
    }

    @Override
    public String description() {
        return "Renames a file in a pod, such as a certificate, a socket or a health check's file.";
    }

    @Override
    public String witness() {
        return "the file does not exist";
    }

    @Override
    public FaultForm targets() {
        return FaultForm.PODS;
    }

    @Override
    public List<Key<?>> parameters() {
        return List.of(PATH);
    }

    @Override
    public Map<String, String> prepare(ClusterAccess cluster, List<BlastRadius> targets, Arguments parameters) {
        return targets.get(0).pods().stream().collect(Collectors.toMap(pod -> pod, pod -> parameters.get(PATH)));
    }

    @Override
    public void inject(ClusterAccess cluster, Map<String, String> plan) {
        plan.forEach((pod, path) -> cluster.exec(pod, "mv", path, path + SUFFIX));
    }

    @Override
    public Set<String> affected(ClusterAccess cluster, Map<String, String> plan) {
        return running(cluster, plan)
                .filter(pod -> !exists(cluster, pod, plan.get(pod)))
                .collect(Collectors.toSet());
    }

    @Override
    public void rollBack(ClusterAccess cluster, Map<String, String> plan) {
        running(cluster, plan)
                .filter(pod -> exists(cluster, pod, plan.get(pod) + SUFFIX))
                .forEach(pod -> cluster.exec(pod, "mv", plan.get(pod) + SUFFIX, plan.get(pod)));
    }

    /** A deleted pod takes its files with it. Do not hide files on persistent volumes, which outlive the pod. */
    private static Stream<String> running(ClusterAccess cluster, Map<String, String> plan) {
        return plan.keySet().stream()
                .filter(pod -> cluster.pods(pod.substring(0, pod.indexOf('/'))).contains(pod));
    }

    private static boolean exists(ClusterAccess cluster, String pod, String path) {
        return cluster.exec(pod, "sh", "-c", "test -e \"$0\" && echo yes || echo no", path)
                .startsWith("yes");
    }
}
