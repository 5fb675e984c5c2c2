package aeterna.chaos.check;

import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.STABLE;

import aeterna.chaos.model.Promise;
import aeterna.chaos.model.SqlIsolation;
import aeterna.chaos.model.Transaction.TransactionWorkload;
import aeterna.chaos.yaml.Yaml;
import java.util.List;
import org.apiguardian.api.API;

/** The stack file or experiment to which a {@link PromiseDescriptor} adds promises. The harness implements it. */
@API(status = STABLE)
public interface PromiseContext {
    /** Adds one of {@link Promises}, such as a {@linkplain Promises#custom custom one}. */
    void add(Promise promise);

    /** Rejects a name that is not under {@code clients}. */
    void requireClient(String name);

    /** The clients that write: those under {@code noDataLoss}. */
    List<String> writers();

    /** Rejects a client that cannot write. */
    @API(status = INTERNAL)
    void requireWritable(String client);

    /** Rejects a client that holds no connection open. */
    @API(status = INTERNAL)
    void requireStream(String client);

    /** Rejects a client that consumes no messages. */
    @API(status = INTERNAL)
    void requireConsumer(Yaml client);

    /** Has the client read from each instance. */
    @API(status = INTERNAL)
    void readInstances(Yaml client);

    /** Has the client use a compare-and-set register. */
    @API(status = INTERNAL)
    void useRegister(Yaml client);

    /** Has the client run transactions at that level. */
    @API(status = INTERNAL)
    void runTransactions(Yaml client, TransactionWorkload workload, SqlIsolation isolation);

    /** Makes that client overwrite and delete keys. */
    @API(status = INTERNAL)
    void overwriteKeys(Yaml client);

    /** Turns the implicit check of the descriptor's name off. */
    @API(status = INTERNAL)
    void waive();

    /** Puts the descriptor's promises in the place of the promise with that id. */
    @API(status = INTERNAL)
    void replace(String id);

    /** Whether the stack has a group with a leader. */
    @API(status = INTERNAL)
    boolean hasLeaders();

    /** Whether the experiment's fault is removed after a fixed time. */
    @API(status = INTERNAL)
    boolean hasFixedDuration();
}
