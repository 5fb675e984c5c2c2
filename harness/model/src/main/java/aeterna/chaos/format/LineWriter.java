package aeterna.chaos.format;

import java.io.IOException;

/** A destination of records. The defaults suit one that is not on a disk. */
@FunctionalInterface
public interface LineWriter<T> extends AutoCloseable {
    /** Appends a record. */
    void write(T value) throws IOException;

    /** Makes the records durable. */
    default void sync() throws IOException {}

    @Override
    default void close() {}
}
