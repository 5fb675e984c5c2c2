package aeterna.chaos.process;

import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Runs local programs. Thread-safe.
 *
 * <p>A program and its descendants are terminated on interrupt, on timeout and when this process exits. Running one throws
 * {@link aeterna.chaos.model.Problem} if it is missing or times out, and {@link java.util.concurrent.CancellationException} on interrupt.
 */
public interface Programs {
    /** The exit code of shells for a missing program. */
    int NOT_FOUND = 127;

    /**
     * Runs a program to completion.
     *
     * @param lines receives each line of its standard output and standard error, in order of arrival
     * @return its exit code
     */
    int run(Invocation invocation, Consumer<String> lines);

    /** Runs a program to completion and buffers its output, which should be small. */
    Output capture(Invocation invocation);

    /** The same, and passes on each line of its standard error. */
    default Output capture(Invocation invocation, Consumer<String> errors) {
        var output = capture(invocation);
        output.err().lines().forEach(errors);
        return output;
    }

    /** Looks up a program as a shell would; empty if it is not found. */
    Optional<Path> find(String program);
}
