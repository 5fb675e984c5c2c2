package aeterna.chaos.custom.connect;

import aeterna.chaos.client.EndpointSpec;
import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.format.Shell;
import aeterna.chaos.manifest.PlainCredentials;
import aeterna.chaos.stack.StackContext;
import aeterna.chaos.stackfile.ClientSpec;
import aeterna.chaos.yaml.Yaml;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;

/**
 * Looks up the Services and Secrets that a stack file refers to.
 *
 * @param kubectl the kubectl command to show in messages
 */
public record StackObjects(Cluster cluster, String namespace, String kubectl) {
    /** On a testbed, messages show the harness's own kubectl command. */
    public static StackObjects of(StackContext context) {
        return new StackObjects(
                context.cluster(),
                context.namespace(),
                context.settings().testbed().disposable()
                        ? "./chaos kubectl"
                        : "kubectl --context "
                                + Shell.quote(context.settings().testbed().name()));
    }

    /** The command that lists a kind, such as {@code pods}. */
    String listing(String kind) {
        return kubectl + " get " + kind + " -n " + namespace;
    }

    Yaml service(ClientSpec client) {
        var where = client.namespace(namespace);
        return cluster.manifest("v1", "Service", where, client.service())
                .orElseThrow(() -> client.problem(
                        "the Service '" + client.service() + "' does not exist in the namespace " + where,
                        "List the Services with: " + kubectl + " get services -n " + where + "."));
    }

    EndpointSpec endpoint(ClientSpec client, String address) {
        return new ClientSecrets(this::secret, this::plainValues, namespace, client).endpoint(address);
    }

    private Map<String, String> secret(String where, String name) {
        var data = new HashMap<String, String>();
        cluster.manifest("v1", "Secret", where, name).ifPresent(found -> data.putAll(found.textsAt("data")));
        data.replaceAll((key, value) -> new String(Base64.getDecoder().decode(value), StandardCharsets.UTF_8));
        return data;
    }

    private Map<String, String> plainValues(String object) {
        var parts = object.split("/", 2);
        return parts[0].equals("ConfigMap")
                ? configMap(parts[1])
                : cluster.manifest("apps/v1", parts[0], namespace, parts[1])
                        .map(workload -> PlainCredentials.of(workload, this::configMap))
                        .orElse(Map.of());
    }

    private Map<String, String> configMap(String name) {
        return cluster.manifest("v1", "ConfigMap", namespace, name)
                .map(found -> found.textsAt("data"))
                .orElse(Map.of());
    }
}
