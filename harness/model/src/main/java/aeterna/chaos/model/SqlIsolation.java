package aeterna.chaos.model;

import static org.apiguardian.api.API.Status.STABLE;

import java.util.Locale;
import org.apiguardian.api.API;

/** The isolation level that a transaction requests. What it provides depends on the database; see {@link IsolationLevel}. */
@API(status = STABLE)
public enum SqlIsolation {
    READ_UNCOMMITTED,
    READ_COMMITTED,
    REPEATABLE_READ,
    SERIALIZABLE;

    /** Its name in stack files, such as {@code repeatable-read}. */
    public String code() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Its name in SQL, such as {@code REPEATABLE READ}. */
    public String sql() {
        return name().replace('_', ' ');
    }
}
