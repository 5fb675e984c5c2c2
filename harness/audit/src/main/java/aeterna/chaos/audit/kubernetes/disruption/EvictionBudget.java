package aeterna.chaos.audit.kubernetes.disruption;

import aeterna.chaos.audit.Findings;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.Severity;
import aeterna.chaos.audit.kubernetes.pods.PodCount;
import aeterna.chaos.audit.kubernetes.pods.Remedies;
import aeterna.chaos.manifest.PodController;
import aeterna.chaos.manifest.Selector;
import aeterna.chaos.model.Topology;
import aeterna.chaos.yaml.Yaml;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A PodDisruptionBudget and the long-running pods that it counts.
 *
 * @param over their workloads, at least one
 * @param countsOthers whether it also selects pods of Jobs or DaemonSets
 */
record EvictionBudget(Yaml object, List<PodController> over, boolean countsOthers) {
    private static final String ONE_POD = Remedies.ofSpec(Remedies.ONE_EVICTION);

    /** The PDBs whose number of pods is known. A PDB that selects by role or pod name counts an unknown part of a workload. */
    static List<EvictionBudget> all(Manifests manifests) {
        return manifests
                .once(
                        Budgets.class,
                        any -> new Budgets(manifests.ofKind("PodDisruptionBudget").stream()
                                .map(budget -> of(budget, manifests.selected(budget)))
                                .filter(budget -> budget.pods() > 0 && budget.isReadable() && !budget.selectsSome())
                                .toList()))
                .budgets();
    }

    private record Budgets(List<EvictionBudget> budgets) {}

    private static EvictionBudget of(Yaml budget, List<PodController> selected) {
        return new EvictionBudget(
                budget,
                selected.stream().filter(PodController::isLongRunning).toList(),
                selected.stream().anyMatch(pods -> !pods.isLongRunning()));
    }

    private boolean isReadable() {
        return Stream.of("minAvailable", "maxUnavailable")
                .allMatch(count -> !object.has("spec", count)
                        || PodCount.at(object, "spec", count).isPresent());
    }

    private boolean selectsSome() {
        return Selector.in(object)
                .filter(selector -> over.stream().anyMatch(workload -> selector.selectsSome(workload.labels())))
                .isPresent();
    }

    /** The desired number of pods. */
    int pods() {
        return over.stream().mapToInt(PodController::replicas).sum();
    }

    /** How many of the pods can be scheduled. */
    int places(Topology topology) {
        return over.stream().mapToInt(pods -> pods.schedulable(topology)).sum();
    }

    /** How many pods must stay available. A percentage refers to the desired number, and is rounded up. */
    int staying() {
        return least().map(least -> least.roundedUp(pods()))
                .or(() -> PodCount.at(object, "spec", "maxUnavailable").map(most -> pods() - most.roundedUp(pods())))
                .orElse(0);
    }

    Optional<PodCount> least() {
        return PodCount.at(object, "spec", "minAvailable");
    }

    /** The place of its limit. */
    Yaml place() {
        return object.at("spec", "minAvailable")
                .or(() -> object.at("spec", "maxUnavailable"))
                .orElse(object);
    }

    String names() {
        return over.stream().map(PodController::name).collect(Collectors.joining(" and "));
    }

    /** For findings that depend on the number of pods. */
    Findings counted(Findings findings) {
        return findings.of(over.get(0))
                .unless(over.stream()
                        .flatMap(pods -> pods.replicasDoubt().stream())
                        .findFirst());
    }

    /** For findings that the PDB allows no eviction. That is not certain if the number of pods can be higher than the manifest shows. */
    Findings blocking(Findings findings) {
        var mayGrow = least().isPresent()
                && over.stream()
                        .anyMatch(pods -> !pods.autoscalers().isEmpty()
                                || (!pods.object().has("spec", "replicas")
                                        && !pods.object().isGenerated()));
        return counted(findings)
                .atMost(Severity.WARNING, mayGrow)
                .advising(
                        "Run three voters, and set maxUnavailable: 1. With two voters, no PDB both keeps the quorum and"
                                + " lets a drain finish.",
                        hasTwoVoters())
                .advising(
                        "Run at least two replicas, or set maxUnavailable: 1 and accept a short outage in each drain.",
                        pods() == 1 && !hasTwoVoters())
                .advising(
                        "Set maxUnavailable: 1. The operator then pauses in each drain.",
                        pods() == 1
                                && over.stream()
                                        .anyMatch(workload ->
                                                workload.controller().mustRunAlone()))
                .onTopology(staying() < pods());
    }

    boolean hasTwoVoters() {
        return over.stream().anyMatch(pods -> pods.quorum().isPresent() && pods.voters() == 2);
    }

    /** The patch that allows exactly one eviction, unless that would break a quorum or a PDB that also counts other pods. */
    Optional<String> allowingOne() {
        return Optional.of(ONE_POD).filter(patch -> !countsOthers && !hasTwoVoters());
    }
}
