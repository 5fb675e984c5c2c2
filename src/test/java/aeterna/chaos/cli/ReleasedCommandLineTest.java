package aeterna.chaos.cli;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.cli.options.CliContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** Every command of a release is there, with its options and arguments, as scripts and workflows call them. */
class ReleasedCommandLineTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "command-line.txt",
                "92a772fd/command-line.txt",
                "7d043323/command-line.txt",
                "9f2acc17/command-line.txt",
                "05aee698/command-line.txt",
                "c7bf2eaa/command-line.txt"
            })
    void nothingThatScriptsUseIsGone(String listing) throws IOException {
        var released = Files.readAllLines(Path.of("src/test/released", listing));
        assertThat(released).hasSizeGreaterThan(100);
        assertThat(described(Main.commands(CliContext.ofProcess()))).containsAll(released);
    }

    /** Each option and argument with its command and how many values it takes; options by each of their names. */
    static List<String> described(List<Object> commands) {
        var all = new CommandLine(new RootCommand());
        commands.forEach(all::addSubcommand);
        return described(all).sorted().toList();
    }

    private static Stream<String> described(CommandLine command) {
        var spec = command.getCommandSpec();
        var name = spec.qualifiedName();
        var options = spec.options().stream()
                .flatMap(option -> Stream.of(option.names()).map(one -> name + " " + one + " " + option.arity()));
        var arguments = spec.positionalParameters().stream()
                .map(argument -> name + " argument " + argument.index() + " " + argument.arity());
        var below = command.getSubcommands().values().stream().flatMap(ReleasedCommandLineTest::described);
        return Stream.of(Stream.of(name), options, arguments, below).flatMap(part -> part);
    }
}
