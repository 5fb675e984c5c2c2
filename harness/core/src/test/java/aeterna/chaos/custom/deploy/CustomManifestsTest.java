package aeterna.chaos.custom.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.fakes.FakePrograms;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.ManifestFiles;
import aeterna.chaos.stackfile.StackFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CustomManifestsTest {
    private static final CustomManifests SHOP = CustomManifests.parse("shop", """
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: notes}
        data:
          note: |
            image: nginx:1
        ---
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: web}
        spec:
          template:
            spec:
              initContainers: [{name: first, image: 'busybox:1'}]
              containers: [{name: web, image: "nginx:1"}]
        ---
        apiVersion: rbac.authorization.k8s.io/v1
        kind: ClusterRole
        metadata: {name: reader}
        ---
        apiVersion: v1
        kind: Service
        metadata: {name: shared, namespace: elsewhere}
        """);

    @Test
    void imagesAreThoseThatPodsRun() {
        assertThat(SHOP.images()).containsExactly("busybox:1", "nginx:1");
    }

    @Test
    void whatNamesNoNamespaceGoesToTheStacksOwn() {
        var texts = SHOP.objects().stream()
                .map(object -> CustomManifests.text(object, "shop", Map.of("nginx:1", "built/nginx:2")))
                .toList();

        assertThat(texts.get(0)).contains("namespace: shop").contains("image: nginx:1");
        assertThat(texts.get(1))
                .contains("namespace: shop")
                .contains("built/nginx:2")
                .contains("busybox:1")
                .doesNotContain("nginx:1");
        assertThat(texts.get(2)).doesNotContain("namespace");
        assertThat(texts.get(3)).contains("namespace: elsewhere").doesNotContain("shop");
    }

    @Test
    void anOperatorsObjectsMayMakeFurtherServices() {
        assertThat(SHOP.haveOperators()).isFalse();
        assertThat(CustomManifests.parse(
                                "shop", "{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, metadata: {name: db}}")
                        .haveOperators())
                .isTrue();
    }

    /** As helm renders it, tests and hooks for other times included. */
    @Test
    void ofAChartThereIsWhatAnInstallationMakes() {
        var programs = new FakePrograms().installed("helm").prints("helm template", """
                ---
                # Source: shop/templates/job.yaml
                {kind: Job, metadata: {name: migrations, annotations: {helm.sh/hook: "pre-install,pre-upgrade"}}}
                ---
                {kind: Service, metadata: {name: charted-web}, spec: {ports: [{name: http, port: 80}]}}
                ---
                {kind: Service, metadata: {name: charted-keeper}, spec: {ports: [{port: 80}]}}
                ---
                {kind: Pod, metadata: {name: connection, annotations: {helm.sh/hook: test}}}
                ---
                {kind: Job, metadata: {name: farewell, annotations: {helm.sh/hook: post-delete}}}
                """);

        var manifests = CustomManifests.of(StackFile.read(Path.of("src/test/custom-stacks/charted.yaml")), programs);

        assertThat(manifests.objects())
                .extracting(KubeObjects::name)
                .containsExactly("migrations", "charted-web", "charted-keeper");
        assertThat(programs.commands().get(0))
                .startsWith("helm template charted ")
                .contains("--namespace charted", "charted-values.yaml");
    }

    @Test
    void readsSubdirectoriesButNotChartsHiddenFilesOrOtherYaml(@TempDir Path directory) throws IOException {
        write(directory, "web.yaml", "{kind: Service, metadata: {name: web}}");
        write(directory, "worker/deep/w.yml", "{kind: Service, metadata: {name: worker}}");
        write(directory, "stack.yaml", "stack: shop");
        write(directory, ".git/a.yaml", "{kind: Service, metadata: {name: hidden}}");
        write(directory, "chart/Chart.yaml", "name: chart");
        write(directory, "chart/templates/a.yaml", "{{ not YAML");
        Files.createSymbolicLink(directory.resolve("worker/loop"), directory);

        var files = ManifestFiles.in(directory);

        assertThat(files.objects()).extracting(KubeObjects::name).containsExactly("web", "worker");
        assertThat(files.sources()).containsExactly(directory.resolve("chart"));
    }

    @Test
    void alternativesInSubdirectoriesAreRejected(@TempDir Path directory) throws IOException {
        write(directory, "dev/web.yaml", "{kind: Deployment, metadata: {name: web}, spec: {replicas: 1}}");
        write(directory, "prod/web.yaml", "{kind: Deployment, metadata: {name: web}, spec: {replicas: 3}}");

        assertThatThrownBy(() -> ManifestFiles.in(directory).objects())
                .hasMessageContainingAll("prod/web.yaml:1", "dev/web.yaml:1");
    }

    private static void write(Path directory, String name, String text) throws IOException {
        Files.createDirectories(directory.resolve(name).getParent());
        Files.writeString(directory.resolve(name), text);
    }

    @Test
    void aSecretThatKustomizeMadeIsKnownByItsNameInFront() {
        var client = StackFile.read(Path.of("src/test/custom-stacks/overlaid.yaml"))
                .clients()
                .get(0);
        var made = CustomManifests.parse("made", """
            {kind: Secret, metadata: {name: login-54gc4kt5mk}}
            ---
            {kind: Secret, metadata: {name: login-of-others}}
            """);

        assertThat(made.fitted(client).secret()).contains("login-54gc4kt5mk");
        // As `./chaos init` found it, before its contents were changed.
        assertThat(made.fitted(client.withSecrets(name -> "login-9h4bf2cgkm")).secret())
                .contains("login-54gc4kt5mk");
        assertThat(SHOP.fitted(client)).isEqualTo(client);
    }
}
