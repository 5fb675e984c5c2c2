package aeterna.chaos.model;

import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * A port of the control-plane node published on the machine that runs the harness.
 *
 * @param hostPort the port on 127.0.0.1, 1 to 65535
 * @param containerPort the node's port, 1 to 65535
 */
public record PortMapping(int hostPort, int containerPort) {
    /** Only root may listen on lower ports. */
    public static final int PRIVILEGED = 1024;

    private static final int ALL = 65_536;

    /** A round step keeps a second testbed's ports equally spaced and easy to remember. */
    private static final int STEP = 100;

    private static final int STEP_OF_PRIVILEGED = 8000;

    /**
     * The port if it is free, otherwise the next free one in steps of 100: 30180 for 30080, and 8080 for 80.
     *
     * @throws Problem when none of those is free
     */
    public static int free(int port, IntPredicate free) {
        return IntStream.iterate(port, PortMapping::next)
                .limit(ALL / STEP)
                .filter(free)
                .findFirst()
                .orElseThrow(() -> new Problem(
                        "port " + port + " on 127.0.0.1 is in use, and so is every alternative in steps of " + STEP,
                        "Stop a program that listens on one of them. `ss -ltnp` lists the programs."));
    }

    private static int next(int port) {
        if (port < PRIVILEGED) {
            return port + STEP_OF_PRIVILEGED;
        }
        return port + STEP < ALL ? port + STEP : port + STEP - ALL + PRIVILEGED;
    }
}
