package aeterna.chaos.run;

import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.STABLE;

import aeterna.chaos.model.Finding;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Verdict;
import java.util.List;
import java.util.Optional;
import org.apiguardian.api.API;

/**
 * The result of an experiment.
 *
 * @param verdict HELD, BROKEN or VOID
 * @param because the reason for the verdict
 * @param findings one for each promise in the experiment's order, then the implicit checks that failed
 * @param history everything that was recorded
 * @param cause the exception that made the attempt VOID, if any
 */
@API(status = STABLE)
public record Result(
        Verdict verdict,
        String because,
        List<Finding> findings,
        @API(status = INTERNAL) History history,
        Optional<Throwable> cause) {
    public Result {
        findings = List.copyOf(findings);
    }
}
