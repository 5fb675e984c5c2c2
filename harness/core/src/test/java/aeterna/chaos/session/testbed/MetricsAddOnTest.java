package aeterna.chaos.session.testbed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.cluster.ManifestTemplates;
import aeterna.chaos.fakes.FakeCluster;
import aeterna.chaos.fakes.FakeMachines;
import aeterna.chaos.fakes.FakeTime;
import aeterna.chaos.fakes.ForeignTestbed;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Progress;
import aeterna.chaos.model.testbed.Image;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MetricsAddOnTest {
    private static final String API = "v1beta1.metrics.k8s.io";

    private final FakeCluster cluster = new FakeCluster();
    private final FakeTime time = new FakeTime();
    private final MetricsAddOn addOn =
            new MetricsAddOn(new ManifestTemplates(Path.of("kind-config/addons")), progress -> {
                cluster.acts.add("pull");
                return new Image(MetricsAddOn.NAME, Image.Flavour.REAL, "upstream/metrics:1");
            });

    private void ensure() {
        addOn.ensureOn(cluster.on(new FakeMachines("node-1")), Progress.none(), time);
    }

    @Test
    void startsWithTheResolvedImageAndWaitsOnlyForItsOwnApi() {
        var applied = new ArrayList<String>();
        cluster.applied = applied::add;
        cluster.unavailableApis.add(API);
        cluster.unavailableApis.add("v1.other.example");
        time.at(time.nanos() + Duration.ofSeconds(20).toNanos(), () -> cluster.unavailableApis.remove(API));
        ensure();
        assertThat(applied).singleElement().asString().contains("upstream/metrics:1", "name: " + API);
        assertThat(cluster.unavailableApis).doesNotContain(API);
    }

    @Test
    void aTestbedWithTheApiNeedsNoImage() {
        cluster.objects.put("APIService/" + API, "{}");
        ensure();
        assertThat(cluster.acts).isEmpty();
    }

    @Test
    void aServerThatDoesNotStartIsReportedAndRemoved() {
        cluster.unavailableApis.add(API);
        cluster.pod("kube-system", "server", "node-0", Map.of("k8s-app", MetricsAddOn.NAME));
        cluster.change("server", false, false, "server-1", 3);
        assertThatThrownBy(this::ensure).hasMessageContaining("server is CrashLoopBackOff");
        assertThat(cluster.acts).last().asString().startsWith("delete ");
    }

    @Test
    void anExistingClusterIsRefused() {
        assertThatThrownBy(() -> addOn.ensureOn(new ForeignTestbed(cluster), Progress.none(), time))
                .isInstanceOf(Problem.class);
        assertThat(cluster.acts).isEmpty();
    }

    @Test
    void otherWorkRunsWhileTheServerStarts() {
        var applied = new ArrayList<String>();
        cluster.applied = applied::add;
        cluster.unavailableApis.add(API);

        addOn.ensureOn(cluster.on(new FakeMachines("node-1")), Progress.none(), time, () -> {
            applied.add("other work");
            cluster.unavailableApis.remove(API);
        });

        assertThat(applied).hasSize(2).endsWith("other work");
    }

    @Test
    void otherWorkAlsoRunsIfTheTestbedHasTheApi() {
        cluster.objects.put("APIService/" + API, "{}");

        addOn.ensureOn(
                cluster.on(new FakeMachines("node-1")), Progress.none(), time, () -> cluster.acts.add("other work"));

        assertThat(cluster.acts).containsExactly("other work");
    }

    @Test
    void aServerThatWasNotAwaitedIsRemoved() {
        assertThatThrownBy(() -> addOn.ensureOn(cluster.on(new FakeMachines("node-1")), Progress.none(), time, () -> {
                    throw new Problem("the disk is full", "Free some space.");
                }))
                .hasMessage("the disk is full");

        assertThat(cluster.acts).last().asString().startsWith("delete ");
    }
}
