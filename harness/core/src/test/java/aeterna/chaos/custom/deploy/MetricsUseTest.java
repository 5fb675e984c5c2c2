package aeterna.chaos.custom.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import aeterna.chaos.fakes.FakePrograms;
import aeterna.chaos.stackfile.StackFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MetricsUseTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        true  | {kind: HorizontalPodAutoscaler}
        true  | {kind: Role, rules: [{apiGroups: [metrics.k8s.io]}]}
        true  | {kind: ClusterRole, rules: [{apiGroups: [apps]}, {apiGroups: [autoscaling]}]}
        true  | {kind: ClusterRole, rules: [{apiGroups: ["*"]}]}
        true  | {kind: ClusterRole, rules: [{apiGroups: [rbac.authorization.k8s.io], verbs: [escalate]}]}
        false | {kind: ClusterRole, rules: [{apiGroups: [rbac.authorization.k8s.io], verbs: [create]}]}
        false | {kind: ClusterRole, rules: [{apiGroups: ["", apps], verbs: ["*"]}]}
        true  | {kind: RoleBinding, roleRef: {name: view}}
        false | {kind: RoleBinding, roleRef: {name: leader-election}}
        true  | {apiVersion: keda.sh/v1alpha1, kind: ScaledObject}
        false | {apiVersion: db.example/v1, kind: Database}
        """)
    void autoscalersPermissionsAndUnknownOperatorsCount(boolean possible, String object) {
        var definition = "{kind: CustomResourceDefinition, spec: {group: db.example}}\n---\n";
        assertThat(MetricsUse.isPossible(CustomManifests.parse("test", definition + object)))
                .isEqualTo(possible);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        false | deploy: web.yaml
        true  | namespace: deployed-by-the-user
        true  | deploy: [web.yaml, {run: make install}]
        false | deploy: [web.yaml, {run: kubectl -n "$CHAOS_NAMESPACE" exec -i vault-0 -- sh -s < bootstrap.sh}]
        false | deploy: [web.yaml, {run: kubectl rollout status deployment/web}]
        true  | deploy: [web.yaml, {run: kubectl autoscale deployment web --max 3}]
        true  | deploy: [web.yaml, {run: kubectl exec web-0 -- true && kubectl apply -f hpa.yaml}]
        true  | deploy: [web.yaml, {run: kubectl exec $(./install.sh) -- true}]
        true  | deploy: web.yaml, experiments: {scale: {fault: {apply: hpa.yaml}}}
        true  | deploy: web.yaml, experiments: {scale: {fault: {run: make scale}}}
        """)
    void laterChangesAndUnknownObjectsCount(boolean possible, String keys, @TempDir Path folder) throws IOException {
        Files.copy(Path.of("examples/website/website.yaml"), folder.resolve("web.yaml"));
        Files.writeString(
                folder.resolve("hpa.yaml"),
                "{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: web}}");
        var file = Files.writeString(
                folder.resolve("stack.yaml"),
                "{stack: shop, clients: {web: {tcp: 'web:80'}}, promises: {recoveryTime: 30s, redundancyTime: 3m}, "
                        + keys + "}");
        assertThat(MetricsUse.isPossible(CustomManifests.of(StackFile.read(file), new FakePrograms())))
                .isEqualTo(possible);
    }
}
