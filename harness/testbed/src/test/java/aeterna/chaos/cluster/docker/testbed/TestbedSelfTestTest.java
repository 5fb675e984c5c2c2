package aeterna.chaos.cluster.docker.testbed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.fakes.FakeCluster;
import aeterna.chaos.fakes.FakeDisks;
import aeterna.chaos.fakes.FakeMachines;
import aeterna.chaos.fakes.FakeTime;
import aeterna.chaos.fakes.FakeWorld;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.testbed.Image;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TestbedSelfTestTest {
    private final FakeCluster cluster = new FakeCluster();
    private final FakeMachines machines = new FakeMachines("node-1");
    private final FakeDisks disks = new FakeWorld().disks;

    private final FakeTime time = new FakeTime();
    private boolean blocked;

    private String response() {
        return machines.all().get(0).available() && !blocked ? "self-test-content" : "";
    }

    private TestbedSelfTest withDefectIn(String check) {
        cluster.pod("kube-system", TestbedSelfTest.CLIENT, "node-0", Map.of());
        cluster.pod("kube-system", TestbedSelfTest.SERVER, "node-1", Map.of());
        cluster.applied = manifest -> blocked = manifest.contains("NetworkPolicy");
        cluster.deleted = manifest -> {
            blocked = false;
            if (manifest.contains("PersistentVolumeClaim")) {
                disks.withoutVolume.add("node-1");
            }
        };
        cluster.exec = command -> response();
        switch (check) {
            case "a pod with mount propagation starts" -> cluster.change(TestbedSelfTest.CLIENT, false, false, "1", 0);
            case "a pod writes to a volume" -> cluster.change(TestbedSelfTest.SERVER, false, false, "1", 0);
            case "DNS resolves a Service" ->
                cluster.exec = command -> {
                    if (command.contains("ulimit -n")) {
                        return "65536";
                    }
                    throw new Problem("timed out", "");
                };
            case "a pod may open more than 1,024 files" -> cluster.exec = command -> "1024\n";
            case "the volume has its own file system" -> disks.withoutVolume.add("node-1");
            case "a pod reaches a pod on another node" -> cluster.exec = command -> "";
            case "a node freezes" -> cluster.exec = command -> "self-test-content";
            case "a frozen node returns" ->
                cluster.exec = command -> machines.acts().isEmpty() ? "self-test-content" : "";
            case "a node powers off" ->
                cluster.exec = command -> machines.acts().size() > 2 ? "self-test-content" : response();
            case "a node boots again" ->
                cluster.exec = command -> machines.acts().size() > 2 ? "" : response();
            case "a volume is mounted after a boot" ->
                cluster.exec = command -> {
                    if (machines.acts().size() > 2) {
                        disks.withoutVolume.add("node-1");
                    }
                    return response();
                };
            case "a NetworkPolicy blocks a connection" -> cluster.applied = manifest -> {};
            case "a deleted NetworkPolicy blocks nothing" -> cluster.deleted = manifest -> {};
            case "a volume is removed" -> cluster.deleted = manifest -> blocked = false;
            default -> {}
        }
        return new TestbedSelfTest(cluster, machines, disks, time, "node-0", "node-1", "busybox");
    }

    @Test
    void volumesAreTestedOnlyOnceTheProvisionerIsThere() {
        var selfTest = withDefectIn("the volume has its own file system");
        selfTest.run(false, true);
        assertThatThrownBy(selfTest::runForVolumes).hasMessageContaining("its own file system");
        assertThat(machines.acts()).hasSize(4);
        assertThat(cluster.acts).last().asString().startsWith("delete");
    }

    @Test
    void aSoundTestbedPassesAndKeepsNothing() {
        withDefectIn("nothing").run(true, false);
        assertThat(machines.acts()).containsExactly("freeze [node-1]", "thaw [node-1]");
        assertThat(cluster.acts).last().asString().startsWith("delete");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a pod with mount propagation starts",
                "a pod writes to a volume",
                "a pod may open more than 1,024 files",
                "DNS resolves a Service",
                "the volume has its own file system",
                "a pod reaches a pod on another node",
                "a node freezes",
                "a frozen node returns",
                "a node powers off",
                "a node boots again",
                "a volume is mounted after a boot",
                "a volume is removed"
            })
    void eachCheckCanFail(String check) {
        var began = time.nanos();
        assertThatThrownBy(() -> withDefectIn(check).run(true, true))
                .hasMessageContaining("failed the self-test '" + check + "'");
        assertThat(machines.all().get(0).available()).isTrue();
        assertThat(time.since(began)).isLessThan(Duration.ofMinutes(2));
    }

    @ParameterizedTest
    @ValueSource(strings = {"a NetworkPolicy blocks a connection", "a deleted NetworkPolicy blocks nothing"})
    void policiesAreTestedOnlyOnRequest(String check) {
        var selfTest = withDefectIn(check);
        selfTest.run(false, true);
        assertThatThrownBy(selfTest::runForPolicies).hasMessageContaining(check);
    }

    @Test
    void aFailureNamesTheBundleAndTheAlternativeToUpstreamsNode(@TempDir Path directory) throws IOException {
        var zip = directory.resolve("support.zip");
        var bundle = new SupportBundle();
        cluster.pod("kube-system", "coredns", "node-1", Map.of());
        bundle.addCluster(cluster);
        bundle.add("docker.txt", () -> {
            throw new Problem("gone", "");
        });
        var failed = new Problem("no DNS", "Check it.");

        assertThat(bundle.attachTo(failed, new Image("node", Image.Flavour.REAL, "rancher/k3s"), zip)
                        .remedy())
                .contains("Check it.", "--image-source local-node", zip.toString());
        assertThat(bundle.attachTo(failed, new Image("node", Image.Flavour.OFFLINE, "ours"), zip)
                        .remedy())
                .doesNotContain("--image-source");
        try (var written = new ZipFile(zip.toFile())) {
            assertThat(written.getEntry("pods/coredns.log")).isNotNull();
            assertThat(written.getInputStream(written.getEntry("docker.txt"))).hasContent("not available: gone");
        }
    }
}
