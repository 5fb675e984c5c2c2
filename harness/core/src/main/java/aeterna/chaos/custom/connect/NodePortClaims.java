package aeterna.chaos.custom.connect;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.ObjectId;
import aeterna.chaos.model.Entry;
import aeterna.chaos.stackfile.StackFile;
import java.util.List;
import java.util.Map;
import org.apache.commons.lang3.StringUtils;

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
        var names = String.join(" ", clients);
        var taken = cluster.manifest("v1", "ConfigMap", WHERE, NAME)
                .map(found -> found.textsAt("data"))
                .orElse(Map.of());
        if (!namespace.equals(taken.get("namespace")) || !names.equals(taken.get("clients"))) {
            for (var client : StringUtils.split(taken.getOrDefault("clients", ""))) {
                var parts = client.split("\\.", 2);
                var where = parts.length > 1 ? parts[1] : taken.get("namespace");
                cluster.delete(new ObjectId("v1", "Service", where, service(parts[0])).manifest());
            }
        }
        cluster.apply("""
            apiVersion: v1
            kind: ConfigMap
            metadata:
              name: %s
              namespace: %s
            data:
              namespace: "%s"
              clients: "%s"
            """.formatted(NAME, WHERE, namespace, names));
    }

    /** The name of a client's NodePort Service. Existing testbeds have Services with this prefix. */
    public static String service(String client) {
        return Entry.RouteSeen.CLIENT_SERVICE + client;
    }
}
