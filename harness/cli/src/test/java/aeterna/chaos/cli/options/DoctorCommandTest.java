package aeterna.chaos.cli.options;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.cli.Main;
import aeterna.chaos.console.Console;
import aeterna.chaos.fakes.FakePrograms;
import aeterna.chaos.fakes.FakeTime;
import aeterna.chaos.time.Timekeeper;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import org.junit.jupiter.api.Test;

class DoctorCommandTest {
    private final ByteArrayOutputStream said = new ByteArrayOutputStream();

    /** A second passes between any two readings of the clock. */
    private int onASlowMachine(String... arguments) {
        var time = new FakeTime();
        var slow = (Timekeeper) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Timekeeper.class}, (self, method, values) -> {
                    time.stall(Duration.ofSeconds(1));
                    return method.invoke(time, values);
                });
        var stream = new PrintStream(said, true, StandardCharsets.UTF_8);
        var console = new Console(stream, stream, false, 200);
        var usual = CliContext.ofProcess();
        var context = new CliContext(usual.home(), usual.environment(), console, slow, usual.programs());
        return new Main(console, Main.commands(context)).run(arguments);
    }

    @Test
    void aSlowMachineFailsTheSpeedCheck() {
        assertThat(onASlowMachine("doctor", "--speed")).isEqualTo(1);
        assertThat(said.toString(StandardCharsets.UTF_8)).contains("host: ", "benchmark 1000000 ms");
    }

    @Test
    void theSpeedCheckIsRefusedForAnExistingCluster() {
        assertThat(onASlowMachine("doctor", "--speed", "--context=staging")).isEqualTo(2);
        assertThat(said.toString(StandardCharsets.UTF_8)).contains("--speed", "--context");
    }

    /** The commands that doctor runs in CI on a Debian machine that has nothing else. */
    private List<String> onABlankMachine(String... arguments) {
        var programs = new FakePrograms().installed("apt-get", "sudo");
        var stream = new PrintStream(said, true, StandardCharsets.UTF_8);
        var console = new Console(stream, stream, false, 200);
        var usual = CliContext.ofProcess();
        var environment = new HashMap<>(usual.environment());
        environment.put("CI", "true");
        programs.fails("apt-get", "no network").fails("sudo", "no network");
        var context = new CliContext(usual.home(), environment, console, new FakeTime(), programs);
        assertThat(new Main(console, Main.commands(context)).run(arguments)).isEqualTo(2);
        return programs.commands("");
    }

    @Test
    void onlyInstallChangesTheMachine() {
        assertThat(onABlankMachine("doctor")).noneMatch(command -> command.contains("apt-get"));
        assertThat(onABlankMachine("doctor", "--no-install")).noneMatch(command -> command.contains("apt-get"));
        assertThat(onABlankMachine("doctor", "--install", "--no-install")).isEmpty();
        assertThat(onABlankMachine("doctor", "--install")).anyMatch(command -> command.contains("apt-get update"));
    }

    @Test
    void aTestbedsNameNeedsTheSpeedCheck() {
        assertThat(onASlowMachine("doctor", "--name=other")).isEqualTo(2);
        assertThat(said.toString(StandardCharsets.UTF_8)).contains("--name requires --speed");
    }
}
