package aeterna.chaos.cluster.state;

/** An open watch or stream. Closing it stops the callbacks. */
@FunctionalInterface
public interface Subscription extends AutoCloseable {
    @Override
    void close();
}
