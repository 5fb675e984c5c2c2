package aeterna.chaos.audit.stores.postgres;

import aeterna.chaos.audit.Findings;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.Rule;
import aeterna.chaos.audit.Severity;
import aeterna.chaos.audit.stores.settings.PostgresCluster;
import aeterna.chaos.manifest.PodController;
import aeterna.chaos.yaml.Yaml;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The rules for the number, placement and maintenance of CloudNativePG's instances. */
public final class InstanceRules {
    private InstanceRules() {}

    /** A CloudNativePG cluster with one instance. */
    public static final Rule SINGLE_INSTANCE = new Rule(
            "single-instance",
            Severity.WARNING,
            "Each restart, upgrade or node failure takes the database down until its only instance is back.",
            "Run three instances in three zones, with synchronous replication to one standby.",
            PostgresCluster.DOCS + "architecture/",
            "PostgresPrimaryLossScenario",
            Rule.forEach(PostgresCluster::of, InstanceRules::singleInstance));

    private static void singleInstance(PostgresCluster cluster, Manifests manifests, Findings findings) {
        if (cluster.instances() < 2
                && cluster.pods(manifests).flatMap(PodController::replicasDoubt).isEmpty()) {
            findings.at(cluster.place("instances"), cluster.id(), "there is one instance and no standby");
        }
    }

    /** A CloudNativePG cluster with pod anti-affinity turned off. */
    public static final Rule INSTANCES_SHARE_NODE = new Rule(
            "instances-share-node",
            Severity.WARNING,
            "One node failure can take down the primary and its standbys.",
            "Keep enablePodAntiAffinity on, or spread the instances with topologySpreadConstraints.",
            PostgresCluster.DOCS + "scheduling/#pod-affinity-and-anti-affinity",
            "PostgresPrimaryNodeLossScenario",
            Rule.forEach(PostgresCluster::of, InstanceRules::instancesShareNode));

    private static void instancesShareNode(PostgresCluster cluster, Manifests manifests, Findings findings) {
        var off = cluster.spec().at("affinity", "enablePodAntiAffinity").filter(Yaml::isFalse);
        if (off.isPresent()
                && cluster.instances() > 1
                && !cluster.spec().has("affinity", "additionalPodAntiAffinity")
                && cluster.spec().listAt("topologySpreadConstraints").isEmpty()) {
            findings.at(
                    off.get(),
                    cluster.id(),
                    "all " + cluster.instances() + " instances can be scheduled on one node",
                    "spec: {affinity: {enablePodAntiAffinity: true}}");
        }
    }

    /** A CloudNativePG spread constraint that selects by a label which the operator's join Jobs lack. */
    public static final Rule JOIN_JOB_IGNORES_SPREAD = new Rule(
            "join-job-ignores-spread",
            Severity.WARNING,
            "An instance can stay Pending permanently, because its volume was created in a zone where the instance cannot run.",
            "Select by labels that both instances and Jobs have: cnpg.io/cluster and app.kubernetes.io/component: database.",
            PostgresCluster.DOCS + "labels_annotations/",
            Rule.forEach(PostgresCluster::of, InstanceRules::joinJobIgnoresSpread));

    private static final Set<String> NOT_ON_JOBS = Set.of("cnpg.io/podRole", "cnpg.io/instanceRole", "role");

    private static void joinJobIgnoresSpread(PostgresCluster cluster, Manifests manifests, Findings findings) {
        for (var constraint : cluster.spec().listAt("topologySpreadConstraints")) {
            constraint.textsAt("labelSelector", "matchLabels").keySet().stream()
                    .filter(NOT_ON_JOBS::contains)
                    .filter(label -> !constraint.is("ScheduleAnyway", "whenUnsatisfiable"))
                    .forEach(label -> findings.at(
                            constraint.get("labelSelector").get("matchLabels").get(label),
                            cluster.id(),
                            "the Jobs that create the instances' volumes have no label " + label
                                    + ", so they can choose a zone that is already used"));
        }
    }

    /** A CloudNativePG cluster with a node maintenance window in progress. */
    public static final Rule MAINTENANCE_WINDOW_IN_PROGRESS = new Rule(
            "maintenance-left-open",
            Severity.WARNING,
            "During the window the operator removes its PDBs, so node drains can evict all instances at once.",
            "Set nodeMaintenanceWindow.inProgress: false when the maintenance is finished.",
            PostgresCluster.DOCS + "kubernetes_upgrade/",
            "ZoneDrainScenario",
            Rule.forEach(PostgresCluster::of, InstanceRules::maintenanceWindowInProgress));

    private static void maintenanceWindowInProgress(PostgresCluster cluster, Manifests manifests, Findings findings) {
        cluster.spec()
                .at("nodeMaintenanceWindow", "inProgress")
                .filter(Yaml::isTrue)
                .ifPresent(open -> findings.at(
                        open,
                        cluster.id(),
                        "the maintenance window is open, so no PDB protects the instances",
                        "spec: {nodeMaintenanceWindow: {inProgress: false}}"));
    }

    /** A CloudNativePG cluster with fenced or hibernated instances. */
    public static final Rule FENCED_INSTANCES = new Rule(
            "left-fenced",
            Severity.WARNING,
            "Fenced and hibernated instances neither serve nor take over.",
            "Remove the annotation when the maintenance is finished.",
            PostgresCluster.DOCS + "fencing/",
            Rule.forEach(PostgresCluster::of, InstanceRules::fencedInstances));

    /** Annotations that stop instances, and their values that do not. */
    private static final Map<String, Set<String>> STOPPING =
            Map.of("cnpg.io/fencedInstances", Set.of("", "[]"), "cnpg.io/hibernation", Set.of("", "off"));

    private static void fencedInstances(PostgresCluster cluster, Manifests manifests, Findings findings) {
        var annotations = cluster.object().textsAt("metadata", "annotations");
        STOPPING.forEach((name, harmless) -> {
            if (!harmless.contains(annotations.getOrDefault(name, "").strip())) {
                findings.at(
                        cluster.object().get("metadata").get("annotations").get(name),
                        cluster.id(),
                        name + " keeps instances stopped: " + annotations.get(name),
                        "metadata: {annotations: {" + name + ": null}}");
            }
        });
    }

    /** A CloudNativePG cluster with enablePDB: false and no PodDisruptionBudget of its own. */
    public static final Rule POSTGRES_BUDGETS_DISABLED = new Rule(
            "budgets-switched-off",
            Severity.WARNING,
            "Node drains can evict the primary and its standbys at once.",
            "Keep enablePDB on. The operator's PDBs allow the primary's eviction only after a switchover.",
            PostgresCluster.DOCS + "kubernetes_upgrade/#pod-disruption-budgets",
            "ZoneDrainScenario",
            Rule.forEach(PostgresCluster::of, InstanceRules::postgresBudgetsDisabled));

    private static void postgresBudgetsDisabled(PostgresCluster cluster, Manifests manifests, Findings findings) {
        var off = cluster.spec().at("enablePDB").filter(Yaml::isFalse);
        var own = cluster.pods(manifests)
                .filter(pods ->
                        !manifests.selecting("PodDisruptionBudget", pods).isEmpty())
                .isPresent();
        if (off.isPresent() && cluster.instances() > 1 && !own) {
            findings.at(
                    off.get(),
                    cluster.id(),
                    "no PDB protects the " + cluster.instances() + " instances",
                    Optional.of("spec: {enablePDB: true}")
                            // With two zones, the operator's PDBs can block the drain of a zone.
                            .filter(patch -> manifests.topology().zones().size() != 2));
        }
    }
}
