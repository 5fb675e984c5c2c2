package aeterna.chaos.cli.options;

/** The exit codes of the commands, which {@code docs/reference/cli.md} describes. */
public final class ExitCode {
    public static final int OK = 0;
    /** A measurement missed its target. */
    public static final int MISSED = 1;
    /** An audit found something. */
    public static final int FOUND = 1;
    /** A usage or environment error. */
    public static final int PROBLEM = 2;
    /** Evidence is lacking, and nothing failed. */
    public static final int UNPROVEN = 3;

    /** The shell's convention for SIGINT. */
    public static final int INTERRUPTED = 130;

    private ExitCode() {}
}
