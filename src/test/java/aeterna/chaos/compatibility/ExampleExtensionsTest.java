package aeterna.chaos.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.fakes.ExtensionPath;
import aeterna.chaos.model.Promise;
import aeterna.chaos.stackfile.StackFile;
import aeterna.chaos.stackfile.StackSchema;
import com.networknt.schema.InputFormat;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.commons.io.file.PathUtils;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The extensions of the example project, loaded as a user's are. */
class ExampleExtensionsTest {
    private static final Path STACK = ExampleProject.HOME.resolve("stack.yaml");

    @TempDir
    private static Path classes;

    @BeforeAll
    static void compile() throws IOException {
        ExampleProject.compile(ExampleProject.HOME.resolve("src"), classes);
        PathUtils.copyDirectory(ExampleProject.HOME.resolve("src/main/resources"), classes);
    }

    @Test
    void theyPassTheirContracts() throws IOException {
        ExampleProject.assertTestsPass(classes);
    }

    @Test
    void theStackFileIsValidOnlyWithThem() throws IOException {
        try (var ignored = new ExtensionPath(classes)) {
            assertThat(StackFile.read(STACK).allPromises()).map(Promise::id).contains("consecutiveFailures.visitor");
            assertThat(violations()).isEmpty();
        }
        assertThatThrownBy(() -> StackFile.read(STACK))
                .hasMessageContainingAll("consecutiveFailures", "A custom promise needs --extension");
        assertThat(violations()).isNotEmpty();
    }

    private static List<?> violations() throws IOException {
        return SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_7)
                .getSchema(StackSchema.text())
                .validate(Files.readString(STACK), InputFormat.YAML);
    }
}
