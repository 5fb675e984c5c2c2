package aeterna.chaos.aeterna.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.fakes.FakeTime;
import aeterna.chaos.model.Problem;
import aeterna.chaos.time.Retries;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.commons.codec.digest.DigestUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OperatorManifestTest {
    /** With a schema in which properties are called {@code image} too. */
    private static final String MANIFEST = """
            kind: CustomResourceDefinition
            spec:
              properties:
                image:
                  description: 'image: such as one from a registry'
                  type: string
            ---
            kind: Deployment
            spec:
              containers:
              - image: quay.io/proxy/kube-rbac-proxy:v0.16.0
              - env:
                - name: OPERATOR_IMAGE_NAME
                  value: registry.example:5000/operator:1.2
                image: "registry.example:5000/operator:1.2"
                imagePullPolicy: Always
            """;

    @TempDir
    private Path folder;

    private OperatorManifest manifests(Map<String, String> checksums) {
        return new OperatorManifest(checksums, folder, new Retries(new FakeTime()));
    }

    @Test
    void namesWhatItsContainersRun() throws IOException {
        var file = Files.writeString(folder.resolve("operator.yaml"), MANIFEST).toString();

        assertThat(manifests(Map.of()).images(file))
                .containsExactly("quay.io/proxy/kube-rbac-proxy:v0.16.0", "registry.example:5000/operator:1.2");
        assertThat(manifests(Map.of()).read(file, Map.of("registry.example:5000/operator:1.2", "mine/operator:2")))
                .contains("value: mine/operator:2", "image: \"mine/operator:2\"", "imagePullPolicy: IfNotPresent")
                .doesNotContain("Always", "operator:1.2");
    }

    @Test
    void aFileThatIsNotThereIsToldBeforeAnythingElse() {
        assertThatThrownBy(() -> OperatorManifest.check("no/such.yaml"))
                .isInstanceOf(Problem.class)
                .hasMessageContaining("the operator's manifest 'no/such.yaml' does not exist");
        assertThatCode(() -> OperatorManifest.check("https://example.invalid/operator.yaml"))
                .doesNotThrowAnyException();
    }

    @Test
    void aDownloadIsTriedThreeTimesAndCachedOnlyIfItIsVerified() throws IOException {
        var refusals = new AtomicInteger(2);
        var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(refusals.getAndDecrement() > 0 ? 429 : 200, 0);
            try (var body = exchange.getResponseBody()) {
                body.write(MANIFEST.getBytes(StandardCharsets.UTF_8));
            }
        });
        server.start();
        try {
            var address = "http://127.0.0.1:" + server.getAddress().getPort() + "/operator.yaml";
            assertThat(manifests(Map.of()).images(address)).hasSize(2);
            assertThatThrownBy(() -> manifests(Map.of(address, DigestUtils.sha256Hex(MANIFEST + "more")))
                            .images(address))
                    .hasMessageContaining("does not match its SHA-256");
            assertThat(folder).isEmptyDirectory();

            var checksum = DigestUtils.sha256Hex(MANIFEST);
            var pinned = manifests(Map.of(address, checksum));
            assertThat(pinned.images(address)).hasSize(2);
            refusals.set(3);
            assertThat(pinned.images(address)).hasSize(2);

            Files.writeString(folder.resolve(checksum + ".yaml"), MANIFEST.substring(0, 20));
            assertThatThrownBy(() -> pinned.images(address)).hasMessageEndingWith("answered 429");
        } finally {
            server.stop(0);
        }
    }
}
