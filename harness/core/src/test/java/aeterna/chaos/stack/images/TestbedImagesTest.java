package aeterna.chaos.stack.images;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.cluster.state.PodImages;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.fakes.FakeCluster;
import aeterna.chaos.fakes.FakeMachines;
import aeterna.chaos.fakes.FakeTestbed;
import aeterna.chaos.fakes.FakeTime;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Progress;
import aeterna.chaos.model.testbed.Image;
import aeterna.chaos.yaml.Yaml;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class TestbedImagesTest {
    private final FakeCluster cluster = new FakeCluster();
    private Testbed testbed = new FakeTestbed(new FakeMachines("node-1", "node-2"), Set.of(), () -> "", () -> cluster);
    private final List<String> pulls = new ArrayList<>();
    private String kubelet = "CreateContainerConfigError: configmap not found";

    @BeforeEach
    void fakeKubelets() {
        cluster.namespaceDeleted = namespace -> cluster.podImages.clear();
        cluster.applied = text -> {
            var object = Yaml.parse("applied", text);
            var name = object.textAt("metadata", "name").orElseThrow();
            var namespace = object.textAt("metadata", "namespace").orElseThrow();
            cluster.objects.put(object.get("kind").text() + "/" + name, text);
            object.textAt("spec", "nodeName").ifPresent(node -> {
                var containers = new ArrayList<PodImages.ContainerImage>();
                for (var container : object.listAt("spec", "containers")) {
                    containers.add(
                            new PodImages.ContainerImage(container.get("image").text(), "", kubelet));
                    pulls.add(String.join(
                                    " ",
                                    node,
                                    container.get("image").text(),
                                    container.get("imagePullPolicy").text(),
                                    namespace,
                                    object.get("spec").get("imagePullSecrets").scalarText())
                            .strip());
                }
                var pod = new PodStatus(
                        namespace,
                        name,
                        node,
                        "Pending",
                        false,
                        false,
                        name,
                        0,
                        "",
                        object.textsAt("metadata", "labels"),
                        "",
                        "");
                cluster.podImages.put(name, new PodImages(pod, containers, List.of(), List.of()));
            });
        };
    }

    private void running(String name, String owner, String image, String... secrets) {
        var pod = new PodStatus("shop", name, "node-1", "Running", true, false, name, 0, "", Map.of(), owner, "");
        cluster.podImages.put(
                name,
                new PodImages(
                        pod,
                        List.of(new PodImages.ContainerImage(image, "name@sha256:pulled", "")),
                        List.of(secrets),
                        List.of()));
    }

    private TestbedImages images() {
        pulls.clear();
        cluster.acts.clear();
        return new TestbedImages(testbed, "shop", new FakeTime(), Progress.none());
    }

    private static List<Image> app(String id) {
        return List.of(new Image("app", Image.Flavour.REAL, "app:dev", id, id));
    }

    private TestbedImages deploy(String id, String... installed) {
        var images = images();
        images.beforeDeployment(new ImageUse(app(id), Set.of(installed), true), any -> List.of());
        return images;
    }

    @Test
    void aNewBuildReachesEveryWorkerAndReplacesOnlyItsPods() {
        deploy("first");
        running("web", "ReplicaSet/web-1", "docker.io/library/app:dev");
        running("db", "StatefulSet/db", "db:1");

        assertThat(deploy("second").afterDeployment()).containsEntry("app:dev", "second");
        assertThat(pulls).contains("node-1 app:dev Always kube-system", "node-2 app:dev Always kube-system");
        assertThat(cluster.podImages).containsOnlyKeys("db");
    }

    @Test
    void theSameBuildChangesNothing() {
        running("old", "ReplicaSet/web-1", "app:dev");
        deploy("first", "app:dev");
        running("web", "ReplicaSet/web-1", "app:dev");

        deploy("first", "app:dev").afterDeployment();
        assertThat(pulls).isEmpty();
        assertThat(cluster.podImages).containsOnlyKeys("web");
    }

    @Test
    void anotherIdWithTheSameConfigurationIsTheSameBuild() {
        running("old", "ReplicaSet/web-1", "app:dev");
        deploy("first", "app:dev");
        running("db", "StatefulSet/db", "app:dev");

        var rebuilt = new Image("app", Image.Flavour.REAL, "app:dev", "attested again", "first");
        var images = images();
        images.beforeDeployment(new ImageUse(List.of(rebuilt), Set.of("app:dev"), true), any -> List.of());
        assertThat(images.afterDeployment()).containsEntry("app:dev", "first");
        assertThat(pulls).isEmpty();
        assertThat(cluster.podImages).containsOnlyKeys("db");
    }

    @Test
    void anImageThatDockerCannotSupplyIsPulledByTheNodesIfItIsTheSameBuild() {
        var whole = testbed;
        testbed = (Testbed) Proxy.newProxyInstance(
                Testbed.class.getClassLoader(),
                new Class<?>[] {Testbed.class},
                (proxy, method, arguments) ->
                        method.getName().equals("provide") ? arguments[0] : method.invoke(whole, arguments));
        var images = deploy("sha256:pulled", "app:dev");
        running("db", "StatefulSet/db", "app:dev");
        assertThat(images.afterDeployment()).containsEntry("app:dev", "sha256:pulled");
        assertThat(pulls)
                .contains("node-2 app:dev IfNotPresent kube-system")
                .noneMatch(pull -> pull.contains("Always"));

        deploy("sha256:pulled", "app:dev");
        assertThat(cluster.podImages).containsOnlyKeys("db");

        assertThatThrownBy(deploy("sha256:unpublished", "app:dev")::afterDeployment)
                .isInstanceOf(Problem.class);
    }

    @Test
    void aNewBuildForAJobOrAnOperatorReinstallsTheStack() {
        deploy("first", "app:dev");
        assertThat(cluster.acts).doesNotContain("delete namespace shop");
        deploy("second", "app:dev");
        assertThat(cluster.acts).contains("delete namespace shop");

        running("db", "Cluster/db", "app:dev");
        deploy("third");
        assertThat(cluster.acts).contains("delete namespace shop");
    }

    @Test
    void aStackThatTheUserDeployedIsRestartedButNeverRemoved() {
        deploy("first");
        running("db", "StatefulSet/db", "app:dev");
        var use = new ImageUse(List.of(), Set.of(), false);
        images().beforeDeployment(use, wanted -> wanted.contains("app:dev") ? app("second") : List.of());
        assertThat(cluster.acts).contains("delete shop/db own grace").doesNotContain("delete namespace shop");

        running("bare", "", "app:dev");
        assertThatThrownBy(() -> images().beforeDeployment(use, any -> app("third")))
                .hasMessageContaining("shop/bare");
    }

    @Test
    void afterAFailedLoadEvenThePreviousBuildIsLoadedAgain() {
        deploy("first");
        running("web", "ReplicaSet/web-1", "app:dev");
        var sound = kubelet;
        kubelet = "ErrImagePull: no space left";
        assertThatThrownBy(() -> deploy("second")).hasMessageContaining("no space left");
        assertThat(cluster.podImages).containsOnlyKeys("web");

        kubelet = sound;
        deploy("first");
        assertThat(pulls).contains("node-2 app:dev Always kube-system");
        assertThat(cluster.podImages).isEmpty();
    }

    @Test
    void imagesThatOnlyPodsRevealAreLoadedWithTheirPullSecret() {
        cluster.objects.put(
                "ConfigMap/local-path-config", "data: {helperPod.yaml: 'spec: {containers: [{image: busybox}]}'}");
        var images = deploy("first");
        running("db", "Cluster/db", "r.example/db:1", "login");

        assertThat(images.afterDeployment()).containsEntry("r.example/db:1", "sha256:pulled");
        assertThat(pulls)
                .contains(
                        "node-2 r.example/db:1 IfNotPresent shop login",
                        "node-2 busybox:latest IfNotPresent kube-system");
    }
}
