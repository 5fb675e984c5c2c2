package aeterna.chaos.fault.change;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.fakes.FakeWorld;
import aeterna.chaos.process.SystemPrograms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TestbedShellTest {
    @TempDir
    private Path directory;

    @Test
    void aCommandChangesOnlyItsOwnKubeconfigAndHome() throws IOException {
        var world = new FakeWorld();
        world.writeKubeconfig(directory);
        var original = Files.readString(world.kubeconfig);
        var shell = new TestbedShell(world.testbed(), directory, "shop", Duration.ofMinutes(1));
        var programs = new SystemPrograms(System.getenv("PATH"));
        var lines = new ArrayList<String>();

        shell.run(programs, "echo 'current-context: production' >\"$KUBECONFIG\"; touch ~/login; echo ~", lines::add);
        shell.run("echo 'current-context: production' >\"${KUBECONFIG#*:}\"", 0);
        shell.run(programs, "ls ~; cat \"$KUBECONFIG\"", lines::add);

        assertThat(world.kubeconfig).hasContent(original);
        assertThat(Path.of(lines.get(0))).doesNotExist();
        assertThat(lines.subList(1, lines.size())).containsExactly(original);
    }

    @Test
    void aCommandGetsOnlyHarmlessVariablesAndThoseThatItNames() throws IOException {
        var user = new CommandEnvironment(Map.of(
                "PATH",
                "/bin",
                "HOME",
                "/nowhere",
                "AWS_SECRET_ACCESS_KEY",
                "key",
                "SSH_AUTH_SOCK",
                "/agent",
                "DUMP",
                "orders.sql"));

        assertThat(user.of("./load \"${DUMP}\"", directory))
                .isEqualTo(Map.of("PATH", "/bin", "HOME", directory.toString(), "DUMP", "orders.sql"));
        assertThat(user.of("HOME=\"$HOME\" ./load", directory)).isEqualTo(Map.of("PATH", "/bin", "HOME", "/nowhere"));
    }

    @Test
    void dockersContextIsSharedWithoutItsLogins(@TempDir Path home) throws IOException {
        Files.createDirectories(directory.resolve(".docker/contexts/meta"));
        Files.writeString(
                directory.resolve(".docker/config.json"),
                "{\"currentContext\": \"colima\", \"auths\": {\"example.test\": {}}}");

        new CommandEnvironment(Map.of("HOME", directory.toString())).of("chaos kubectl get pods", home);

        assertThat(home.resolve(".docker/config.json")).hasContent("{\"currentContext\":\"colima\"}");
        assertThat(home.resolve(".docker/contexts/meta")).isDirectory();
    }
}
