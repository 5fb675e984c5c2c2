package aeterna.chaos.stack;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.ObjectId;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.apache.commons.codec.digest.DigestUtils;
import tools.jackson.databind.json.JsonMapper;

/**
 * Applies an operator's manifest, except for the CustomResourceDefinitions that the cluster has unchanged. Those are nearly all of its
 * megabyte, and take seconds to parse and apply. A ConfigMap records which text gave which version of each.
 */
record OperatorInstaller(Cluster cluster) {
    private static final ObjectId APPLIED = new ObjectId("v1", "ConfigMap", "kube-system", "aeterna-chaos-definitions");
    private static final String KIND = "CustomResourceDefinition";
    private static final Pattern DOCUMENT_START = Pattern.compile("(?m)^(?=---\\s)");
    private static final Pattern NAME = Pattern.compile("(?m)^  name: ([a-z0-9.-]+)$");

    void apply(String manifest) {
        var applied = new TreeMap<>(
                APPLIED.read(cluster).map(map -> map.textsAt("data")).orElse(Map.of()));
        var changed = DOCUMENT_START
                .splitAsStream(manifest)
                .filter(document -> definitionName(document)
                        .filter(applied::containsKey)
                        .flatMap(name -> version(name, document).filter(applied.get(name)::equals))
                        .isEmpty())
                .toList();
        cluster.apply(String.join("", changed));
        var added = new TreeMap<String, String>();
        changed.forEach(document -> definitionName(document)
                .ifPresent(name -> version(name, document).ifPresent(version -> added.put(name, version))));
        if (!added.isEmpty()) {
            applied.putAll(added);
            cluster.apply(APPLIED.manifest() + "data: " + JsonMapper.shared().writeValueAsString(applied));
        }
    }

    /** Recognizes only the layout that generators write. Any other document is always applied. */
    private static Optional<String> definitionName(String document) {
        return document.contains("\nkind: " + KIND + "\n")
                ? NAME.matcher(document).results().map(name -> name.group(1)).findFirst()
                : Optional.empty();
    }

    /** Changes with the text, and with the spec of the live object. */
    private Optional<String> version(String name, String document) {
        return cluster.object("apiextensions.k8s.io/v1", KIND, "default", name)
                .map(json -> JsonMapper.shared().readTree(json).path("metadata"))
                .map(live -> DigestUtils.sha256Hex(document + live.path("uid") + live.path("generation")));
    }
}
