package aeterna.chaos.custom.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.fakes.FakePrograms;
import aeterna.chaos.image.ImageMode;
import aeterna.chaos.image.Images;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Progress;
import aeterna.chaos.model.testbed.Image;
import aeterna.chaos.model.testbed.ImageReference;
import aeterna.chaos.process.Output;
import aeterna.chaos.stackfile.BuildSection;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LocalBuildsTest {
    private static OwnImages own(Map<String, String> named) {
        return new OwnImages(BuildSection.ABSENT, new ImageOverrides(named), () -> null);
    }

    private static final String DIGEST = "@sha256:" + "ab".repeat(32);
    private static final String MANIFEST = "[{\"Config\": \"config\", \"Layers\": [\"layer\"]}]";
    private static final String CONFIG = "{\"architecture\": \"amd64\", \"rootfs\": {\"diff_ids\": [\"sha256:d1\"]}}";

    private final Map<String, String> docker = new HashMap<>();
    private final FakePrograms programs = new FakePrograms().installed("docker");

    @TempDir
    private Path home;

    @BeforeEach
    void fakeDocker() throws IOException {
        Files.createDirectories(home.resolve("images"));
        programs.prints("docker version", "amd64");
        programs.when("docker image ls", any -> new Output(0, String.join("\n", docker.keySet()), ""));
        programs.when("docker image inspect", call -> {
            var found = docker.get(call.command().get(5));
            return found == null ? new Output(1, "", "No such image") : new Output(0, found, "");
        });
        programs.when("docker pull", call -> {
            docker.put(ImageReference.normalized(call.command().get(2)), "sha256:" + docker.size() + " linux/amd64");
            return new Output(0, "", "");
        });
    }

    private Map<String, Image> ensure(CustomManifests manifests, String... containers) {
        var images = Images.of(home, ImageMode.AUTO, programs, Map.of("XDG_CACHE_HOME", home.toString()));
        return new LocalBuilds(images, ImageMode.AUTO, upstream -> Optional.empty())
                .ensure(manifests, List.of(containers), own(Map.of()), Progress.none());
    }

    private static CustomManifests workload(String kind, String image, String secrets) {
        return CustomManifests.parse("web.yaml", """
            kind: %s
            metadata: {name: web}
            spec: {template: {spec: {containers: [{name: web, image: "%s", imagePullPolicy: Always}], imagePullSecrets: [%s]}}}
            """.formatted(kind, image, secrets));
    }

    @Test
    void aLocalImageIsNotPulledAndAClientsImageStaysOffTheNodes() {
        docker.put("app:dev", "sha256:built linux/amd64");
        var manifests = workload("Deployment", "app:dev", "");
        var images = ensure(manifests, "mysql");

        assertThat(programs.commands("docker pull")).containsExactly("docker pull mysql");
        assertThat(images.get("mysql").id()).isEqualTo("sha256:1");
        var use = new ManifestImages(manifests).use(images, true);
        assertThat(use.inPods()).extracting(Image::id).containsExactly("sha256:built");
        assertThat(use.installed()).isEmpty();
        assertThat(new ManifestImages(workload("Job", "app:dev", ""))
                        .use(images, true)
                        .installed())
                .containsExactly("app:dev");
        assertThat(CustomManifests.text(manifests.objects().get(0), "shop", Map.of("app:dev", "app:dev")))
                .contains("IfNotPresent")
                .doesNotContain("Always");
    }

    @Test
    void digestsAndNamesThatDifferOnlyInTheirRegistryGetTags() {
        docker.put("b.example/app:1", "sha256:" + "cd".repeat(32) + " linux/amd64");
        assertThat(ensure(workload("Job", "db:17" + DIGEST, ""), "a.example/app:1", "b.example/app:1")
                        .values())
                .extracting(Image::reference)
                .containsExactly("a.example/app:1", "b.example/app:1-cdcdcdcdcdcd", "db:17-abababababab");
    }

    /** Docker has the containerd store, and exports these files for every image. */
    private void exports(Map<String, String> files) {
        programs.prints("docker info", "[[driver-type io.containerd.snapshotter.v1]]");
        programs.when("docker save", call -> {
            try (var tar = new TarArchiveOutputStream(
                    Files.newOutputStream(Path.of(call.command().get(3))))) {
                for (var file : files.entrySet()) {
                    var entry = new TarArchiveEntry(file.getKey());
                    entry.setSize(file.getValue().length());
                    tar.putArchiveEntry(entry);
                    tar.write(file.getValue().getBytes(StandardCharsets.UTF_8));
                    tar.closeArchiveEntry();
                }
            } catch (IOException failed) {
                throw new UncheckedIOException(failed);
            }
            return new Output(0, "", "");
        });
    }

    private Image app(String id) {
        docker.put("app:dev", id + " linux/amd64");
        return ensure(workload("Job", "app:dev", "")).get("app:dev");
    }

    @Test
    void theContainerdStoresBuildsAreComparedByTheirConfiguration() {
        exports(Map.of("manifest.json", MANIFEST, "config", CONFIG, "layer", "files"));
        var first = app("sha256:1");
        assertThat(first.build()).isEqualTo("sha256:" + DigestUtils.sha256Hex(CONFIG));
        assertThat(app("sha256:2")).extracting(Image::id, Image::build).containsExactly("sha256:2", first.build());

        exports(Map.of("manifest.json", MANIFEST, "config", CONFIG.replace("d1", "d2"), "layer", "other files"));
        assertThat(app("sha256:3").build()).isNotEqualTo(first.build());
        assertThat(app("sha256:1")).isEqualTo(first);
        assertThat(programs.commands("docker save")).hasSize(3);
    }

    @Test
    void theClassicStoresIdNeedsNoExport() {
        assertThat(app("sha256:1").build()).isEqualTo("sha256:1");
        assertThat(programs.commands("docker save")).isEmpty();
    }

    /** Docker 28.5 names no platform for such an image, and exports neither its configuration nor its layers. */
    @Test
    void anIncompleteImageKeepsTheReferenceThatTheNodesCanPull() {
        exports(Map.of("manifest.json", MANIFEST));
        docker.put("db" + DIGEST, "sha256:1 /");
        assertThat(ensure(workload("Job", "db" + DIGEST, "")).values())
                .extracting(Image::reference)
                .containsExactly("db" + DIGEST);
    }

    @Test
    void aFailedExportIsNoIncompleteImage() {
        exports(Map.of());
        programs.fails("docker save", "no space left on device");
        assertThatThrownBy(() -> app("sha256:1")).hasMessageContaining("no space left");
    }

    @Test
    void customResourcesNameImagesInSeveralWays() {
        Stream.of("agent:2", "team/proxy:3", "unrelated:1").forEach(name -> docker.put(name, "sha256:x linux/amd64"));
        var manifests = CustomManifests.parse("db.yaml", """
            apiVersion: example.com/v1
            kind: Database
            spec:
              image: db%s
              imagePullPolicy: Always
              args: ["--agent=agent:2", "--cache=redis:6379"]
              proxy: {repository: team/proxy, tag: 3}
            """.formatted(DIGEST));

        assertThat(ensure(manifests)).containsOnlyKeys("db" + DIGEST, "agent:2", "team/proxy:3");
        assertThat(CustomManifests.text(manifests.objects().get(0), "shop", Map.of("db" + DIGEST, "db:loaded")))
                .contains("image: \"db:loaded\"", "IfNotPresent");
    }

    @ParameterizedTest
    @CsvSource({
        "manifest for r.example/app:1 not found: manifest unknown, docker build",
        "no basic auth credentials, docker login r.example",
        "no matching manifest for linux/amd64 in the manifest list entries, --platform linux/amd64"
    })
    void anUnavailableImageIsRefusedWithItsFix(String error, String fix) {
        programs.fails("docker pull", error);
        assertThatThrownBy(() -> ensure(workload("Job", "r.example/app:1", "")))
                .isInstanceOfSatisfying(
                        Problem.class, problem -> assertThat(problem.remedy()).contains(fix));
        assertThat(programs.commands("docker pull")).hasSize(1);
    }

    @Test
    void anotherArchitectureIsRefusedEvenWithAPullSecret() {
        docker.put("app:dev", "sha256:built linux/arm64");
        assertThatThrownBy(() -> ensure(workload("Job", "app:dev", "{name: login}")))
                .hasMessageContaining("linux/arm64");
    }

    @Test
    void aPullSecretHelpsPodsButNotClients() {
        programs.fails("docker pull", "unauthorized");
        var manifests = workload("Job", "r.example/app:1", "{name: login}");
        assertThat(ensure(manifests)).isEmpty();
        assertThatThrownBy(() -> ensure(manifests, "r.example/app:1")).hasMessageContaining("needs a login");
    }

    @Test
    void aNamedImageRunsInPlaceOfTheOneInTheManifests() {
        docker.put("app:old", "sha256:old linux/amd64");
        var manifests = workload("Deployment", "app:dev", "");
        var images = Images.of(home, ImageMode.AUTO, programs, Map.of("XDG_CACHE_HOME", home.toString()));
        var named = own(Map.of("app", "app:old"));

        var resolved = new LocalBuilds(images, ImageMode.AUTO, upstream -> Optional.empty())
                .ensure(manifests, List.of(), named, Progress.none());

        assertThat(resolved.get("app:dev"))
                .extracting(Image::reference, Image::id)
                .containsExactly("app:old", "sha256:old");
        assertThat(programs.commands("docker pull")).isEmpty();
    }
}
