package aeterna.chaos.custom;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.model.Promise;
import aeterna.chaos.stackfile.StackFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SinglePrimaryTest {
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
