package aeterna.chaos.aeterna.plan.checks;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.audit.AuditReport;
import aeterna.chaos.audit.input.InputReader;
import aeterna.chaos.audit.rules.AuditRules;
import aeterna.chaos.topology.TopologyFile;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * What cannot be as the HA page writes it is found on the page itself, on its own three nodes in two zones. Left out is what no block of
 * the page shows: whether the cores that it plans for each node suffice, as nothing tells what else runs there, and that it has no
 * procedure for restoring and for load, which the checklist answers with the scenarios that are one.
 */
@EnabledIfSystemProperty(named = "chaos.page", matches = ".+", disabledReason = "-Dchaos.page=FILE names the HA page")
class HaPageTest {
    private static AuditReport report;

    @BeforeAll
    static void audit() {
        report = AuditReport.of(
                AuditRules.all(),
                InputReader.read(Path.of(""), List.of(System.getProperty("chaos.page")), InputStream.nullInputStream()),
                new TopologyFile(Path.of("kind-config")).read("two-zones"),
                false,
                issue -> Optional.empty());
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(
            delimiter = '|',
            value = {
                "Qdrant's third peer finds no zone | pending | qdrant",
                "with two peers its budget lets none go | budget-blocks | qdrant-pdb",
                "no majority outlives one of two zones | zone-loss | qdrant",
                "nor does one of the database | zone-loss | aeterna-postgres",
                "an update of the API needs a fourth node | no-room | aeterna",
                "its autoscaler may want ten | cannot-scale | aeterna",
                "without a zone it has no room | no-room-without-zone | Deployment/aeterna",
                "its zone cannot be drained | zone-not-drained | PodDisruptionBudget/aeterna",
                "the spread is no field | dropped | Deployment/aeterna spec.template.spec.affinity.podTopologySpread",
                "nor is the preference | dropped | Deployment/aeterna spec.template.spec.affinity.podPreferredAffinity",
                "two budgets for the API | budgets-overlap | aeterna",
                "two for Qdrant | budgets-overlap | qdrant",
                "two for the database | budgets-overlap | aeterna-postgres",
                "none for the cache | no-budget | dragonfly",
                "OPAL's servers avoid pods that do not exist | selects-nothing | Deployment/opal-server",
                "commits wait for standbys that do not exist | standby-names-by-hand | Cluster/aeterna-postgres",
                "monitoring is no field | dropped | Cluster/aeterna-postgres spec.monitoring.enabled",
                "nor is where backups go | dropped | Cluster/aeterna-postgres spec.backup.s3Credentials",
                "backups are taken each hour | backup-each-hour | ScheduledBackup/aeterna-postgres",
                "a lost node takes longer than promised | lease-outlasts-promise | Cluster/aeterna-postgres",
                "so does a hung primary | hung-primary-noticed-late | Cluster/aeterna-postgres",
                "the pooler is not included | no-pooler | Cluster/aeterna-postgres",
                "a zone can take acknowledged writes along | acknowledged-alone | Cluster/aeterna-postgres",
                "a third of the vectors is on each peer alone | one-copy | StatefulSet/qdrant",
                "the cache's instances do not know each other | caches-apart | Deployment/dragonfly",
                "OPAL's servers do not either | opal-deaf | Deployment/opal-server",
                "the policy opens a port that is not the API's | closed-port | aeterna-network-policy",
                "Alertmanager reads no rules | rules-in-alertmanager | alertmanager.rules",
                "the first alert is ten times too late | alert-after-promise | AeternaPodsBelowMinReplicas",
                "and silent when all is gone | alert-silent-when-gone | AeternaPodsBelowMinReplicas",
                "the second has no metric | alert-never-fires | PostgreSQLNotReplicating",
                "nor has the third | alert-never-fires | QdrantClusterDegraded",
                "which would count lost peers too | alert-counts-lost-peers | QdrantClusterDegraded",
                "the fourth fires on idle disks | alert-fires | StorageIOPSThrottled",
                "no alert is about the cache | store-without-alert | Deployment/dragonfly",
                "the chart does not read the autoscaler's numbers | key-not-read | autoscaling",
                "nor the database's | key-not-read | postgresql.cloudnativepg",
                "the migration finds no node | kept-out | Job/aeterna-migration",
                "the API is ready without its database | static-readiness | Deployment/aeterna",
                "and does not start without it | ends-without-database | Deployment/aeterna",
                "its pods have no numbers | no-such-pod | Deployment/aeterna",
                "the first instance of the database may be a standby | instance-by-number | aeterna-postgres",
                "a drained node is no failed zone | drain-for-outage | kubectl drain node-1",
                "and is never given back | left-cordoned | kubectl drain node-1",
                "volumes are copied below a database that does so itself | replicated-twice | Cluster/aeterna-postgres",
            })
    void hasTheIssue(String issue, String rule, String object) {
        assertThat(report.found())
                .as(issue)
                .extracting(found -> found.about().id() + " " + found.issue().object())
                .contains(rule + " " + object);
    }
}
