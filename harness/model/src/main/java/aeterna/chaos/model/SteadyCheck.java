package aeterna.chaos.model;

import static org.apiguardian.api.API.Status.STABLE;

import java.util.function.Supplier;
import org.apiguardian.api.API;

/** A health check that passes while the stack is in its steady state. Progress lines and reports show its {@code toString}. */
@API(status = STABLE)
public interface SteadyCheck {
    /** Runs the check once. An exception counts as a failed check. */
    Look look();

    /** Creates a check with that name. */
    static SteadyCheck named(String name, Supplier<Look> check) {
        return new SteadyCheck() {
            @Override
            public Look look() {
                return check.get();
            }

            @Override
            public String toString() {
                return name;
            }
        };
    }

    /**
     * The result of a check.
     *
     * @param steady whether the check passed
     * @param seen the observed state, such as {@code 2 of 3 ready, aeterna-postgres-2 is pending since 12:00:07}
     */
    record Look(boolean steady, String seen) {}
}
