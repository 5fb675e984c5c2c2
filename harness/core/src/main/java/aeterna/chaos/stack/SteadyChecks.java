package aeterna.chaos.stack;

import aeterna.chaos.client.Endpoint;
import aeterna.chaos.model.SteadyCheck;
import aeterna.chaos.model.Words;
import java.util.ArrayList;
import java.util.List;

/** Creates and combines steady checks. */
public final class SteadyChecks {
    private SteadyChecks() {}

    /** Passes when the endpoint answers a request. */
    static SteadyCheck open(Endpoint endpoint) {
        return SteadyCheck.named("endpoint " + endpoint + " is reachable", () -> {
            var reply = endpoint.ping();
            if (reply.error().isEmpty()) {
                return new SteadyCheck.Look(true, endpoint + " answers");
            }
            var failure =
                    Words.meansNotConnected(reply.error()) ? "accepts no connection" : "failed with " + reply.error();
            return new SteadyCheck.Look(false, "endpoint " + endpoint + " " + failure);
        });
    }

    /** Passes when all checks pass. Its message is that of the first failure, or else of all checks. */
    static SteadyCheck all(String name, List<SteadyCheck> checks) {
        return SteadyCheck.named(name, () -> {
            var seen = new ArrayList<String>();
            for (var check : checks) {
                var look = look(check);
                if (!look.steady()) {
                    return look;
                }
                seen.add(look.seen());
            }
            return new SteadyCheck.Look(true, String.join(", ", seen));
        });
    }

    /** Runs a check once. An exception counts as a failure. */
    public static SteadyCheck.Look look(SteadyCheck check) {
        try {
            return check.look();
        } catch (RuntimeException unseen) {
            return new SteadyCheck.Look(false, "the check failed: " + unseen.getMessage());
        }
    }
}
