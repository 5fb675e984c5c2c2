package aeterna.chaos.stack;

import static org.apiguardian.api.API.Status.STABLE;

import aeterna.chaos.client.Endpoint;
import java.util.List;
import org.apiguardian.api.API;

/** One deployed part of a stack, such as its database. The harness provides the implementations. Thread-safe. */
@API(status = STABLE)
public interface Component {
    /** The component id, such as {@code postgres}. */
    String id();

    /** The names of its Deployments and StatefulSets. */
    List<String> controllers();

    /** The endpoints that workloads can use. Steady checks require them to be reachable. */
    List<Endpoint> endpoints();
}
