package aeterna.chaos.model;

import static org.apiguardian.api.API.Status.STABLE;

import org.apiguardian.api.API;

/**
 * An error in the input or the environment that the user must fix. It ends the command with exit code 2.
 *
 * <p>The message says what is wrong and where, and {@link #remedy()} says how to fix it. Passwords in URLs and assignments are masked.
 */
@API(status = STABLE)
public final class Problem extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String remedy;

    /**
     * @param message the error and its location, without a full stop
     * @param remedy the fix, in complete sentences
     */
    public Problem(String message, String remedy) {
        super(CredentialForms.maskArguments(message));
        this.remedy = CredentialForms.maskArguments(remedy);
    }

    /** As {@link #Problem(String, String)}, with a cause. */
    public Problem(String message, String remedy, Throwable cause) {
        super(CredentialForms.maskArguments(message), cause);
        this.remedy = CredentialForms.maskArguments(remedy);
    }

    /** The fix, in complete sentences. */
    public String remedy() {
        return remedy;
    }
}
