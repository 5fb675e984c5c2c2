package aeterna.chaos.audit.kubernetes.pods;

import aeterna.chaos.manifest.PodController;
import aeterna.chaos.model.Topology;
import aeterna.chaos.model.Zone;
import aeterna.chaos.yaml.Yaml;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Where pods can be scheduled, relative to the other pods of their workload. */
public final class Placement {

    /** The topology keys of the failure domains. */
    public static final Set<String> DOMAINS = Set.of(PodController.HOSTNAME, Zone.LABEL);

    private static final String CONTROL_PLANE = "node-role.kubernetes.io/control-plane";

    private Placement() {}

    /** Whether the pods only observe the stack, or must run on control plane nodes. The audit plans for no failure there. */
    public static boolean isBesideTheStack(PodController pods) {
        return pods.object().has("metadata", "annotations", "aeterna.chaos/instrument")
                || pods.pod().has("nodeSelector", CONTROL_PLANE)
                || pods.pod().listAt("affinity", "nodeAffinity", PodController.REQUIRED, "nodeSelectorTerms").stream()
                        .flatMap(term -> term.listAt("matchExpressions").stream())
                        .anyMatch(expression ->
                                expression.is(CONTROL_PLANE, "key") && !expression.is("DoesNotExist", "operator"));
    }

    /** Whether a requirement or a preference spreads the pods over nodes or zones. */
    public static boolean keepsApart(PodController pods, String topologyKey) {
        return keepsApart(pods, topologyKey, pods.replicas());
    }

    public static boolean keepsApart(PodController pods, String topologyKey, int replicas) {
        return pods.hasAntiAffinity(topologyKey)
                || pods.avoids(pods, PodController.PREFERRED, topologyKey)
                || constraints(pods, topologyKey)
                        .anyMatch(one -> one.numberAt("maxSkew").orElse(1) < replicas);
    }

    /** The constraints that spread these pods, and not others. */
    public static Stream<Yaml> constraints(PodController pods) {
        return pods.pod().listAt("topologySpreadConstraints").stream().filter(pods::isSelectedBy);
    }

    /** The constraints that spread these pods over one kind of domain. */
    public static Stream<Yaml> constraints(PodController pods, String topologyKey) {
        return constraints(pods).filter(constraint -> constraint.is(topologyKey, "topologyKey"));
    }

    public static boolean isHard(Yaml constraint) {
        return !constraint.is("ScheduleAnyway", "whenUnsatisfiable");
    }

    /** How many of them may run when the largest zone is gone or drained, on the nodes that are left. */
    public static int placesWithoutAZone(PodController pods, Topology topology) {
        var most = Integer.MAX_VALUE;
        for (var key : List.of(PodController.HOSTNAME, Zone.LABEL)) {
            var left = domainsWithoutAZone(key, topology);
            if (pods.hasAntiAffinity(key)) {
                most = Math.min(most, left);
            }
            most = constraints(pods, key)
                    .filter(constraint -> isHard(constraint) && countsTheEmpty(constraint, left))
                    .mapToInt(
                            constraint -> left * constraint.numberAt("maxSkew").orElse(1))
                    .reduce(most, Math::min);
        }
        return most;
    }

    private static int domainsWithoutAZone(String key, Topology topology) {
        var largest = topology.zones().stream()
                .mapToInt(zone -> topology.nodesIn(zone).size())
                .max()
                .orElse(0);
        return key.equals(PodController.HOSTNAME)
                ? topology.workers().size() - largest
                : topology.zones().size() - 1;
    }

    /** Whether unschedulable domains count as having zero pods, which limits every other domain to maxSkew. */
    private static boolean countsTheEmpty(Yaml constraint, int left) {
        return !constraint.is("Honor", "nodeTaintsPolicy")
                || constraint.numberAt("minDomains").orElse(1) > left;
    }
}
