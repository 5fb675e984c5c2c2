package aeterna.chaos.cluster.kube;

import aeterna.chaos.cluster.ClusterObjects;
import aeterna.chaos.cluster.ObjectId;
import aeterna.chaos.model.Problem;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Exchanges objects as plain JSON, which keeps the fields that the client's model lacks. */
record RestObjects(KubernetesClient client) implements ClusterObjects {
    /** A controller may update an object's status between the read and the write. */
    private static final int TRIES = 10;

    @Override
    public Optional<ObjectNode> read(ObjectId id) {
        return collection(id).flatMap(path -> get(path + "/" + id.name()));
    }

    @Override
    public List<ObjectNode> list(String namespace, Set<String> exceptKinds) {
        // Aggregated APIs, such as metrics, may be unavailable, and hold no configuration.
        var versions = get("/apis/apiregistration.k8s.io/v1/apiservices")
                .orElseThrow()
                .path("items")
                .valueStream()
                .map(api -> api.path("spec"))
                .filter(api -> !api.hasNonNull("service"))
                .map(api -> (api.path("group").asString("") + "/"
                                + api.path("version").asString())
                        .replaceFirst("^/", ""))
                .toList();
        var byUid = new LinkedHashMap<String, ObjectNode>();
        for (var version : versions) {
            for (var resource : resources(version)) {
                var type = new ObjectId(version, resource.path("kind").asString(), namespace, "");
                var verbs = resource.path("verbs")
                        .valueStream()
                        .map(JsonNode::asString)
                        .toList();
                if (resource.path("namespaced").asBoolean()
                        && verbs.containsAll(List.of("list", "update"))
                        && (type.isCustom() || !exceptKinds.contains(type.kind()))) {
                    get(collection(type, resource)).stream()
                            .flatMap(list -> list.path("items").valueStream())
                            .forEach(item -> byUid.put(
                                    item.at("/metadata/uid").asString(),
                                    ((ObjectNode) item)
                                            .put("apiVersion", version)
                                            .put("kind", type.kind())));
                }
            }
        }
        return List.copyOf(byUid.values());
    }

    @Override
    public void put(ObjectNode object) {
        var id = ObjectId.of(object);
        var collection = collection(id)
                .orElseThrow(() -> new Problem(
                        "the cluster has no kind " + id.kind() + " of " + id.apiVersion(),
                        "Install its CustomResourceDefinition."));
        var path = collection + "/" + id.name();
        for (int attempt = 1; ; attempt++) {
            var body = object.deepCopy();
            var metadata = body.withObject("metadata")
                    .remove(List.of("uid", "resourceVersion", "generation", "creationTimestamp"));
            var live = get(path);
            live.ifPresent(current -> metadata.set("resourceVersion", current.at("/metadata/resourceVersion")));
            try {
                client.raw(live.isPresent() ? path : collection, live.isPresent() ? "PUT" : "POST", body.toString());
                return;
            } catch (KubernetesClientException refused) {
                if (refused.getCode() != 409 || attempt == TRIES) {
                    throw KubeCluster.refusal("write " + id, refused);
                }
            }
        }
    }

    @Override
    public void patchStatus(ObjectId id, ObjectNode fields) {
        KubeCluster.change(
                "update the status of " + id,
                () -> client.genericKubernetesResources(id.apiVersion(), id.kind())
                        .inNamespace(id.namespace())
                        .withName(id.name())
                        .subresource("status")
                        .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"status\":" + fields + "}"));
    }

    @Override
    public void delete(ObjectId id) {
        try {
            collection(id)
                    .ifPresent(path -> client.raw(
                            path + "/" + id.name(),
                            "DELETE",
                            Map.of("apiVersion", "v1", "kind", "DeleteOptions", "propagationPolicy", "Background")));
        } catch (KubernetesClientException refused) {
            if (refused.getCode() != 404) {
                throw KubeCluster.refusal("delete " + id, refused);
            }
        }
    }

    private Optional<String> collection(ObjectId id) {
        return resources(id.apiVersion()).stream()
                .filter(resource -> resource.path("kind").asString().equals(id.kind()))
                .findFirst()
                .map(resource -> collection(id, resource));
    }

    private static String collection(ObjectId id, JsonNode resource) {
        return root(id.apiVersion()) + (resource.path("namespaced").asBoolean() ? "/namespaces/" + id.namespace() : "")
                + "/" + resource.path("name").asString();
    }

    private List<JsonNode> resources(String apiVersion) {
        return get(root(apiVersion)).stream()
                .flatMap(list -> list.path("resources").valueStream())
                .filter(resource -> !resource.path("name").asString().contains("/"))
                .toList();
    }

    private static String root(String apiVersion) {
        return (apiVersion.contains("/") ? "/apis/" : "/api/") + apiVersion;
    }

    private Optional<ObjectNode> get(String path) {
        try {
            return Optional.ofNullable(client.raw(path))
                    .map(text -> (ObjectNode) JsonMapper.shared().readTree(text));
        } catch (KubernetesClientException refused) {
            throw KubeCluster.refusal("read " + path, refused);
        }
    }
}
