package aeterna.chaos.client;

import java.time.Duration;

/** A store of keys that each hold a number, for the consistency checks. Thread-safe. */
public interface RegisterStore {
    /** Creates what the keys are stored in, such as a table. */
    void prepare() throws Exception;

    /**
     * Opens a connection.
     *
     * @param deadline how long the server may stay silent
     */
    RegisterConnection connect(Duration deadline) throws Exception;

    /** The same store with the same credentials, at another host and port. */
    RegisterStore at(String address);

    /** One connection. It sends each request once, and must be closed after a request without a definite answer. */
    interface RegisterConnection extends AutoCloseable {
        /** Blocks until the response or the deadline. */
        RegisterReply send(RegisterRequest request);

        @Override
        void close();
    }
}
