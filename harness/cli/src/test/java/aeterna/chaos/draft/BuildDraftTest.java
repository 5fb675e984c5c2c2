package aeterna.chaos.draft;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.fakes.FakePrograms;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.yaml.Yaml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BuildDraftTest {
    @TempDir
    private Path root;

    private final FakePrograms programs = new FakePrograms();

    private void write(String path, String text) throws IOException {
        Files.createDirectories(root.resolve(path).getParent());
        Files.writeString(root.resolve(path), text);
    }

    /** The draft for one Deployment with each image, named {@code app0} and so on. */
    private String draft(String... images) throws IOException {
        var manifests = new StringBuilder(
                "{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: app0}, ports: [{port: 80}]}}\n");
        for (var i = 0; i < images.length; i++) {
            manifests.append("""
                ---
                {apiVersion: apps/v1, kind: Deployment, metadata: {name: app%d},
                 spec: {template: {metadata: {labels: {app: app%1$d}}, spec: {containers: [{name: main, image: "%s"}]}}}}
                """.formatted(i, images[i]));
        }
        write("k8s/app.yaml", manifests.toString());
        return new SourceListDraft(
                        "shop", List.of(root.resolve("k8s").toString()), Map.of(), List.of(), List.of(), root)
                .verifiedText("schema", programs, StackDraftTest.TUNED);
    }

    private static void assertBuilds(String draft, String expected) {
        var build = Yaml.parse("draft", draft).get("build");
        assertThat(KubeObjects.areEqual(build, Yaml.parse("expected", expected)))
                .as(build.document())
                .isTrue();
    }

    @Test
    void theOnlyDockerfileBuildsTheOnlyImageThatIsNotPublic() throws IOException {
        write("Dockerfile", "FROM acme/base:1\nCOPY . /app\n");
        write("postgres/Dockerfile", "FROM scratch\n");
        write("nginx/Dockerfile", "FROM scratch\n");

        var text = draft("acme/orders:1.0", "postgres:17", "nginx:1.29", "bitnami/redis:7", "acme/base:1");

        assertBuilds(text, "{acme/orders: {context: .}}");
        assertThat(text).contains("{context: \".\"}  # guessed");
    }

    @Test
    void oneDockerfileIsNotGivenToOneOfSeveralUnrelatedImages() throws IOException {
        write("Dockerfile", "FROM scratch\n");

        assertThat(Yaml.parse("draft", draft("acme/orders:1", "other/search:1")).has("build"))
                .isFalse();
    }

    @Test
    void composeGivesTheContextTheTargetAndTheArgumentsButNothingOfDevelopment() throws IOException {
        write("api/docker/Dockerfile", "FROM scratch AS prod\nFROM prod AS dev\n");
        write("ui/Dockerfile", "FROM scratch AS dev\nFROM scratch\n");
        write("ui/Dockerfile.dev", "FROM scratch\n");
        write("compose.yaml", """
            services:
              backend:
                image: acme/api:${TAG}
                build: {context: api, dockerfile: docker/Dockerfile, target: prod,
                  args: [MODE=fast, "LEVEL=${L:-2}", NPM_TOKEN=hunter2, USER]}
              web: {build: {context: ui, dockerfile: Dockerfile.dev, target: dev}}
              db: {image: "postgres:17"}
            """);

        assertBuilds(draft("acme/api:1", "acme/shop_web:1", "postgres:17"), """
            acme/api: {context: api, dockerfile: docker/Dockerfile, target: prod, args: {MODE: fast, LEVEL: "2"}}
            acme/shop_web: {context: ui}
            """);
    }

    @Test
    void aDockerfileIsMatchedByItsDirectoryItsNameOrItsStage() throws IOException {
        write("services/cart/Dockerfile", "FROM scratch\nCOPY go.mod \\\n services/cart /src/\n");
        write("docker/Dockerfile.mailer", "FROM scratch\nCOPY . .\n");
        write("Dockerfile", "FROM scratch AS worker\nFROM scratch AS app3\n");
        write("go.mod", "module example.test/shop\n");

        assertBuilds(draft("acme/cart:1", "acme/shop-mailer:1", "acme/worker:1", "${IMAGE}"), """
            acme/cart: {context: ., dockerfile: services/cart/Dockerfile}
            acme/shop-mailer: {context: ., dockerfile: docker/Dockerfile.mailer}
            acme/worker: {context: ., target: worker}
            ${IMAGE}: {context: ., target: app3}
            """);
    }

    @Test
    void jibKoAndACopiedJarAreBuiltByACommand() throws IOException {
        write("gradlew", "");
        write("billing/build.gradle", "plugins { id 'com.google.cloud.tools.jib' }");
        write("billing/src/Main.java", "");
        write("admin/go.mod", "module example.test/admin\n");
        write("ledger/pom.xml", "");
        write("ledger/Dockerfile", "FROM scratch\nARG JAR=target/*.jar\nCOPY ${JAR} app.jar\n");

        assertBuilds(draft("acme/billing:1", "ko://example.test/admin/cmd", "acme/ledger:1"), """
            acme/billing: {context: billing, run: '../gradlew jibDockerBuild --image="$CHAOS_IMAGE"'}
            ko://example.test/admin/cmd: {context: admin, run: 'docker tag "$(ko build --local example.test/admin/cmd)" "$CHAOS_IMAGE"'}
            acme/ledger: {context: ledger, run: 'mvn package -DskipTests && docker build --file Dockerfile --tag "$CHAOS_IMAGE" .'}
            """);
    }

    @Test
    void ignoredDownloadsAreSharedButCompiledCodeIsNot() throws IOException {
        write(".git/HEAD", "");
        write("api/Dockerfile", "FROM scratch\nCOPY wheels /wheels\n");
        write("api/wheels/a.whl", "");
        write("ui/Dockerfile", "FROM scratch\nCOPY dist /srv\n");
        write("ui/dist/app.js", "");
        programs.installed("git").prints("git check-ignore", "wheels\ndist\n");

        var text = draft("acme/api:1", "acme/ui:1");

        assertBuilds(text, "{acme/api: {context: api, untracked: [wheels]}, acme/ui: {context: ui}}");
        assertThat(text).contains("it copies dist");
    }

    @Test
    void withoutABuildTheDraftNamesTheKeyAndEveryPlaceholder() throws IOException {
        write("compose.yaml", "services: [");

        var text = draft("acme/web:__IMAGE_TAG__", "${IMAGE}", "ko://example.test/admin", "acme/api:1");

        assertThat(Yaml.parse("draft", text).has("build")).isFalse();
        assertThat(text).contains("--against", "# build:");
        assertThat(text.lines().filter(line -> line.contains("--image"))).hasSize(3);
    }
}
