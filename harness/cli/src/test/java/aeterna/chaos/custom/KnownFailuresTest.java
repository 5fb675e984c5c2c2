package aeterna.chaos.custom;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.custom.deploy.CustomManifests;
import aeterna.chaos.process.SystemPrograms;
import aeterna.chaos.stackfile.StackFile;
import aeterna.chaos.stackfile.StackSchemaTest;
import aeterna.chaos.yaml.Yaml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each known failure is a valid pair of stack files, whose verdicts can differ only because of their manifests or clients. */
class KnownFailuresTest {
    static List<Path> failures() throws IOException {
        try (var entries = Files.list(Path.of("examples/known-failures"))) {
            return entries.filter(entry -> Files.exists(entry.resolve("stack.yaml")))
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("failures")
    void bothFilesMatchTheSchemaAndTheirManifests(Path failure) throws IOException {
        for (var file : List.of(failure.resolve("stack.yaml"), failure.resolve("fixed.yaml"))) {
            assertThat(StackSchemaTest.violations(Files.readString(file))).isEmpty();
            assertThat(CustomManifests.of(StackFile.read(file), new SystemPrograms(""))
                            .controllers())
                    .isNotEmpty();
        }
    }

    @ParameterizedTest
    @MethodSource("failures")
    void theFixFacesTheSameExperimentsAndPromises(Path failure) {
        assertThat(section(failure, "stack.yaml", "experiments")).isPresent();
        for (var key : List.of("experiments", "promises", "observation", "checks", "nodeTimers")) {
            assertThat(section(failure, "fixed.yaml", key)).as(key).isEqualTo(section(failure, "stack.yaml", key));
        }
    }

    private static Optional<String> section(Path failure, String file, String key) {
        return Yaml.read(failure.resolve(file)).find(key).map(Yaml::document);
    }
}
