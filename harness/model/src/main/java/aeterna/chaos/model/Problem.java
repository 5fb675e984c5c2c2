package aeterna.chaos.model;

import static org.apiguardian.api.API.Status.INTERNAL;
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
    private final String reason;
    private final String file;

    /**
     * @param message the error and its location, without a full stop
     * @param remedy the fix, in complete sentences
     */
    public Problem(String message, String remedy) {
        super(CredentialForms.maskArguments(message));
        this.remedy = CredentialForms.maskArguments(remedy);
        reason = getMessage();
        file = null;
    }

    /** As {@link #Problem(String, String)}, with a cause. */
    public Problem(String message, String remedy, Throwable cause) {
        super(CredentialForms.maskArguments(message), cause);
        this.remedy = CredentialForms.maskArguments(remedy);
        reason = getMessage();
        file = null;
    }

    private Problem(String context, String file, Problem inner) {
        super(CredentialForms.maskArguments(context) + ": " + inner.getMessage(), inner.getCause());
        remedy = inner.remedy;
        reason = inner.getMessage();
        this.file = file;
    }

    /** This error, after a phrase that says what failed. */
    @API(status = INTERNAL)
    public Problem after(String context) {
        return new Problem(context, null, this);
    }

    /** This error, at a line of a file. The first line is 1. */
    @API(status = INTERNAL)
    public Problem at(String file, int line) {
        return new Problem(file + ":" + line, file, this);
    }

    /** Whether {@link #at} placed it in that file. */
    @API(status = INTERNAL)
    public boolean isIn(String file) {
        return file.equals(this.file);
    }

    /** The message without what {@link #at} or {@link #after} added. */
    @API(status = INTERNAL)
    public String reason() {
        return reason;
    }

    /** The fix, in complete sentences. */
    public String remedy() {
        return remedy;
    }
}
