package aeterna.chaos.aeterna.plan.checks;

import aeterna.chaos.audit.Audit;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.stores.monitoring.AlertDeliveryRules;
import aeterna.chaos.audit.stores.monitoring.AlertExpressionRules;
import aeterna.chaos.audit.stores.monitoring.AlertingRule;
import aeterna.chaos.audit.stores.settings.PostgresCluster;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.OperatorKind;
import aeterna.chaos.manifest.PodController;
import aeterna.chaos.model.Zone;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Answers the checklist of Aeterna's HA requirements, as far as manifests can. */
public final class Checklist {
    /** The kinds whose pods are rescheduled after a drain. */
    private static final Set<String> WORKLOADS = Set.of("Deployment", "StatefulSet");

    /** The page's minimum for each of the three. */
    private static final int LEAST = 3;

    private final Manifests manifests;
    private final List<PodController> replicated;

    private Checklist(Manifests manifests) {
        this.manifests = manifests;
        replicated = manifests.podControllers().stream()
                .filter(pods -> WORKLOADS.contains(pods.kind()) && pods.replicas() > 1 && !pods.isInstrument())
                .toList();
    }

    /** The ten items, in their original order. */
    public static List<ChecklistItem> of(Manifests manifests) {
        var checklist = new Checklist(manifests);
        return List.of(
                checklist.nodes(),
                checklist.storage(),
                checklist.replicas(),
                checklist.budgets(),
                checklist.antiAffinity(),
                checklist.spread(),
                checklist.autoscaler(),
                checklist.backups(),
                checklist.alerts(),
                ChecklistItem.unknown(
                        "Load testing confirms HA under failure scenarios",
                        "manifests do not show the behavior under load and failure",
                        "LoadUnderFailureScenario"));
    }

    private ChecklistItem nodes() {
        var topology = manifests.topology();
        var nodes = topology.workers().size();
        var zones = topology.zones().size();
        return ChecklistItem.known(
                "3+ nodes across 2+ AZs provisioned",
                nodes >= 3 && zones >= 2,
                nodes + " nodes in " + zones + " zones");
    }

    /** How a StorageClass behaves in a zone outage depends on the cluster. */
    private ChecklistItem storage() {
        var classes = Stream.concat(
                        PostgresCluster.of(manifests).stream()
                                .flatMap(cluster -> cluster.spec().textAt("storage", "storageClass").stream()),
                        replicated.stream()
                                .flatMap(pods -> pods.object().listAt("spec", "volumeClaimTemplates").stream())
                                .flatMap(claim -> claim.textAt("spec", "storageClassName").stream()))
                .distinct()
                .sorted()
                .toList();
        return ChecklistItem.unknown(
                "Storage class supports replication",
                "the volumes use "
                        + (classes.isEmpty()
                                ? "the default StorageClass"
                                : "the StorageClass " + String.join(", ", classes))
                        + "; only a zone outage shows whether they survive it",
                "ZoneOutageScenario");
    }

    private ChecklistItem replicas() {
        var few = Stream.of(
                        few("Aeterna", "app.kubernetes.io/name", "aeterna"),
                        few("PostgreSQL", "cnpg.io/podRole", "instance"),
                        few("Qdrant", "app.kubernetes.io/name", "qdrant"))
                .flatMap(Optional::stream)
                .toList();
        return ChecklistItem.known(
                "All component replicaCounts ≥ minimum (Aeterna: 3, PostgreSQL: 3, Qdrant: 3)",
                few.isEmpty(),
                few.isEmpty() ? "each component can run at least 3 pods" : String.join(", ", few));
    }

    /** Reports how many pods can be scheduled, if that is too few. */
    private Optional<String> few(String component, String label, String value) {
        var there = manifests.podControllers().stream()
                .filter(pods -> WORKLOADS.contains(pods.kind())
                        && value.equals(pods.labels().get(label)))
                .mapToInt(pods -> pods.schedulable(manifests.topology()))
                .max()
                .orElse(0);
        return there < LEAST ? Optional.of(component + " can run only " + there) : Optional.empty();
    }

    private ChecklistItem budgets() {
        return forAll(
                "PDB policies configured for all components",
                pods -> manifests.selecting("PodDisruptionBudget", pods).size() == 1,
                "no PDB, or more than one: ");
    }

    private ChecklistItem antiAffinity() {
        return forAll(
                "Anti-affinity rules deployed",
                pods -> !pods.pod().listAt("topologySpreadConstraints").isEmpty()
                        || pods.affinitySelectors().stream().anyMatch(pods::matches),
                "pods can share a node or a zone: ");
    }

    private ChecklistItem forAll(String text, Predicate<PodController> isSo, String otherwise) {
        var others = replicated.stream()
                .filter(isSo.negate())
                .map(PodController::name)
                .distinct()
                .sorted()
                .toList();
        return ChecklistItem.known(
                text,
                !replicated.isEmpty() && others.isEmpty(),
                others.isEmpty() ? "all " + replicated.size() + " workloads" : otherwise + String.join(", ", others));
    }

    private ChecklistItem spread() {
        var spread = replicated.stream()
                .filter(pods -> pods.pod().listAt("topologySpreadConstraints").stream()
                        .anyMatch(constraint -> constraint.is(Zone.LABEL, "topologyKey")))
                .map(PodController::name)
                .collect(Collectors.toCollection(TreeSet::new));
        return ChecklistItem.known(
                "Topology spread constraints active",
                !spread.isEmpty(),
                spread.isEmpty() ? "no pod is spread over zones" : String.join(", ", spread));
    }

    private ChecklistItem autoscaler() {
        var text = "HPA enabled and tested";
        return manifests.ofKind("HorizontalPodAutoscaler").stream()
                .findFirst()
                .map(autoscaler -> ChecklistItem.unknown(
                        text,
                        KubeObjects.id(autoscaler) + " exists; only a load test shows whether it scales in time",
                        "HpaUnderLoadScenario"))
                .orElseGet(() -> ChecklistItem.known(text, false, "there is no HorizontalPodAutoscaler"));
    }

    private ChecklistItem backups() {
        var text = "Backup/restore procedure validated";
        return Stream.concat(
                        manifests.ofKind(OperatorKind.CNPG_SCHEDULED_BACKUP).stream(),
                        manifests.ofKind("CronJob").stream()
                                .filter(job -> KubeObjects.displayName(job).contains("backup")))
                .findFirst()
                .map(backup -> ChecklistItem.unknown(
                        text,
                        KubeObjects.id(backup) + " takes backups; only a restore validates them",
                        "BackupRestoreScenario"))
                .orElseGet(() -> ChecklistItem.known(text, false, "no backup is scheduled"));
    }

    private ChecklistItem alerts() {
        var rules = AlertingRule.of(manifests).size();
        var useless = new Audit(List.of(
                        AlertExpressionRules.ALERT_NEVER_FIRES,
                        AlertExpressionRules.ALERT_ON_QDRANT_PEER_COUNT,
                        AlertExpressionRules.ALERT_ON_GAUGE_RATE,
                        AlertExpressionRules.SHORT_RATE_WINDOW,
                        AlertDeliveryRules.RULES_IN_ALERTMANAGER,
                        AlertDeliveryRules.RECEIVER_MISSING))
                .of(manifests).stream()
                        .map(found -> found.issue().object())
                        .distinct()
                        .toList();
        return ChecklistItem.known(
                "Monitoring and alerting configured",
                rules > 0 && useless.isEmpty(),
                rules + " alerts" + (useless.isEmpty() ? "" : "; these do not work: " + String.join(", ", useless)));
    }
}
