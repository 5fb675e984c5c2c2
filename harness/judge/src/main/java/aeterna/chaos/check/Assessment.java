package aeterna.chaos.check;

import static org.apiguardian.api.API.Status.STABLE;

import aeterna.chaos.model.Verdict;
import java.util.Objects;
import org.apiguardian.api.API;

/**
 * What a {@linkplain Promises#custom custom promise} concludes from a history.
 *
 * @param because what was measured, for reports, without a full stop
 */
@API(status = STABLE)
public record Assessment(Verdict verdict, String because) {
    public Assessment {
        Objects.requireNonNull(verdict, "verdict");
        Objects.requireNonNull(because, "because");
    }

    /** HELD or BROKEN. */
    public static Assessment heldIf(boolean kept, String because) {
        return new Assessment(kept ? Verdict.HELD : Verdict.BROKEN, because);
    }

    /** VOID: the history does not show whether the promise was kept. */
    public static Assessment unproven(String because) {
        return new Assessment(Verdict.VOID, because);
    }
}
