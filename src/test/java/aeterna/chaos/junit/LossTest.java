package aeterna.chaos.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Promise;
import aeterna.chaos.own.OwnManifests;
import aeterna.chaos.own.StackFile;
import aeterna.chaos.process.SystemPrograms;
import aeterna.chaos.wiring.OwnRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The deprecated view of a custom stack's faults. */
@SuppressWarnings("deprecation")
class LossTest {
    private static final List<Loss> ALL =
            Loss.of(List.of("database", "web"), List.of("web"), StackFile.read(Path.of("examples/website/stack.yaml")));

    @Test
    void whatCanBeRolledOutIsADeployment() {
        assertThat(ALL).extracting(Loss::name).contains("roll-out[web]").doesNotContain("roll-out[database]");
    }

    @Test
    void aKindMeansAllOfIt() {
        assertThat(Loss.named(List.of("kill-pod-abruptly", "freeze-node"), ALL))
                .extracting(Loss::name)
                .containsExactly("kill-pod-abruptly[database]", "kill-pod-abruptly[web]", "freeze-node");
        assertThat(Loss.named(List.of(), ALL)).isEqualTo(ALL);
    }

    @Test
    void aMistypedNameGetsTheNearest() {
        assertThatThrownBy(() -> Loss.named(List.of("frezee-node"), ALL))
                .hasMessageContaining("'frezee-node'")
                .extracting(problem -> ((Problem) problem).remedy())
                .asString()
                .contains("freeze-node");
    }

    @Test
    void whatACommandOrAFileNamesWronglyIsKnownBeforeThereIsATestbed() {
        var file = StackFile.read(Path.of("examples/website/stack.yaml"));
        var manifests = OwnManifests.of(file, new SystemPrograms(""));

        assertThatCode(() -> Loss.demandKnown(new OwnRequest(file, List.of("roll-out[web]", "drain-node")), manifests))
                .doesNotThrowAnyException();
        assertThatThrownBy(() -> Loss.demandKnown(new OwnRequest(file, List.of("roll-out[wbe]")), manifests))
                .hasMessageContaining("'roll-out[wbe]'");
    }

    /** Reads do not tell who is primary: asked for that, a stack whose databases are only read would always be VOID. */
    @Test
    void onlyDatabasesThatAreWrittenToHaveOnePrimaryEach(@TempDir Path folder) throws IOException {
        var text = """
            stack: shop
            clients: {a: {postgres: "a:5432/a", secret: a}, b: {postgres: "b:5432/b", secret: b}}
            promises: {served again within: 1s, redundant again within: 1s, nothing lost: [%s]}
            """;
        assertThat(primaries(folder, text.formatted(""))).isEmpty();
        assertThat(primaries(folder, text.formatted("a"))).containsExactly("never two primaries");
        assertThat(primaries(folder, text.formatted("a, b")))
                .containsExactly("never two primaries behind a", "never two primaries behind b");
    }

    private static List<String> primaries(Path folder, String text) throws IOException {
        var file = StackFile.read(Files.writeString(folder.resolve("stack.yaml"), text));
        return file.allPromises().stream()
                .map(Promise::toString)
                .filter(promise -> promise.startsWith("never two"))
                .toList();
    }
}
