package aeterna.chaos.cluster.docker.testbed;

import aeterna.chaos.model.Problem;
import com.github.dockerjava.api.exception.ConflictException;
import com.github.dockerjava.api.exception.DockerException;
import com.github.dockerjava.api.exception.NotFoundException;
import java.util.Locale;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.apache.commons.lang3.exception.ExceptionUtils;

/**
 * Tells a failure of the nodes from one of the machine, which another node image would meet too.
 *
 * @param freeBytes measures Docker's disk
 * @param registry throws a {@link Problem} if the testbed's registry has failed
 */
record FailureAttribution(LongSupplier freeBytes, Runnable registry) {
    /** A write that does not fit is undone, so a full disk still has some space. */
    private static final long FULL = 200L << 20;

    /** The error to report if the reason lies outside the nodes. Empty if the nodes may have caused the failure. */
    Optional<Problem> outsideNodes(Problem failed) {
        if (Thread.currentThread().isInterrupted() || FreePorts.wasTaken(failed.getMessage())) {
            return Optional.of(failed);
        }
        if (lacksSpace(failed)) {
            return Optional.of(fullDisk(failed));
        }
        try {
            // Nodes on a full disk may only time out.
            if (freeBytes.getAsLong() < FULL) {
                return Optional.of(fullDisk(failed));
            }
        } catch (Problem dockerFailed) {
            return Optional.of(lacksSpace(dockerFailed) ? fullDisk(failed) : failed);
        }
        try {
            registry.run();
        } catch (Problem registryFailed) {
            return Optional.of(lacksSpace(registryFailed) ? fullDisk(registryFailed) : registryFailed);
        }
        return Optional.of(failed).filter(FailureAttribution::refusedByDocker);
    }

    private static boolean lacksSpace(Problem failed) {
        return mentions(failed, "no space left");
    }

    /** Docker also answers 404 or 409 about a node that has exited. kind passes on only Docker's text. */
    private static boolean refusedByDocker(Problem failed) {
        var refusal = ExceptionUtils.throwableOfType(failed, DockerException.class);
        return (refusal != null && !(refusal instanceof NotFoundException) && !(refusal instanceof ConflictException))
                || mentions(failed, "mounts denied");
    }

    private static boolean mentions(Problem failed, String error) {
        return failed.getMessage().toLowerCase(Locale.ROOT).contains(error);
    }

    private static Problem fullDisk(Problem failed) {
        return new Problem(
                "the disk is full: " + failed.getMessage(),
                "Free some disk space (see docker system df) and run the command again.",
                failed);
    }
}
