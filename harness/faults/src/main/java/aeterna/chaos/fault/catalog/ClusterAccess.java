package aeterna.chaos.fault.catalog;

import static org.apiguardian.api.API.Status.STABLE;

import java.util.List;
import java.util.Optional;
import org.apiguardian.api.API;

/** The Kubernetes API of a testbed, for a {@link CustomFault}. A call that fails throws an unchecked exception. */
@API(status = STABLE)
public interface ClusterAccess {
    /** The running pods of a namespace, as {@code namespace/name}. They need not be Ready. */
    List<String> pods(String namespace);

    /** An object as JSON; empty if it does not exist. */
    Optional<String> get(String apiVersion, String kind, String namespace, String name);

    /** Runs a command in the first container of a pod ({@code namespace/name}), and returns its output. It must exit with 0. */
    String exec(String pod, String... command);

    /** Creates or replaces the objects of a YAML manifest by server-side apply. Each object must be complete. */
    void apply(String manifest);

    /** Deletes those objects of a YAML manifest that exist, without waiting. */
    void delete(String manifest);
}
