package aeterna.chaos.workload;

import aeterna.chaos.client.RegisterReply;
import aeterna.chaos.client.RegisterRequest;
import java.util.concurrent.CompletionStage;

/** Sends the requests of one process, one at a time and without retries. {@link #close} may be called from any thread. */
interface RegisterConnector extends AutoCloseable {
    /**
     * Sends one request, and may block. The stage always completes. It fails only if the client itself is broken, not the store.
     */
    CompletionStage<RegisterReply> send(RegisterRequest request);

    @Override
    void close();
}
