package aeterna.chaos.custom.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.cluster.ClusterObjects;
import aeterna.chaos.cluster.Disks;
import aeterna.chaos.custom.deploy.ImageOverrides;
import aeterna.chaos.fakes.FakeTime;
import aeterna.chaos.fakes.FakeWorld;
import aeterna.chaos.image.ImageMode;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Progress;
import aeterna.chaos.own.OwnStack;
import aeterna.chaos.plan.PlanContext;
import aeterna.chaos.process.SystemPrograms;
import aeterna.chaos.stack.StackSettings;
import aeterna.chaos.stackfile.StackFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

class UpgradeDataTest {
    @TempDir
    private Path directory;

    private String installation = "first";
    private String outcome = "Complete";
    private String image = "postgres";
    private final List<String> applied = new ArrayList<>();
    private StackSettings settings;

    private final FakeWorld world = new FakeWorld() {
        @Override
        public Optional<String> object(String apiVersion, String kind, String namespace, String name) {
            if (kind.equals("Pod")) {
                return Optional.of(
                        "{apiVersion: v1, kind: Pod, spec: {containers: [{name: main, image: %s}]}}".formatted(image));
            }
            return Optional.of("{metadata: {uid: %s}, status: {conditions: [{type: %s, status: 'True'}]}}"
                            .formatted(installation, outcome))
                    .filter(any -> kind.equals("Namespace") || !applied.isEmpty());
        }

        @Override
        public void apply(String manifest) {
            applied.add(manifest);
        }

        @Override
        public ClusterObjects objects() {
            return storedObjects;
        }
    };

    private CustomPlan plan(String seed) throws IOException {
        var file = Files.writeString(directory.resolve("stack.yaml"), """
                stack: aeterna
                deploy: {run: 'true'}
                clients: {web: {tcp: "web:80"}}
                promises: {recoveryTime: 5s, redundancyTime: 1m}
                seed: %s
                """.formatted(seed));
        var context = new PlanContext(directory, null, ImageMode.OFFLINE, new SystemPrograms(System.getenv("PATH")));
        return new CustomPlan(context, null, StackFile.read(file), Optional.empty(), new ImageOverrides(Map.of()));
    }

    private UpgradeData data(String ofReference, String ofRelease) throws IOException {
        world.writeKubeconfig(directory);
        world.disks.mountsData = false;
        var reference = plan(ofReference);

        settings = new StackSettings(world.testbed(), OwnStack.profile(reference.file()), Map.of(), new FakeTime());
        return new UpgradeData(reference, plan(ofRelease));
    }

    private void seed(UpgradeData data) {
        data.seed(settings, Map.of("shop:dev", "shop:reference"), Progress.none());
    }

    @ParameterizedTest
    @CsvSource({"{run: echo old >> log}, old", "null, new"})
    void eachInstallationIsSeededOnceAndByTheReferenceIfItCan(String ofReference, String loaded) throws IOException {
        var data = data(ofReference, "{run: echo new >> log}");

        seed(data);
        seed(data);
        installation = "second";
        seed(data);

        assertThat(Files.readAllLines(directory.resolve("log"))).containsExactly(loaded, loaded);
    }

    @ParameterizedTest
    @CsvSource({"nothing, 1", "a password, 2", "Helm's record, 1", "an emptyDir, 2", "a volume, 2", "memory, 2"})
    void aLaterInstallationGetsTheSeededVolumesUnlessTheyWouldNotFit(String differs, int loads) throws IOException {
        var data = data("{run: echo loaded >> log}", "null");
        world.disks.mountsData = true;
        world.disks.onRestore = () -> world.pods("aeterna", Map.of())
                .forEach(pod -> world.deletePod(pod.namespace(), pod.name(), pod.uid(), Optional.empty()));
        image = differs.equals("memory") ? "redis" : image;
        var idle = Optional.of(differs.equals("an emptyDir") ? Duration.ZERO : Duration.ofMinutes(1));
        var uid = world.pod("aeterna", "app-1").orElseThrow().uid();
        world.disks.otherMounts.add(new Disks.DataMount(uid, "/uploads", Optional.empty(), idle, false));
        secret("db", "Opaque", "b25l");
        secret("release", "helm.sh/release.v1", "b25l");
        seed(data);

        installation = "second";
        switch (differs) {
            case "a password" -> secret("db", "Opaque", "dHdv");
            case "Helm's record" -> secret("release", "helm.sh/release.v1", "dHdv");
            case "a volume" -> world.disks.withoutVolume.add("node-2");
            default -> {}
        }
        seed(data);

        assertThat(Files.readAllLines(directory.resolve("log"))).hasSize(loads);
        assertThat(world.disks.snapshots)
                .filteredOn(step -> step.startsWith("restore"))
                .hasSize(2 - loads);
    }

    @Test
    void aPodThatDoesNotRestartOnTheRestoredVolumeIsAnError() throws IOException {
        var data = data("{run: 'true'}", "null");
        world.disks.mountsData = true;
        seed(data);
        installation = "second";

        assertThatThrownBy(() -> seed(data)).isInstanceOf(Problem.class).hasMessageContaining("did not become Ready");
    }

    private void secret(String name, String type, String value) {
        var secret = JsonMapper.shared()
                .createObjectNode()
                .put("apiVersion", "v1")
                .put("kind", "Secret")
                .put("type", type);
        secret.withObject("metadata").put("namespace", "aeterna").put("name", name);
        secret.withObject("data").put("value", value);
        world.storedObjects.put(secret);
    }

    @Test
    void aJobRunsTheReferencesBuildAndMustComplete() throws IOException {
        Files.writeString(directory.resolve("job.yaml"), """
                {apiVersion: batch/v1, kind: Job, metadata: {name: load},
                 spec: {template: {spec: {containers: [{name: main, image: 'shop:dev'}]}}}}
                """);
        var data = data("null", "{manifests: job.yaml}");

        seed(data);
        assertThat(applied).singleElement().asString().contains("shop:reference");

        installation = "second";
        outcome = "Failed";
        assertThatThrownBy(() -> seed(data)).isInstanceOf(Problem.class).hasMessageContaining("'load' failed");
    }
}
