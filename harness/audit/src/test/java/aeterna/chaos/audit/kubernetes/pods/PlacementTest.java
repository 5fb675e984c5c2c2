package aeterna.chaos.audit.kubernetes.pods;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.audit.Manifests;
import aeterna.chaos.manifest.PodController;
import aeterna.chaos.model.Node;
import aeterna.chaos.model.Topology;
import aeterna.chaos.model.Zone;
import aeterna.chaos.yaml.Yaml;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How many pods there is room for without the largest zone, in clusters of one, two and three zones. */
class PlacementTest {
    private static final String SPREAD = "topologySpreadConstraints: [{maxSkew: %s, topologyKey: %s,"
            + " whenUnsatisfiable: %s, labelSelector: {matchLabels: {app: app}}%s}]";
    private static final String APART = "affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution:"
            + " [{topologyKey: %s, labelSelector: {matchLabels: {app: app}}}]}}";

    private static Topology topology(String zones) {
        var nodes = new ArrayList<Node>();
        nodes.add(new Node("node-0", Node.NodeRole.CONTROL_PLANE, Map.of(), List.of()));
        for (var zone : zones.split("", -1)) {
            if (!zone.isEmpty()) {
                nodes.add(new Node("node-" + nodes.size(), Node.NodeRole.WORKER, Map.of(Zone.LABEL, zone), List.of()));
            }
        }
        return new Topology("test", 6443, nodes, List.of());
    }

    private static int places(String pod, String zones) {
        var topology = topology(zones);
        var text = "{apiVersion: apps/v1, kind: Deployment, metadata: {name: app}, spec: {replicas: 3, template:"
                + " {metadata: {labels: {app: app}}, spec: {" + pod + "}}}}";
        return Placement.placesWithoutAZone(
                Manifests.of(Yaml.parseAll("test", text), topology)
                        .podControllers()
                        .get(0),
                topology);
    }

    @ParameterizedTest
    @CsvSource({"aabbcc, 2", "aba, 1", "aa, 0"})
    void oneInEachZoneThatIsLeft(String zones, int places) {
        assertThat(places(APART.formatted(Zone.LABEL), zones)).isEqualTo(places);
        assertThat(places(SPREAD.formatted("1", Zone.LABEL, "DoNotSchedule", ""), zones))
                .isEqualTo(places);
        assertThat(places(SPREAD.formatted("2", Zone.LABEL, "DoNotSchedule", ""), zones))
                .isEqualTo(2 * places);
    }

    @ParameterizedTest
    @CsvSource({"aabbcc, 4", "aba, 1", "aa, 0"})
    void oneOnEachNodeThatIsLeft(String zones, int places) {
        assertThat(places(APART.formatted(PodController.HOSTNAME), zones)).isEqualTo(places);
        assertThat(places(SPREAD.formatted("1", PodController.HOSTNAME, "DoNotSchedule", ""), zones))
                .isEqualTo(places);
    }

    @ParameterizedTest
    @CsvSource({
        "DoNotSchedule, nodeTaintsPolicy: Honor, true",
        "DoNotSchedule, 'nodeTaintsPolicy: Honor, minDomains: 3', false",
        "DoNotSchedule, nodeTaintsPolicy: Ignore, false",
        "ScheduleAnyway, nodeTaintsPolicy: Ignore, true"
    })
    void lostNodesCountAsEmptyOnesUnlessTheirTaintsAreHonoured(String strength, String policy, boolean free) {
        assertThat(places(SPREAD.formatted("1", Zone.LABEL, strength, ", " + policy), "aabbcc"))
                .isEqualTo(free ? Integer.MAX_VALUE : 2);
    }
}
