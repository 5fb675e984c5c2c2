package aeterna.chaos.cluster.existing;

import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.yaml.Yaml;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What Chaos Mesh reports about one of its objects. It explains a failure, but is never evidence that a fault took effect.
 *
 * @param conditions the status of each condition, by type; empty until the controller has seen the object
 * @param error the latest error; empty if there is none
 */
record MeshStatus(Map<String, String> conditions, String error) {
    /** The controller's error when {@code tc} fails. It follows a successful iptables step, so chaos-daemon does reach the pod. */
    private static final String TC_FAILED = "unable to set tcs";

    static MeshStatus of(Optional<Yaml> object) {
        var conditions = new TreeMap<String, String>();
        object.stream()
                .flatMap(there -> there.listAt("status", "conditions").stream())
                .forEach(condition -> conditions.put(
                        condition.textAt("type").orElse(""),
                        condition.textAt("status").orElse("")));
        var error = object.stream()
                .flatMap(there -> there.listAt("status", "experiment", "containerRecords").stream())
                .flatMap(record -> record.listAt("events").stream())
                .flatMap(event -> event.textAt("message").stream())
                .filter(message -> !message.isBlank())
                .reduce((earlier, later) -> later)
                .orElse("");
        return new MeshStatus(conditions, error.strip().replaceAll("\\s+", " "));
    }

    /** Whether it found no pod. That is briefly so for every new object. */
    boolean selectedNothing() {
        return "False".equals(conditions.get("Selected"));
    }

    boolean injected() {
        return "True".equals(conditions.get("AllInjected"));
    }

    /** The suggested fix if the fault did not reach that pod. */
    String remedy(PodStatus victim) {
        if (conditions.isEmpty()) {
            return "Ask the cluster owner to check that chaos-controller-manager is running.";
        }
        if (selectedNothing()) {
            return "Ask the cluster owner to check that Chaos Mesh may target the namespace " + victim.namespace()
                    + ". If it filters namespaces: kubectl annotate namespace " + victim.namespace()
                    + " chaos-mesh.org/inject=enabled.";
        }
        if (error.contains(TC_FAILED)) {
            return "The kernel of " + victim.node()
                    + " probably has no netem: ask the cluster owner to install the module "
                    + "sch_netem. The log of chaos-daemon on that node has the exact error.";
        }
        return "Ask the cluster owner to check that chaos-daemon runs on " + victim.node()
                + " with the correct container runtime and socket.";
    }

    /** Completes the sentence "it reports". */
    @Override
    public String toString() {
        if (!error.isEmpty()) {
            return '"' + error + '"';
        }
        if (conditions.isEmpty()) {
            return "nothing";
        }
        if (selectedNothing()) {
            return "that it selected no pod";
        }
        return injected() ? "success" : "no error";
    }
}
