package aeterna.chaos.cluster.kube;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.fakes.FakeApiServer;
import aeterna.chaos.fakes.FakeTime;
import aeterna.chaos.model.Problem;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KubeContextTest {
    private final FakeApiServer server = new FakeApiServer();

    @TempDir
    private Path folder;

    private Path file;
    private Map<String, String> proxies = Map.of();

    @BeforeEach
    void write() throws IOException {
        server.grantAll();
        file = Files.writeString(folder.resolve("config"), server.kubeconfig("production", "production", "staging"));
    }

    @AfterEach
    void close() {
        server.close();
    }

    private String uid(String context, Path... files) {
        try (var cluster = new KubeContext(context, List.of(files), proxies).connect(new FakeTime())) {
            return cluster.uid();
        }
    }

    @Test
    void aContextLeadsWhereItSays() {
        assertThat(uid("staging", file)).isEqualTo("cluster-1");
    }

    @Test
    void aFileThatWindowsHasSavedIsTheSame() throws IOException {
        Files.writeString(file, "\uFEFF" + Files.readString(file).replace("\n", "\r\n"));
        assertThat(uid("staging", file)).isEqualTo("cluster-1");
    }

    @Test
    void theCurrentContextNeverStandsInForAMistypedOne() {
        assertThatThrownBy(() -> uid("stagin", file))
                .isInstanceOf(Problem.class)
                .hasMessage("unknown context 'stagin' in " + file)
                .extracting(problem -> ((Problem) problem).remedy())
                .isEqualTo("Did you mean staging?");
        assertThat(server.asked).isEmpty();
    }

    @Test
    void theEntriesOfAContextMayBeInSeveralFilesAsForKubectl() throws IOException {
        var whole = Files.readString(file);
        var contexts = whole.indexOf("contexts:\n-");
        var entries = Files.writeString(folder.resolve("entries"), whole.substring(0, contexts));
        var names = Files.writeString(folder.resolve("names"), whole.substring(contexts));

        assertThat(uid("staging", names, entries)).isEqualTo("cluster-1");
        assertThatThrownBy(() -> uid("staging", names))
                .isInstanceOf(Problem.class)
                .hasMessage("the context 'staging' refers to a cluster that is not in " + names);
    }

    @Test
    void kubectlsProxiesAreUsed() throws IOException {
        Files.writeString(file, Files.readString(file).replace(server.url(), "http://staging.invalid/"));
        proxies = Map.of("http_proxy", server.url(), "NO_PROXY", "localhost, other.invalid");
        assertThat(uid("staging", file)).isEqualTo("cluster-1");
    }

    @Test
    void kubectlsFilesAreRead() {
        assertThat(KubeContext.of("staging", Map.of("HOME", "/home/jane")).files())
                .containsExactly(Path.of("/home/jane/.kube/config"));
        assertThat(KubeContext.of("staging", Map.of("KUBECONFIG", "a" + File.pathSeparator + File.pathSeparator + "b"))
                        .files())
                .containsExactly(Path.of("a"), Path.of("b"));
        assertThatThrownBy(() -> uid("staging", folder.resolve("none")))
                .isInstanceOf(Problem.class)
                .hasMessageStartingWith("no kubeconfig found at ");
    }
}
