package aeterna.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.cli.options.CliContext;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.console.Console;
import aeterna.chaos.fakes.AddressedTestbed;
import aeterna.chaos.fakes.FakeApiServer;
import aeterna.chaos.fakes.FakePrograms;
import aeterna.chaos.fakes.FakeWorld;
import aeterna.chaos.fakes.ForeignTestbed;
import aeterna.chaos.session.ExistingCluster;
import aeterna.chaos.time.Timekeeper;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class StatusCommandTest {
    private static final Path HOME = Path.of("").toAbsolutePath();

    @TempDir
    private Path folder;

    private String status(Testbed testbed, Optional<Path> file) {
        var out = new ByteArrayOutputStream();
        var stream = new PrintStream(out, true, StandardCharsets.UTF_8);
        var environment = Map.of("XDG_CACHE_HOME", folder.toString());
        var time = Timekeeper.system();
        var command = new StatusCommand(
                new CliContext(HOME, environment, new Console(stream, stream, false, 100), time, new FakePrograms()));
        new CommandLine(command)
                .parseArgs(file.stream().map(path -> "--stack=" + path).toArray(String[]::new));
        command.show(command.plan(), testbed, time);
        return out.toString(StandardCharsets.UTF_8);
    }

    @Test
    void aCustomStackIsShownWithItsPodsAndNothingIsChanged() throws IOException {
        try (var server = new FakeApiServer()) {
            server.grantAll();
            server.namespaces.put("shop", Map.of());
            server.deployment("shop", "web", 3);
            var file = Files.writeString(folder.resolve("stack.yaml"), """
                stack: shop
                clients: {web: {http: "web:80/"}}
                promises: {served again within: 30s, redundant again within: 3m}
                """);
            var kubeconfig = Files.writeString(folder.resolve("config"), server.kubeconfig("staging", "staging"));
            try (var api = new ExistingCluster(
                            "staging", Map.of("KUBECONFIG", kubeconfig.toString()), Timekeeper.system())
                    .connect()) {
                var text = status(AddressedTestbed.of(new ForeignTestbed(api.cluster())), Optional.of(file));

                assertThat(text)
                        .containsPattern("shop +3/3 +steady")
                        .contains("web-")
                        .doesNotContain("postgres", "upstream");
                assertThat(server.acts).isEmpty();
            }
        }
    }

    @Test
    void theNodesAreShownEvenIfTheStackCannotBeReached() {
        assertThat(status(new FakeWorld().testbed(), Optional.empty()))
                .contains("cannot inspect the stack", "node-1", "kubeconfig: ");
    }
}
