package aeterna.chaos.custom.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.cluster.ConfigurationChecksum;
import aeterna.chaos.cluster.Inventory;
import aeterna.chaos.fakes.FakeCluster;
import aeterna.chaos.fakes.FakeMachines;
import aeterna.chaos.fakes.FakePrograms;
import aeterna.chaos.fakes.FakeTime;
import aeterna.chaos.manifest.KubernetesFields;
import aeterna.chaos.manifest.ManifestJson;
import aeterna.chaos.model.Progress;
import aeterna.chaos.own.OwnStack;
import aeterna.chaos.stack.StackSettings;
import aeterna.chaos.stackfile.StackFile;
import aeterna.chaos.yaml.Yaml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** However the same objects are written, the cluster receives the same JSON. */
class ManifestStylesTest {
    private static final JsonNode OBJECTS = JsonMapper.shared().readTree("""
        [{"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "settings"}, "data": {"a": "image: up/web:1", "b": "yes"}},
         {"apiVersion": "v1", "kind": "Service", "metadata": {"name": "web"},
          "spec": {"selector": {"app": "web"}, "ports": [{"port": 80}]}},
         {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "web", "labels": {"app": "web"}},
          "spec": {"selector": {"matchLabels": {"app": "web"}}, "template": {"metadata": {"labels": {"app": "web"}}, "spec": {
            "containers": [{"name": "main", "image": "up/web:1", "envFrom": [{"configMapRef": {"name": "settings"}}]}]}}}},
         {"apiVersion": "a.io/v1", "kind": "Store", "metadata": {"name": "db"},
          "spec": {"pods": {"image": "up/web:1", "imagePullPolicy": "Always"}, "durable": true}}]
        """);

    private final ManifestJson json = new ManifestJson(KubernetesFields.ofRelease());

    @TempDir
    private Path directory;

    @Test
    void everyStyleDeploysAlike() throws IOException {
        var expected = deployed(OBJECTS.valueStream().map(JsonNode::toString).collect(Collectors.joining("\n---\n")));
        assertThat(expected).hasSize(OBJECTS.size());
        assertThat(expected.get(2).toString()).contains(ConfigurationChecksum.CHECKSUM, "built/web:2", "shop");
        assertThat(expected.get(3).toString()).contains("built/web:2", "IfNotPresent");
        assertThat(expected.get(0).toString()).contains("image: up/web:1");

        var list = "{\"apiVersion\": \"v1\", \"kind\": \"List\", \"items\": " + OBJECTS.toPrettyString() + "}";
        assertThat(deployed(list.replace("  ", "\t"))).isEqualTo(expected);
        for (int seed = 0; seed < 200; seed++) {
            var random = new Random(seed);
            var text = OBJECTS.valueStream()
                    .map(object -> new RandomStyle(random, new HashMap<>()).write("", object, "", false))
                    .collect(Collectors.joining("\n---\n"));
            assertThat(deployed(text)).as(text).isEqualTo(expected);
        }
    }

    private List<JsonNode> deployed(String text) throws IOException {
        Files.writeString(directory.resolve("app.yaml"), text);
        var file = StackFile.read(Yaml.parse("stack.yaml", """
            stack: shop
            deploy: {manifests: app.yaml}
            clients: {web: {http: "web:80/"}}
            promises: {recoveryTime: 30s, redundancyTime: 3m}
            """), directory);
        var applied = new ArrayList<JsonNode>();
        var cluster = new FakeCluster();
        cluster.applied = manifest -> {
            var object = json.of(Yaml.parse("applied", manifest));
            if (object.at("/metadata/namespace").asString("").equals("shop")) {
                // The API server stores no empty annotations.
                object.findValues("metadata")
                        .forEach(metadata ->
                                ((ObjectNode) metadata).removeIf(value -> value.isObject() && value.isEmpty()));
                applied.add(object);
            }
        };
        var time = new FakeTime();
        var testbed = cluster.on(new FakeMachines("node-1"));
        var manifests = CustomManifests.of(file, new FakePrograms()).withImages(Map.of("up/web:1", "built/web:2"));
        OrderedInstallation.of(file, manifests, new StackSettings(testbed, OwnStack.profile(file), Map.of(), time))
                .orElseThrow()
                .install(new Inventory(testbed, "shop", time), Progress.none(), Duration.ofSeconds(10));
        return applied;
    }

    /** Writes one document, and chooses a style for each value. */
    private record RandomStyle(Random random, Map<JsonNode, String> anchors) {
        String write(String key, JsonNode value, String indent, boolean inFlow) {
            if (value.isBoolean()) {
                return oneOf("true", "True", "yes", "on");
            }
            if (value.isValueNode()) {
                var plain = !value.isString() || value.asString().matches("(?!yes)[\\w/.]+");
                return plain && random.nextBoolean() ? value.asString() : value.toString();
            }
            if (anchors.containsKey(value)) {
                return oneOf("*" + anchors.get(value) + " ", "{<<: *" + anchors.get(value) + " }");
            }
            var flow = inFlow || random.nextInt(4) == 0;
            var below = indent + "  ";
            var lines = new ArrayList<String>();
            if (value.isArray()) {
                value.forEach(item -> lines.add((flow ? "" : "- ") + write("", item, below, flow)));
                return flow ? "[" + String.join(", ", lines) + "]" : block(lines, indent);
            }
            if (key.equals("metadata")) {
                lines.add("annotations: " + oneOf("", "null", "~", "{}"));
            }
            if (value.has("name") && random.nextBoolean()) {
                lines.add("name: overridden");
            }
            value.forEachEntry(
                    (name, inner) -> lines.add(oneOf(name, '"' + name + '"') + ": " + write(name, inner, below, flow)));
            var merged = random.nextInt(4) == 0;
            var text = flow ? "{" + String.join(", ", lines) + "}" : block(lines, merged ? indent + " " : indent);
            if (merged) {
                text = flow ? "{<<: " + text + "}" : block(List.of("<<:" + text), indent);
            }
            if (random.nextBoolean() && !key.isEmpty()) {
                anchors.put(value, "a" + anchors.size());
                return "&" + anchors.get(value) + " " + text;
            }
            return text;
        }

        private static String block(List<String> lines, String indent) {
            return lines.stream().map(line -> "\n" + indent + line).collect(Collectors.joining());
        }

        private String oneOf(String... choices) {
            return choices[random.nextInt(choices.length)];
        }
    }
}
