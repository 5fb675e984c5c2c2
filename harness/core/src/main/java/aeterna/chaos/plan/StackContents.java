package aeterna.chaos.plan;

import aeterna.chaos.cluster.ObjectId;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.yaml.Yaml;
import java.util.List;

/**
 * What a plan deploys.
 *
 * @param commands a checksum of each setup command
 */
public record StackContents(List<Yaml> objects, List<String> commands) {
    /** Whether both deploy the same objects and run the same commands. */
    public boolean sameAs(StackContents other) {
        return commands.equals(other.commands) && documents().equals(other.documents());
    }

    private List<String> documents() {
        return objects.stream().map(Yaml::document).sorted().toList();
    }

    /** The objects that remain when that namespace is deleted, except CRDs, which other stacks may use. */
    public List<ObjectId> outside(String namespace) {
        return objects.stream()
                .map(object -> new ObjectId(
                        object.textAt("apiVersion").orElse(""),
                        KubeObjects.kind(object),
                        KubeObjects.isClusterScoped(object)
                                ? ""
                                : object.textAt("metadata", "namespace").orElse(namespace),
                        KubeObjects.name(object)))
                .filter(id -> !id.namespace().equals(namespace)
                        && !id.equals(ObjectId.ofNamespace(namespace))
                        && !id.kind().equals("CustomResourceDefinition"))
                .toList();
    }
}
