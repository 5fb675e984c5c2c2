package aeterna.chaos.custom.deploy;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.cluster.state.Rollout;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.yaml.Yaml;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The names of the objects that own pods in a custom stack's namespace, sorted.
 *
 * @param controllers the Deployments and StatefulSets
 * @param customResources those for which an operator runs pods; with the prefix {@link #OPERATED} if a controller has the same name
 * @param stateful the StatefulSets, and the Deployments and custom resources that hold data
 */
public record StackWorkloads(
        List<String> controllers,
        List<String> deployments,
        List<String> daemonSets,
        List<String> customResources,
        List<String> stateful) {

    /** Tells a custom resource from a workload of the same name. No Kubernetes name has an underscore. */
    public static final String OPERATED = "operated_";

    /** The owners of pods that are neither a DaemonSet nor a custom resource. A bare pod has the empty kind. */
    private static final Set<String> OTHER_OWNERS =
            Set.of("", "ReplicaSet", "ReplicationController", "StatefulSet", "Job", "Node");

    public StackWorkloads {
        controllers = List.copyOf(controllers);
        deployments = List.copyOf(deployments);
        daemonSets = List.copyOf(daemonSets);
        customResources = List.copyOf(customResources);
        stateful = List.copyOf(stateful);
    }

    /** Those in the manifests. */
    public static StackWorkloads of(CustomManifests manifests, String namespace) {
        var here = manifests.workloads().in(namespace);
        var controllers = manifests.controllers();
        Function<Yaml, String> name = object ->
                (KubeObjects.isCustom(object) && controllers.contains(KubeObjects.name(object)) ? OPERATED : "")
                        + KubeObjects.name(object);
        return new StackWorkloads(
                controllers,
                manifests.deployments(),
                here.names("DaemonSet"),
                sorted(here.objects().stream()
                        .filter(DataOwners::hasOperatorPods)
                        .map(name)),
                sorted(here.objects().stream()
                        .filter(object -> DataOwners.holdsData(object)
                                || KubeObjects.kind(object).equals("StatefulSet"))
                        .map(name)));
    }

    /** Those of a stack that is already deployed. The workloads that an operator created are among its controllers. */
    public static StackWorkloads of(Cluster cluster, String namespace) {
        var rollouts = cluster.rollouts(namespace);
        var pods = cluster.pods(namespace, Map.of());
        var operated = owners(pods, kind -> !kind.equals("DaemonSet") && !OTHER_OWNERS.contains(kind));
        return new StackWorkloads(
                rollouts.stream().map(Rollout::name).toList(),
                rollouts.stream()
                        .filter(rollout -> rollout.kind().equals("Deployment"))
                        .map(Rollout::name)
                        .toList(),
                owners(pods, "DaemonSet"::equals),
                operated,
                sorted(Stream.concat(
                        operated.stream(),
                        rollouts.stream()
                                .filter(rollout -> rollout.kind().equals("StatefulSet"))
                                .map(Rollout::name))));
    }

    /** The controllers that are not Deployments. */
    public List<String> statefulSets() {
        return controllers.stream().filter(name -> !deployments.contains(name)).toList();
    }

    private static List<String> owners(List<PodStatus> pods, Predicate<String> kind) {
        return sorted(pods.stream()
                .filter(pod -> kind.test(pod.owner().replaceFirst("/.*", "")))
                .map(PodStatus::controller));
    }

    private static List<String> sorted(Stream<String> names) {
        return names.distinct().sorted().toList();
    }
}
