package aeterna.chaos.cluster;

import aeterna.chaos.model.WorkloadKinds;
import aeterna.chaos.yaml.Yaml;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * Identifies a Kubernetes object.
 *
 * @param namespace empty for a cluster-scoped object
 */
public record ObjectId(String apiVersion, String kind, String namespace, String name) {

    public static ObjectId of(JsonNode object) {
        return new ObjectId(
                object.path("apiVersion").asString(""),
                object.path("kind").asString(""),
                object.at("/metadata/namespace").asString(""),
                object.at("/metadata/name").asString(""));
    }

    public static ObjectId ofNamespace(String name) {
        return new ObjectId("v1", "Namespace", "", name);
    }

    public boolean isWorkload() {
        return apiVersion.equals("apps/v1") && WorkloadKinds.ALL.contains(kind);
    }

    /** Whether its API group is not one of Kubernetes' own. */
    public boolean isCustom() {
        return apiVersion.contains(".") && !apiVersion.contains(".k8s.io/");
    }

    /** The live object; empty if it does not exist. */
    public Optional<Yaml> read(Cluster cluster) {
        return cluster.manifest(apiVersion, kind, scope(), name);
    }

    public boolean exists(Cluster cluster) {
        return cluster.object(apiVersion, kind, scope(), name).isPresent();
    }

    /** The client wants a namespace, and ignores it for a cluster-scoped kind. */
    private String scope() {
        return namespace.isEmpty() ? "default" : namespace;
    }

    /** A manifest that only names the object. */
    public String manifest() {
        return "apiVersion: " + quoted(apiVersion) + "\nkind: " + quoted(kind) + "\nmetadata:\n  name: " + quoted(name)
                + (namespace.isEmpty() ? "" : "\n  namespace: " + quoted(namespace)) + "\n";
    }

    private static String quoted(String text) {
        return "'" + text.replace("'", "''") + "'";
    }

    /** Whether both name one object, possibly through different versions of its API. */
    public boolean isSameAs(ObjectId other) {
        return kind.equals(other.kind)
                && name.equals(other.name)
                && namespace.equals(other.namespace)
                && group().equals(other.group());
    }

    private String group() {
        return apiVersion.substring(0, apiVersion.indexOf('/') + 1);
    }

    @Override
    public String toString() {
        return kind + "/" + name;
    }
}
