package aeterna.chaos.audit.cause;

import aeterna.chaos.audit.PlacedIssue;
import aeterna.chaos.manifest.Backends;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.ManifestJson;
import aeterna.chaos.model.Explanation;
import aeterna.chaos.yaml.Yaml;
import aeterna.chaos.yaml.YamlText;
import io.fabric8.zjsonpatch.DiffFlags;
import io.fabric8.zjsonpatch.JsonDiff;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Turns settings, written as strategic merge patches, into fixes with JSON patches. */
record Fixes(Facts facts) {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    /** Sets fields of the workload's {@code spec}. */
    Explanation.Fix ofSpec(PodSet workload, String text, String fields) {
        return of(
                text,
                workload.written().filter(pods -> !pods.isCustom()).stream()
                        .flatMap(pods -> change(pods.object(), "spec: {" + fields + "}")));
    }

    /** Sets fields of the pod spec. A bare pod cannot be changed. */
    Explanation.Fix ofPod(PodSet workload, String text, String fields) {
        return workload.kind().equals("Pod")
                ? of(text, Stream.empty())
                : ofSpec(workload, text, "template: {spec: {" + fields + "}}");
    }

    Explanation.Fix ofContainer(PodSet workload, Yaml container, String text, String fields) {
        var init = workload.podSpec("initContainers")
                .filter(list -> list.listAt().contains(container))
                .isPresent();
        return ofPod(
                workload,
                text,
                (init ? "initContainers" : "containers") + ": [{name: " + YamlText.of(Backends.name(container)) + ", "
                        + fields + "}]");
    }

    Explanation.Fix ofObject(Yaml object, String text, String patch) {
        return of(text, change(object, patch));
    }

    /** The audit's advice. */
    static Explanation.Fix advice(PlacedIssue found) {
        return new Explanation.Fix(found.about().fix(), List.of());
    }

    Explanation.Fix of(String text, Stream<Explanation.ObjectPatch> patches) {
        return new Explanation.Fix(text, patches.toList());
    }

    /** Nothing for an object that an operator creates, because the operator would undo the change. */
    Stream<Explanation.ObjectPatch> change(Yaml object, String patch) {
        if (!facts.manifests.isDeclared(object)) {
            return Stream.empty();
        }
        var patched = object.expanded().patched(Yaml.parse("a fix", patch));
        // A reader can check a value, but not the source of a move or a copy.
        var operations = JsonDiff.asJson(
                json(object),
                json(patched),
                EnumSet.of(
                        DiffFlags.OMIT_MOVE_OPERATION, DiffFlags.OMIT_COPY_OPERATION, DiffFlags.OMIT_VALUE_ON_REMOVE));
        return operations.isEmpty() ? Stream.empty() : Stream.of(patch(object, operations));
    }

    Explanation.ObjectPatch creation(String manifest, String namespace) {
        var object = KubeObjects.inNamespace(Yaml.parse("a fix", manifest), namespace);
        var operations = NODES.arrayNode();
        operation("add", "", operations).set("value", json(object));
        return patch(object, operations);
    }

    /** The patch that gives a setting its earlier value. */
    Explanation.ObjectPatch restoring(ChangedSetting change) {
        var operations = NODES.arrayNode();
        var kind = change.before().isEmpty() ? "remove" : change.after().isEmpty() ? "add" : "replace";
        var operation = operation(kind, change.pointer(), operations);
        change.before()
                .ifPresent(value -> operation.set(
                        "value",
                        new ManifestJson(facts.manifests.fields()).of(value, change.object(), change.pointer())));
        return patch(change.object(), operations);
    }

    /** A value of the manifests in flow style, for use in a patch. */
    static String flow(Yaml value) {
        if (value.isMapping()) {
            return value.map().entrySet().stream()
                    .map(field -> YamlText.of(field.getKey()) + ": " + flow(field.getValue()))
                    .collect(Collectors.joining(", ", "{", "}"));
        }
        if (value.isList()) {
            return value.list().stream().map(Fixes::flow).collect(Collectors.joining(", ", "[", "]"));
        }
        return value.textAt()
                .map(text -> value.isPlain() && text.matches("[\\w/][\\w./%-]*") ? text : YamlText.of(text))
                .orElse("null");
    }

    private JsonNode json(Yaml object) {
        return new ManifestJson(facts.manifests.fields()).of(object.expanded());
    }

    private Explanation.ObjectPatch patch(Yaml object, JsonNode operations) {
        var namespace = KubeObjects.namespace(object);
        return new Explanation.ObjectPatch(
                object.textAt("apiVersion").orElse(""),
                KubeObjects.kind(object),
                namespace.isEmpty() && !KubeObjects.isClusterScoped(object) ? facts.namespace : namespace,
                KubeObjects.name(object),
                operations.toString());
    }

    static String below(String path, String key) {
        return path + "/" + key.replace("~", "~0").replace("/", "~1");
    }

    private static ObjectNode operation(String name, String path, ArrayNode operations) {
        return operations.addObject().put("op", name).put("path", path);
    }
}
