package aeterna.chaos.custom.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.cluster.Refusal;
import aeterna.chaos.fakes.FakeCluster;
import aeterna.chaos.model.Problem;
import aeterna.chaos.process.SystemPrograms;
import aeterna.chaos.stackfile.StackFile;
import aeterna.chaos.yaml.ValidationErrors;
import aeterna.chaos.yaml.Yaml;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a testbed has against a stack, in the words of the API server of Kubernetes 1.34. */
class DeploymentPreflightTest {
    private static final StackFile FILE = StackFile.read(Yaml.parse("stack.yaml", """
        stack: shop
        clients:
          web: {http: "web:80/"}
          db: {redis: "db:6379"}
        promises: {served again within: 30s, redundant again within: 3m}
        """), Path.of("."));

    private static final String MANIFESTS = """
        apiVersion: v1
        kind: Service
        metadata: {name: web}
        spec:
          type: NodePort
          ports:
            - {port: 80, nodePort: 30900}
        ---
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: web}
        spec:
          template:
            spec:
              priorityClassName: gold
              containers:
                - name: web
                  prots: []
                  env:
                    - {name: A, valueFrom: {secretKeyRef: {name: logni, key: a}}}
                    - {name: B, valueFrom: {secretKeyRef: {name: absent, key: a, optional: true}}}
              volumes:
                - {name: c, configMap: {name: kube-root-ca.crt}}
        ---
        apiVersion: v1
        kind: Secret
        metadata: {name: login}
        ---
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: db}
        spec:
          volumeClaimTemplates:
            - metadata: {name: data}
              spec: {storageClassName: gp3}
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: notes, namespace: nowhere}
        """;

    private final FakeCluster cluster = new FakeCluster();

    private void require(String manifests) {
        new DeploymentPreflight(
                        cluster, FILE, CustomManifests.parse("shop.yaml", manifests), Map.of("job:1", "built/job:2"))
                .check(object -> true);
    }

    @Test
    void allThatIsWrongIsSaidAtOnceWithItsLine() {
        cluster.nodePorts.put(30900, "other/web");
        cluster.nodePorts.put(30801, "other/db");
        cluster.refusals.put("name: notes", new Refusal("", "namespaces \"nowhere\" not found"));
        cluster.refusals.put(
                "prots", new Refusal("spec.template.spec.containers[name=\"web\"].prots", "there is no field prots"));
        cluster.refusals.put(
                "nodePort: 30900",
                new Refusal("spec.ports[0].nodePort", "Invalid value: 30900: provided port is already allocated"));

        assertThatThrownBy(() -> require(MANIFESTS))
                .isInstanceOf(Problem.class)
                .hasMessageContaining("stack.yaml cannot be deployed on the testbed")
                .hasMessageContaining("shop.yaml:7: the nodePort 30900 of the Service 'web' is taken by the Service"
                        + " 'other/web'. Remove nodePort, or use a free one, such as 30808.")
                .hasMessageContaining("line 4: the client 'db' needs the Service 'chaos-way-in-db', whose nodePort"
                        + " 30801 is taken by the Service 'other/db'. Delete that Service with"
                        + " `./chaos kubectl delete service db -n other`")
                .hasMessageContaining("shop.yaml:15: the Deployment 'web' needs the PriorityClass 'gold'")
                .hasMessageContaining("shop.yaml:20: the Deployment 'web' needs the Secret 'logni', which is neither in"
                        + " the manifests nor in the cluster. Did you mean login?")
                .hasMessageNotContaining("StorageClass")
                .hasMessageContaining("shop.yaml:18: the Deployment 'web' was rejected: ")
                .hasMessageContaining(
                        "shop.yaml:39: the ConfigMap 'notes' was rejected: namespaces \"nowhere\" not found."
                                + " Remove the namespace to use shop");
    }

    @Test
    void aSecretIsNotMissingIfTheStackMayCreateIt() {
        var manifests = """
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: hook}
            spec: {template: {spec: {containers: [{envFrom: [{secretRef: {name: certificate}}]}]}}}
            ---
            apiVersion: rbac.authorization.k8s.io/v1
            kind: Role
            metadata: {name: control}
            rules: [{resources: [%s], verbs: [%s]}]
            """;

        assertThatCode(() -> require(manifests.formatted("secrets", "create"))).doesNotThrowAnyException();
        assertThatThrownBy(() -> require(manifests.formatted("secrets", "get")))
                .hasMessageContaining("needs the Secret");
        assertThatThrownBy(() -> require(manifests.formatted("configmaps", "create")))
                .hasMessageContaining("needs the Secret");
    }

    @Test
    void whatCannotBeChangedIsToBeDeletedFirst() {
        cluster.refusals.put(
                "kind: Job", new Refusal("spec.template", "Invalid value: {\"Spec\":{\"a\":[1]}}: field is immutable"));

        assertThatThrownBy(() -> require("""
                apiVersion: batch/v1
                kind: Job
                metadata: {name: migrations}
                spec: {template: {spec: {restartPolicy: Never}}}
                """))
                .hasMessage("shop.yaml:4: the Job 'migrations' was rejected: spec.template: field is immutable")
                .extracting(problem -> ((Problem) problem).remedy())
                .asString()
                .contains("`./chaos kubectl delete job migrations -n shop`");
    }

    /** A Job of an earlier run has the image that stands in for the one that is written. */
    @Test
    void whatIsAskedAboutIsWhatWillBeApplied() {
        cluster.refusals.put("image: job:1", new Refusal("spec.template", "field is immutable"));

        assertThatCode(() -> require("""
                apiVersion: batch/v1
                kind: Job
                metadata: {name: migrations}
                spec: {template: {spec: {containers: [{name: job, image: job:1}]}}}
                """)).doesNotThrowAnyException();
    }

    /** Earlier ways in are taken over; a Service of the stack itself gets what its manifest says now. */
    @Test
    void portsThatAreGivenBackAreNoObstacle() {
        cluster.nodePorts.put(30800, "other/chaos-way-in-web");
        cluster.nodePorts.put(30801, "shop/web");
        cluster.nodePorts.put(30900, "shop/web");

        assertThatCode(() -> require(MANIFESTS.substring(0, MANIFESTS.indexOf("---"))))
                .doesNotThrowAnyException();
    }

    @Test
    void whatOperatorsAndJobsMakeIsNotMissed() {
        cluster.objects.put("PriorityClass/gold", "{}");

        assertThatCode(() -> require(MANIFESTS + "---\n{apiVersion: batch/v1, kind: Job, metadata: {name: logins}}"))
                .doesNotThrowAnyException();
    }

    @Test
    void portsThatCollideInTheManifestsAreKnownWithoutACluster(@TempDir Path folder) throws Exception {
        Files.writeString(folder.resolve("k8s.yaml"), """
                apiVersion: v1
                kind: Service
                metadata: {name: web}
                spec:
                  ports:
                    - {name: a, port: 80, nodePort: 30800}
                    - {name: b, port: 81, nodePort: 8080}
                """);
        Files.writeString(folder.resolve("stack.yaml"), """
                stack: shop
                deploy: {manifests: k8s.yaml}
                clients: {visitor: {http: "web:80/"}}
                promises: {served again within: 30s, redundant again within: 3m}
                """);

        assertThatThrownBy(
                        () -> CustomManifests.of(StackFile.read(folder.resolve("stack.yaml")), new SystemPrograms("")))
                .hasMessageContaining("k8s.yaml:6: the nodePort 30800 of the Service 'web' is taken by the Service"
                        + " 'chaos-way-in-visitor', which the harness creates for the client 'visitor'")
                .hasMessageContaining(
                        "k8s.yaml:7: the nodePort 8080 of the Service 'web' is outside the range 30000-32767");
    }

    @Test
    void aFieldIsFoundAsTheApiServerNamesIt() {
        var object =
                Yaml.parse("a.yaml", "spec:\n  list:\n    - {name: a}\n    - name: b\n      port: 1\n  'x/y': 2\n");

        assertThat(FieldPath.in(object, "spec.list[1].port").line()).isEqualTo(4);
        assertThat(FieldPath.in(object, "spec.list[name=\"b\"].port").line()).isEqualTo(4);
        assertThat(FieldPath.in(object, "spec[x/y]").line()).isEqualTo(5);
        assertThat(FieldPath.in(object, "spec.list[7].port").line()).isEqualTo(2);
        assertThat(FieldPath.in(object, "").line()).isZero();
    }

    @Test
    void nothingIsRaisedWhenNothingIsWrong() {
        var errors = new ValidationErrors();
        new NodePorts(CustomManifests.parse("shop.yaml", MANIFESTS), FILE.clients()).objectTo(errors);
        assertThatCode(() -> errors.throwIfAny("", "", "")).doesNotThrowAnyException();
    }
}
