package aeterna.chaos.floor;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.manifest.ManifestModel;
import aeterna.chaos.model.FailureMode;
import aeterna.chaos.model.testbed.NodeTimers;
import aeterna.chaos.yaml.Yaml;
import java.time.Duration;
import java.util.List;
import org.apiguardian.api.API;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SuggestionTest {
    private static final Duration PROMISE = Duration.ofSeconds(30);

    private static final String CLUSTER = """
        apiVersion: postgresql.cnpg.io/v1
        kind: Cluster
        metadata: {name: pg}
        spec: {instances: 3}
        """;

    private static final String API = """
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: api}
        spec:
          template:
            metadata: {labels: {app: api}}
            spec: {containers: [{name: api}]}
        ---
        {apiVersion: v1, kind: Service, metadata: {name: api}, spec: {selector: {app: api}}}
        """;

    private static Configuration configuration(String manifests, NodeTimers timers) {
        return new Configuration(new ManifestModel(Yaml.parseAll("test", manifests)), timers);
    }

    private static Suggestion suggestion(String manifests, NodeTimers timers, FailureMode failureMode) {
        return Suggestion.of(configuration(manifests, timers), PROMISE).stream()
                .filter(suggestion -> suggestion.failureMode() == failureMode)
                .findFirst()
                .orElseThrow();
    }

    @Test
    void oneSettingIsChangedWhereOneSufficesAndNoFurtherThanItMust() {
        assertThat(suggestion(CLUSTER, Manifest.TUNED, FailureMode.ANNOUNCED).changes())
                .containsExactly("Cluster/pg: spec: {smartShutdownTimeout: 25}");
        assertThat(suggestion(API, Manifest.TUNED, FailureMode.SILENT).changes())
                .containsExactly("Deployment/api: spec: {replicas: 2}");
    }

    @Test
    void whatIsWrittenAsSuggestedCanKeepThePromise() {
        for (var timers : List.of(Manifest.STOCK, Manifest.TUNED)) {
            for (var suggestion : Suggestion.of(configuration(CLUSTER, timers), PROMISE)) {
                assertThat(suggestion.changes()).as(suggestion.toString()).isNotEmpty();
                assertThat(suggestion.then().total()).isLessThan(PROMISE);
                var cluster = Yaml.parse("test", CLUSTER);
                for (var change : suggestion.changes()) {
                    if (change.startsWith("Cluster/pg: ")) {
                        cluster = cluster.patched(Yaml.parse("change", change.substring("Cluster/pg: ".length())));
                    }
                }
                var nodes = suggestion.changes().stream().anyMatch(change -> change.startsWith("nodes: "));
                var written = new Configuration(new ManifestModel(List.of(cluster)), nodes ? Manifest.TUNED : timers);
                assertThat(written.formulas()
                                .get(0)
                                .after(suggestion.failureMode())
                                .least()
                                .total())
                        .as(suggestion.toString())
                        .isLessThanOrEqualTo(suggestion.then().total());
            }
        }
    }

    @Test
    void whatNoTimerDecidesIsSaidPlainly() {
        assertThat(suggestion(API, Manifest.TUNED, FailureMode.HUNG).changes()).isEmpty();
        assertThat(FloorTable.suggestions(Suggestion.of(configuration(API, Manifest.TUNED), PROMISE)))
                .contains("Deployment/api: no timer change can meet the limit: pod hangs, never (there is no"
                        + " livenessProbe); process hangs, supervisor running, never (there is no livenessProbe)");
    }

    @Test
    void theTableNamesTheTimerToBlame() {
        assertThat(FloorTable.of(configuration(CLUSTER, Manifest.STOCK)))
                .extracting(line -> line.replaceAll(" +", " "))
                .startsWith("OBJECT FAULT FLOOR WORST CASE DOMINANT TIMER")
                .contains("Cluster/pg pod killed 16.6 s 27.6 s leaseDurationSeconds: 15");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "containers: [{name: api, image: 'postgres:17'}]",
                "containers: [{name: api, image: 'cache-operator:1'}]",
                "containers: [{name: api}], volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]"
            })
    void aSecondReplicaIsNotAdvisedWhereItDoesHarm(String pod) {
        var manifests = API.replace("containers: [{name: api}]", pod);
        assertThat(Suggestion.of(configuration(manifests, Manifest.STOCK), PROMISE))
                .isNotEmpty()
                .flatExtracting(Suggestion::changes)
                .noneMatch(change -> change.contains("replicas"));
    }

    @Test
    void aClaimTiesADeploymentToItsNodeUnlessNodesShareIt() {
        var manifests =
                API.replace("[{name: api}]", "[{name: api}], volumes: [{persistentVolumeClaim: {claimName: data}}]")
                        + "---\n{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data},"
                        + " spec: {accessModes: [ReadWriteOnce]}}";
        assertThat(suggestion(manifests, Manifest.STOCK, FailureMode.SILENT)
                        .now()
                        .never())
                .isTrue();
        assertThat(suggestion(manifests.replace("Once", "Many"), Manifest.STOCK, FailureMode.SILENT)
                        .now()
                        .total())
                .isEqualTo(Duration.ofSeconds(341));
    }
}
