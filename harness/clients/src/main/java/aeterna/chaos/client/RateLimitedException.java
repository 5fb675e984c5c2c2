package aeterna.chaos.client;

import java.io.IOException;
import org.apache.commons.lang3.exception.ExceptionUtils;

/** The store refused a read because it got too many. That says nothing about its data or its health. */
public final class RateLimitedException extends IOException {
    private static final long serialVersionUID = 1L;

    public RateLimitedException(String message) {
        super(message);
    }

    /** Whether a failure is one, or wraps one. */
    public static boolean caused(Throwable failure) {
        return ExceptionUtils.indexOfType(failure, RateLimitedException.class) >= 0;
    }
}
