package aeterna.chaos.probe;

import java.util.List;

/**
 * A probe pod's configuration, from a mounted Secret.
 *
 * @param key authenticates every request, because the pod holds credentials and other pods can reach its port
 */
record ProbePlan(String key, List<PlannedClient> clients) {
    ProbePlan {
        clients = List.copyOf(clients);
    }

    /** Without the key. */
    @Override
    public String toString() {
        return clients.toString();
    }
}
