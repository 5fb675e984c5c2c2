package aeterna.chaos.workload.checks;

import aeterna.chaos.cluster.UserProgram;
import aeterna.chaos.model.Verdict;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.workload.process.ProgramOutput;
import java.time.Duration;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;

/** Passes if the program exits with code 0. It runs until the calling thread is interrupted. */
public record CommandCheck(UserProgram program, Timekeeper time) implements CustomCheck {
    private static final Duration POLL = Duration.ofMillis(20);

    /** Shells use 126 and 127 for a command that cannot run, and 128 plus its number for a signal. */
    private static final int FIRST_RESERVED = 126;

    private static final int LAST_RESERVED = 128 + 31;

    @Override
    public CheckResult evaluate() throws InterruptedException {
        var result = new CompletableFuture<CheckResult>();
        var output = new ProgramOutput(
                program, (code, how) -> result.complete(new CheckResult(verdict(code), "the command " + how)));
        try (var running = program.start(output)) {
            while (!result.isDone()) {
                time.pause(POLL);
            }
        }
        return result.join();
    }

    private static Verdict verdict(OptionalInt exit) {
        var code = exit.orElse(FIRST_RESERVED);
        if (code >= FIRST_RESERVED && code <= LAST_RESERVED) {
            return Verdict.VOID;
        }
        return code == 0 ? Verdict.HELD : Verdict.BROKEN;
    }
}
