package aeterna.chaos.model;

import static org.apiguardian.api.API.Status.STABLE;

import java.util.Locale;
import org.apiguardian.api.API;

/** A promised isolation level, defined by the anomalies that it forbids. Each also forbids those of the levels before it. */
@API(status = STABLE)
public enum IsolationLevel {
    /** Forbids G0, G1a, G1b and G1c. */
    READ_COMMITTED,
    /** Forbids G-single and G-nonadjacent, and allows write skew. */
    SNAPSHOT_ISOLATION,
    /** Forbids every dependency cycle. */
    SERIALIZABLE;

    /** Its name in stack files, such as {@code snapshot-isolation}. */
    public String code() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** The level that transactions request unless another is stated. */
    public SqlIsolation requested() {
        return switch (this) {
            case READ_COMMITTED -> SqlIsolation.READ_COMMITTED;
            case SNAPSHOT_ISOLATION -> SqlIsolation.REPEATABLE_READ;
            case SERIALIZABLE -> SqlIsolation.SERIALIZABLE;
        };
    }
}
