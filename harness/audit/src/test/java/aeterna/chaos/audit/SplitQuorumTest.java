package aeterna.chaos.audit;

import static aeterna.chaos.audit.AuditCases.budget;
import static aeterna.chaos.audit.AuditCases.file;
import static aeterna.chaos.audit.AuditCases.findingsOf;
import static aeterna.chaos.audit.AuditCases.resource;
import static aeterna.chaos.audit.AuditCases.severity;
import static aeterna.chaos.audit.AuditCases.workload;
import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.manifest.PodController;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The voters of one quorum count together, however they are divided into workloads. */
class SplitQuorumTest {
    private static final String BUDGET = "budget-below-majority";
    private static final String ZONE =
            "topologyKey: topology.kubernetes.io/zone, labelSelector: {matchLabels: {set: rs0}}";

    private static String member(String name, int replicas, String placement) {
        return workload("StatefulSet", name, replicas, "image: 'mongo:8', args: [--replSet, rs0]")
                .replace("labels: {", "labels: {set: rs0, ")
                .replace("containers:", placement + " containers:");
    }

    @Test
    void separateBudgetsAndConstraintsDoNotProtectTheQuorum() {
        var text = file("cases/quorum-in-two-workloads");
        assertThat(severity(BUDGET, text)).isEqualTo("error");
        assertThat(findingsOf(BUDGET, text).get(0).issue().what()).contains("1 of 3", "mongo and arbiter");
        assertThat(severity("zone-loss", text)).isEqualTo("warning");
        assertThat(findingsOf("zone-loss", text).get(0).issue().what()).contains("2 of 3", "mongo and arbiter");
    }

    @ParameterizedTest
    @CsvSource({"1, set: rs0, none", "2, set: rs0, error", "1, app: a, warning"})
    void oneBudgetMustCoverAllVoters(int evictions, String labels, String expected) {
        assertThat(severity(
                        BUDGET,
                        member("a", 2, ""),
                        member("b", 1, ""),
                        budget("q", "maxUnavailable: " + evictions, labels)))
                .isEqualTo(expected);
    }

    @Test
    void fiveVotersCanHaveTwoBudgets() {
        assertThat(severity(
                        BUDGET,
                        member("a", 3, ""),
                        member("b", 2, ""),
                        budget("a", "maxUnavailable: 1", "app: a"),
                        budget("b", "maxUnavailable: 1", "app: b")))
                .isEqualTo("none");
    }

    @Test
    void strimzisPoolsShareOneBudget() {
        var pool = resource("kafka.strimzi.io/v1beta2", "KafkaNodePool", "NAME", "replicas: 1, roles: [controller]");
        assertThat(severity(BUDGET, pool.replace("NAME", "a"), pool.replace("NAME", "b"), pool.replace("NAME", "c")))
                .isEqualTo("none");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "nodeSelector: {disk: fast}, | warning",
                "nodeSelector: {topology.kubernetes.io/zone: a}, | warning",
                "nodeSelector: {topology.kubernetes.io/zone: OWN}, | none",
                "affinity: {nodeAffinity: {" + PodController.REQUIRED + ": {nodeSelectorTerms: [{matchExpressions:"
                        + " [{key: topology.kubernetes.io/zone, operator: In, values: [OWN]}]}]}}}, | none",
                "topologySpreadConstraints: [{maxSkew: 1, whenUnsatisfiable: DoNotSchedule, " + ZONE + "}], | none",
                "topologySpreadConstraints: [{maxSkew: 1, whenUnsatisfiable: ScheduleAnyway, " + ZONE + "}], | info",
                "affinity: {podAntiAffinity: {" + PodController.REQUIRED + ": [{" + ZONE + "}]}}, | none"
            })
    void placementMustSeparateTheWorkloads(String placement, String expected) {
        assertThat(severity(
                        "zone-loss",
                        member("a", 1, placement.replace("OWN", "a")),
                        member("b", 1, placement.replace("OWN", "b")),
                        member("c", 1, placement.replace("OWN", "c"))))
                .isEqualTo(expected);
    }

    @Test
    void aSpareVoterDoesNotHideTheLossOfAZone() {
        assertThat(severity("even-voters", member("a", 4, ""))).isEqualTo("warning");
        assertThat(severity("zone-loss", member("a", 4, ""))).isEqualTo("warning");
    }
}
