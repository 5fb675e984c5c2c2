package aeterna.chaos.run;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.cli.Main;
import aeterna.chaos.cli.options.CliContext;
import aeterna.chaos.compatibility.ApiTypes;
import aeterna.chaos.compatibility.ExampleProject;
import aeterna.chaos.fakes.ExtensionPath;
import aeterna.chaos.format.RunOption;
import aeterna.chaos.format.RunOptions;
import aeterna.chaos.model.Promise;
import aeterna.chaos.stackfile.StackFile;
import java.io.IOException;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.io.file.PathUtils;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** The types, commands, properties and Java examples in the manual of version 1.2.0 still work. */
class ReleasedManualTest extends ScenarioContract {
    private static final Path MANUAL = Path.of("src/test/stored/481aebf2/manual");

    @TempDir
    private static Path classes;

    private static URLClassLoader examples;

    @BeforeAll
    static void compile() throws IOException {
        ExampleProject.compile(MANUAL.resolve("src"), classes);
        PathUtils.copyDirectory(MANUAL.resolve("src/main/resources"), classes);
        examples = new URLClassLoader(new URL[] {classes.toUri().toURL()}, ReleasedManualTest.class.getClassLoader());
    }

    @AfterAll
    static void close() throws IOException {
        examples.close();
    }

    /** The other scenarios need a deployed custom stack, so they are only compiled. */
    static Stream<Method> experiments() throws ClassNotFoundException {
        return experimentsOf(List.of(examples.loadClass("org.example.PoolerLossIT")));
    }

    @Test
    void theExtensionsPassTheirContracts() throws IOException {
        ExampleProject.assertTestsPass(classes);
    }

    @Test
    void theStackFileOpensWithThem() throws IOException {
        try (var ignored = new ExtensionPath(classes)) {
            assertThat(StackFile.read(MANUAL.resolve("stack.yaml")).allPromises())
                    .map(Promise::id)
                    .contains("consecutiveFailures.visitor");
        }
    }

    @Test
    void everyTypeIsStillStable() throws Exception {
        assertThat(ApiTypes.all()).map(Class::getName).containsAll(lines("types.txt"));
    }

    @Test
    void everyCommandHasItsOptions() throws IOException {
        var root = new CommandLine(CommandLine.Model.CommandSpec.create());
        Main.commands(CliContext.ofProcess()).forEach(root::addSubcommand);
        for (var line : lines("commands.txt")) {
            var parts = line.split(":", 2);
            var command = root;
            for (var name : parts[0].split(" ", -1)) {
                assertThat(command.getSubcommands()).containsKey(name);
                command = command.getSubcommands().get(name);
            }
            var missing = new TreeSet<>(List.of(parts[1].split(" ", -1)));
            missing.remove("");
            missing.removeAll(command.getCommandSpec().optionsMap().keySet());
            assertThat(missing).as(parts[0]).isEmpty();
        }
    }

    @Test
    void everyPropertySetsItsOption() throws IOException {
        var byName = Stream.of(RunOption.values())
                .collect(Collectors.toMap(option -> option.form().name(), option -> option));
        for (var line : lines("properties.txt")) {
            var parts = line.split(" ", 2);
            var properties = new Properties();
            properties.setProperty(parts[1], "value");
            var options = RunOptions.of(properties);
            var option = byName.get(parts[0]);
            assertThat(parts[1].endsWith(".KEY") ? options.pairs(option).get("KEY") : options.text(option))
                    .as(line)
                    .isEqualTo("value");
        }
    }

    private static List<String> lines(String name) throws IOException {
        var lines = Files.readAllLines(MANUAL.resolve(name));
        assertThat(lines).isNotEmpty();
        return lines;
    }
}
