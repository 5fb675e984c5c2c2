package aeterna.chaos.client;

import java.io.IOException;

/** The store refused a read because it got too many. That says nothing about its data or its health. */
public final class RateLimitedException extends IOException {
    private static final long serialVersionUID = 1L;

    public RateLimitedException(String message) {
        super(message);
    }
}
