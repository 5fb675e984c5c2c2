package aeterna.chaos.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.stackfile.StackFile;
import aeterna.chaos.yaml.Yaml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** docs/guides/java.md shows the example project as it is, and all of its code compiles. */
class JavaScenariosPageTest {
    private static final Path PAGE = Path.of("docs/guides/java.md");
    private static final Path SCENARIO = ExampleProject.HOME.resolve("src/test/java/org/example/WebsiteIT.java");

    @TempDir
    private Path directory;

    @Test
    void thePageShowsTheScenarioOfTheExample() throws IOException {
        assertThat(Files.readString(PAGE)).contains("```java\n" + Files.readString(SCENARIO) + "```");
    }

    @Test
    void itsStackFileIsValidWithoutExtensions() throws IOException {
        var stack = Files.readString(PAGE).split("```yaml", -1)[1].split("```", -1)[0];

        assertThat(StackFile.read(Yaml.parse("stack.yaml", stack), ExampleProject.HOME)
                        .clients())
                .singleElement()
                .matches(client -> client.name().equals("visitor"));
    }

    @Test
    void theVariationsCompile() throws IOException {
        var calls = Pattern.compile("\\| `(\\.\\w+\\(.*)` \\|")
                .matcher(Files.readString(PAGE))
                .results()
                .map(call -> call.group(1))
                .toList();
        assertThat(calls).hasSizeGreaterThan(3);
        Files.writeString(directory.resolve("Variations.java"), """
            import static aeterna.chaos.check.Promises.*;
            import static java.time.Duration.*;
            import aeterna.chaos.fault.*;
            import aeterna.chaos.model.*;
            import aeterna.chaos.workload.*;
            class Variations {
                Object all(aeterna.chaos.run.Experiment experiment, aeterna.chaos.own.OwnStack stack, Targets targets) {
                    return experiment%s;
                }
            }
            """.formatted(String.join("", calls)));

        ExampleProject.compile(directory, directory);

        assertThat(directory.resolve("Variations.class")).exists();
    }
}
