package aeterna.chaos.cli.audit;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.cli.Main;
import aeterna.chaos.cli.options.CliContext;
import aeterna.chaos.console.Console;
import aeterna.chaos.fakes.FakePrograms;
import aeterna.chaos.fakes.FakeTime;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AuditManifestsCommandTest {
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();
    private final FakePrograms programs = new FakePrograms();

    private int audit(Path home, String options) {
        var console = new Console(
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8),
                false,
                100);
        var cliContext = new CliContext(home.toAbsolutePath().normalize(), Map.of(), console, new FakeTime(), programs);
        return new Main(console, Main.commands(cliContext))
                .run(("audit manifests " + options).strip().split(" "));
    }

    @AfterEach
    void neitherEngineNorClusterWasAsked() {
        assertThat(programs.commands()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "'', 'profile recommended on three-zones: 0 findings, all of them known issues'",
        "--profile as-documented, 'profile as-documented on two-zones: 16 findings, all of them known issues'",
        "--profile as-documented --topology three-zones --image-source real, 'on three-zones: 11 findings, all of them known issues'"
    })
    void whatIsKnownIsListedWithItsReason(String options, String last) {
        assertThat(audit(Path.of(""), options)).isZero();

        assertThat(out.toString(StandardCharsets.UTF_8).strip()).endsWith(last);
        assertThat(err.toString(StandardCharsets.UTF_8)).isEmpty();
    }

    @Test
    void whatIsNotKnownIsAnErrorAndSoIsWhatIsGone(@TempDir Path home) throws IOException {
        for (var folder : List.of("kind-config", "images")) {
            Files.createSymbolicLink(home.resolve(folder), Path.of(folder).toAbsolutePath());
        }
        copy(Path.of("stack"), home.resolve("stack"));
        var profile = home.resolve("stack/profiles/as-documented.yaml");
        Files.writeString(
                profile,
                Files.readString(profile)
                        .replace("  pending:\n    aeterna-qdrant:", "  pending:\n    aeterna-opal-server:"));

        assertThat(audit(home, "--profile as-documented")).isEqualTo(1);

        assertThat(out.toString(StandardCharsets.UTF_8)).contains("NEW: the profile does not list this finding");
        assertThat(err.toString(StandardCharsets.UTF_8))
                .contains(
                        "new finding: aeterna-qdrant stays Pending",
                        "known issue not found: pending aeterna-opal-server");
    }

    @Test
    void profilesAndTopologiesOfTheFirstReleaseMeanTheSame(@TempDir Path home) throws IOException {
        Files.createSymbolicLink(home.resolve("images"), Path.of("images").toAbsolutePath());
        copy(Path.of("stack"), home.resolve("stack"));
        copy(Path.of("src/test/stored/stack"), home.resolve("stack"));
        copy(Path.of("src/test/stored/kind-config"), home.resolve("kind-config"));

        assertThat(audit(home, "--profile as-documented")).isZero();

        assertThat(out.toString(StandardCharsets.UTF_8).strip())
                .endsWith("profile as-documented on two-zones: 15 findings, all of them known issues");
    }

    private static void copy(Path from, Path to) throws IOException {
        try (var files = Files.walk(from)) {
            for (var file : files.toList()) {
                var copy = to.resolve(from.relativize(file).toString());
                if (!Files.isDirectory(copy)) {
                    Files.copy(file, copy, StandardCopyOption.REPLACE_EXISTING);
                }
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "--profile as-documentd, profile 'as-documentd', Did you mean as-documented?",
        "--topology two-zone, unknown topology 'two-zone', Did you mean two-zones?",
        "--timers tunned, unknown node timers 'tunned', Did you mean tuned?",
        "--image-source reel, unknown image mode 'reel', Did you mean real?",
        "--flavor postgress=real, component 'postgress', Did you mean postgres?",
        "--flavor postgres=reel, unknown flavour 'reel' for postgres, Did you mean real?",
        "--flavor postgres, value for option '--flavor', --help shows",
        "--image postgress=a:1, unknown upstream image 'postgress', Did you mean postgres?",
        "--operator postgres=no/such.yaml, no/such.yaml, URL"
    })
    void whoMistypesIsToldSo(String options, String what, String remedy) {
        assertThat(audit(Path.of(""), options)).isEqualTo(2);

        assertThat(err.toString(StandardCharsets.UTF_8)).contains(what).contains(remedy);
        assertThat(out.toString(StandardCharsets.UTF_8)).isEmpty();
    }
}
