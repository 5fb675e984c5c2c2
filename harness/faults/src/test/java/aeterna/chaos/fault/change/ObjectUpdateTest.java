package aeterna.chaos.fault.change;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.cluster.ObjectId;
import aeterna.chaos.cluster.Refusal;
import aeterna.chaos.fakes.FakeWorld;
import aeterna.chaos.manifest.KubernetesFields;
import aeterna.chaos.manifest.ManifestJson;
import aeterna.chaos.model.Problem;
import aeterna.chaos.yaml.Yaml;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

class ObjectUpdateTest {
    private static final String WEB =
            "{apiVersion: apps/v1, kind: Deployment, metadata: {name: web, namespace: shop, %s}, spec: {%s}}";
    private static final ObjectId ID = new ObjectId("apps/v1", "Deployment", "shop", "web");

    private final List<ObjectNode> beforeApply = new ArrayList<>();

    private final FakeWorld world = new FakeWorld() {
        @Override
        public void apply(String manifest) {
            if (!dryRunErrors(manifest).isEmpty()) {
                throw new Problem("refused", "Fix it.");
            }
            beforeApply.add(storedObjects.read(ID).orElseThrow());
        }

        @Override
        public List<Refusal> dryRunErrors(String manifest) {
            return storedObjects.all.get(ID).at("/spec/strategy").has("rollingUpdate")
                    ? List.of(new Refusal(
                            "spec.strategy.rollingUpdate",
                            "Forbidden: may not be specified when strategy `type` is 'Recreate'"))
                    : List.of();
        }
    };

    private static ObjectNode json(String metadata, String spec) {
        return new ManifestJson(KubernetesFields.ofRelease()).of(Yaml.parse("web", WEB.formatted(metadata, spec)));
    }

    @Test
    void onlyTheConflictingDefaultIsWrittenOutsideTheApply() {
        var live = json(
                "managedFields: [{manager: first}]",
                "replicas: 5, template: {}, strategy: {type: RollingUpdate, rollingUpdate: {}}");
        world.storedObjects.put(live);
        var manifest =
                Yaml.parse("web", WEB.formatted("", "strategy: {type: Recreate}, template: {spec: {hostname: new}}"));

        new ObjectUpdate(world, ID, manifest).apply();

        assertThat(beforeApply).singleElement().satisfies(object -> {
            assertThat(object.get("spec"))
                    .isEqualTo(json("", "replicas: 5, template: {}, strategy: {type: Recreate}")
                            .get("spec"));
            assertThat(object.at("/metadata/managedFields")).isEqualTo(live.at("/metadata/managedFields"));
        });
    }
}
