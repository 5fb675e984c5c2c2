package aeterna.chaos.custom.connect;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.ObjectId;
import aeterna.chaos.model.Entry;
import aeterna.chaos.stackfile.StackFile;
import java.util.List;

/** Records in a ConfigMap which stack uses a testbed's reserved node ports, so that the next stack can take them over. */
public record NodePortClaims(Cluster cluster) {
    private static final String WHERE = "default";
    private static final String NAME = "aeterna-chaos-ways-in";

    public void take(StackFile file) {
        take(
                file.namespace(),
                file.clients().stream()
                        .map(client -> client.name()
                                + client.otherNamespace()
                                        .map(other -> "." + other)
                                        .orElse(""))
                        .toList());
    }

    /**
     * Deletes the previous stack's NodePort Services, unless it had the same clients: a client's port depends on its position.
     *
     * @param clients each as {@code NAME}, or as {@code NAME.NAMESPACE} if its Service is in another namespace
     */
    void take(String namespace, List<String> clients) {
        cluster.manifest("v1", "ConfigMap", WHERE, NAME)
                .flatMap(taken -> taken.at("data"))
                .filter(taken -> !taken.get("namespace").text().equals(namespace)
                        || !taken.get("clients").text().equals(String.join(" ", clients)))
                .ifPresent(taken -> {
                    for (var client : taken.get("clients").text().split(" ", -1)) {
                        if (client.isEmpty()) {
                            continue;
                        }
                        var parts = client.split("\\.", 2);
                        var where = parts.length > 1
                                ? parts[1]
                                : taken.get("namespace").text();
                        cluster.delete(new ObjectId("v1", "Service", where, service(parts[0])).manifest());
                    }
                });
        cluster.apply("""
            apiVersion: v1
            kind: ConfigMap
            metadata:
              name: %s
              namespace: %s
            data:
              namespace: "%s"
              clients: "%s"
            """.formatted(NAME, WHERE, namespace, String.join(" ", clients)));
    }

    /** The name of a client's NodePort Service. Existing testbeds have Services with this prefix. */
    public static String service(String client) {
        return Entry.RouteSeen.CLIENT_SERVICE + client;
    }
}
