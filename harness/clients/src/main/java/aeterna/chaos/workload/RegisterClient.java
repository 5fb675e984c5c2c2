package aeterna.chaos.workload;

import aeterna.chaos.client.Endpoint;
import aeterna.chaos.cluster.StoreInstances;
import aeterna.chaos.cluster.UserProgram;
import aeterna.chaos.model.Op;
import aeterna.chaos.time.Timekeeper;
import java.time.Duration;
import java.util.Map;
import java.util.function.Function;

/** A client of a store that the consistency workloads can use. Its {@code toString} is the client's name in the history. */
public abstract sealed class RegisterClient permits EndpointRegisters, ContainerRegisters {
    private final String name;

    RegisterClient(String name) {
        this.name = name;
    }

    /** A built-in client. It must be for PostgreSQL or Redis. */
    public static RegisterClient of(Endpoint endpoint, Duration deadline) {
        return new EndpointRegisters(endpoint, deadline);
    }

    /**
     * A container client.
     *
     * @param program the user's program, with these variables in the place of its own
     * @param compares whether it implements {@code cas}
     */
    public static RegisterClient of(
            String name, Function<Map<String, String>, UserProgram> program, Duration deadline, boolean compares) {
        return new ContainerRegisters(name, program, deadline, compares);
    }

    /** Creates what the keys are stored in. */
    abstract void prepare() throws Exception;

    /** Whether it can compare and set. */
    abstract boolean compares();

    /** A connector for the client's own address. Nothing is opened before its first request. */
    abstract RegisterConnector connect(Op.Connection connection, Timekeeper time);

    /** Starts what it needs to reach single pods. */
    abstract InstanceRoutes routes(StoreInstances instances, Timekeeper time) throws InterruptedException;

    @Override
    public final String toString() {
        return name;
    }

    /** Connects to pods by their addresses. */
    @FunctionalInterface
    interface InstanceRoutes extends AutoCloseable {
        /** Nothing is opened before the connector's first request. */
        RegisterConnector connect(String host, int port);

        @Override
        default void close() {}
    }
}
