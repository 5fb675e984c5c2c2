package aeterna.chaos.audit.kubernetes;

import aeterna.chaos.audit.About;
import aeterna.chaos.audit.Findings;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.PodController;
import aeterna.chaos.audit.Rule;
import aeterna.chaos.audit.Selector;
import aeterna.chaos.audit.Severity;
import aeterna.chaos.yaml.Yaml;
import java.util.stream.Stream;

/** Pods that another workload's required anti-affinity excludes from every node. */
record ExcludedByAntiAffinity() implements Rule {
    private static final About ABOUT = new About(
            "kept-out",
            Severity.ERROR,
            "The pods stay Pending. A release that waits for such a Job never finishes.",
            "Give these pods labels that the other workload's podAntiAffinity does not select.",
            "https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/#inter-pod-affinity-and-anti-affinity",
            "RollingUpdateScenario");

    @Override
    public About about() {
        return ABOUT;
    }

    @Override
    public void look(Manifests manifests, Findings findings) {
        for (var holder : manifests.podControllers()) {
            Placement.neighbours(holder, "podAntiAffinity", Placement.REQUIRED)
                    .filter(term -> isEverywhere(holder, term, manifests))
                    .findFirst()
                    .ifPresent(term -> keptOut(holder, term, manifests)
                            .forEach(other -> findings.counting(holder)
                                    .of(other)
                                    .onTopology(!holder.kind().equals("DaemonSet"))
                                    .atMost(
                                            Severity.WARNING,
                                            holder.pod().at("nodeSelector").isPresent()
                                                    || holder.pod()
                                                            .at("affinity", "nodeAffinity")
                                                            .isPresent())
                                    .at(
                                            other.object(),
                                            other.id(),
                                            "the anti-affinity of " + holder.name()
                                                    + " excludes these pods from every node")));
        }
    }

    /** Whether the pods take every node or zone, one each. */
    private static boolean isEverywhere(PodController holder, Yaml term, Manifests manifests) {
        var domains = Written.says(term, Placement.NODE, "topologyKey")
                ? manifests.topology().workers().size()
                : manifests.topology().zones().size();
        return term.textAt("topologyKey").filter(Placement.DOMAINS::contains).isPresent()
                && Placement.selects(term, holder)
                && holder.replicas() >= domains;
    }

    private static Stream<PodController> keptOut(PodController holder, Yaml term, Manifests manifests) {
        return term.at("labelSelector").stream()
                .flatMap(selector -> manifests.selected(holder.object(), Selector.of(selector)).stream())
                .filter(other ->
                        !other.equals(holder) && !other.isHookOutsideService() && !Placement.isBesideTheStack(other));
    }
}
