package aeterna.chaos.aeterna.deploy;

import aeterna.chaos.aeterna.client.MemoryEndpoint;
import aeterna.chaos.model.Problem;
import java.io.IOException;

/**
 * Whether the deployed server stores memories. The first answer stands for the whole deployment: a server that loses this capability in a
 * fault must fail its clients, and not get easier ones.
 */
public final class MemorySupport {
    private Boolean stored;

    /** Asks the server once. Throws a {@link Problem} until it gives a definite answer. */
    public synchronized boolean of(MemoryEndpoint server) {
        if (stored == null) {
            try {
                stored = server.isSupported();
            } catch (IOException unknown) {
                throw new Problem(
                        "cannot find out whether the API stores memories: " + unknown.getMessage(),
                        "Check the API pods with `./chaos status`.",
                        unknown);
            }
        }
        return stored;
    }
}
