package aeterna.chaos.process;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A program to be run.
 *
 * @param command the program and its arguments
 * @param directory where it runs; empty for the current directory
 * @param environment variables added to this process's own
 * @param timeout the time after which it is killed; empty for no limit
 * @param options how it is started
 */
public record Invocation(
        List<String> command,
        Optional<Path> directory,
        Map<String, String> environment,
        Optional<Duration> timeout,
        Set<LaunchOption> options) {
    /** A deviation from how a shell would start the program. */
    public enum LaunchOption {
        /** It inherits no variable of this process. */
        OWN_ENVIRONMENT,
        /** It and its descendants are killed if this process dies, even by SIGKILL. It cannot read from the terminal. */
        DIES_WITH_PARENT
    }

    public Invocation {
        command = List.copyOf(command);
        environment = Map.copyOf(environment);
        options = Set.copyOf(options);
    }

    public static Invocation of(String... command) {
        return of(List.of(command));
    }

    public static Invocation of(List<String> command) {
        return new Invocation(command, Optional.empty(), Map.of(), Optional.empty(), Set.of());
    }

    public Invocation and(List<String> arguments) {
        var longer = new ArrayList<>(command);
        longer.addAll(arguments);
        return new Invocation(longer, directory, environment, timeout, options);
    }

    public Invocation in(Path folder) {
        return new Invocation(command, Optional.of(folder), environment, timeout, options);
    }

    public Invocation with(String variable, String value) {
        var more = new HashMap<>(environment);
        more.put(variable, value);
        return new Invocation(command, directory, more, timeout, options);
    }

    /** A copy that is killed after that time. */
    public Invocation atMost(Duration limit) {
        return new Invocation(command, directory, environment, Optional.of(limit), options);
    }

    public Invocation with(LaunchOption option) {
        var more = EnumSet.of(option);
        more.addAll(options);
        return new Invocation(command, directory, environment, timeout, more);
    }

    public String program() {
        return command.get(0);
    }

    /** The program and its subcommand. Other arguments may be credentials. */
    String title() {
        return command.size() > 1 && command.get(1).matches("[a-z][a-z-]{0,19}")
                ? program() + " " + command.get(1)
                : program();
    }

    @Override
    public String toString() {
        return String.join(" ", command);
    }
}
