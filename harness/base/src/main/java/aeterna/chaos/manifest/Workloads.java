package aeterna.chaos.manifest;

import aeterna.chaos.yaml.Yaml;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Reads the workloads among objects, with their autoscalers, configuration and quorums. */
final class Workloads {

    /** Custom kinds that, like a Deployment, run one replica by default. */
    private static final Set<String> ONE_BY_DEFAULT =
            Set.of("Rollout", "DeploymentConfig", "CloneSet", "StatefulSet", "DaemonSet");

    /** How deep in a custom resource a pod template is searched for. */
    private static final int DEPTH = 5;

    private final NamespaceIndex<Yaml> byId;
    private final UnknownControllers controllers;
    private final Map<Yaml, Yaml> definitions;
    private final int workers;
    private final NamespaceIndex<Yaml> autoscalers;

    Workloads(NamespaceIndex<Yaml> byId, Map<Yaml, Yaml> definitions, UnknownControllers controllers, int workers) {
        this.byId = byId;
        this.controllers = controllers;
        this.definitions = definitions;
        this.workers = workers;
        this.autoscalers = NamespaceIndex.byTarget(byId.all("HorizontalPodAutoscaler"), "scaleTargetRef");
    }

    /** One for each object of Kubernetes' own workload kinds, and for each custom resource that contains a pod template. */
    List<PodController> of(Stream<Yaml> objects) {
        return withQuorums(objects.flatMap(object -> read(object).stream()).toList());
    }

    private Optional<PodController> read(Yaml object) {
        if (KubeObjects.isKubernetes(object)) {
            return Optional.of(object).filter(PodTemplates::isWorkload).map(own -> read(own, PodTemplates.of(own)));
        }
        // A Rollout can borrow the pod template of a Deployment.
        var owner = object.textAt("spec", "workloadRef", "name")
                .flatMap(name -> byId.get("Deployment/" + name, object).findFirst())
                .orElse(object);
        return PodTemplates.of(owner)
                .filter(any -> object.is("Rollout", "kind"))
                .or(() -> owner.at("spec").flatMap(spec -> search(spec, DEPTH)))
                .map(template -> read(object, Optional.of(template)));
    }

    /** Containers without an image only override parts of an operator's own pods. */
    private static Optional<Yaml> search(Yaml value, int depth) {
        if (value.listAt("spec", "containers").stream().anyMatch(container -> container.has("image"))) {
            return Optional.of(value);
        }
        return depth == 0 || !value.isMapping()
                ? Optional.empty()
                : value.map().values().stream()
                        .flatMap(child -> search(child, depth - 1).stream())
                        .findFirst();
    }

    private PodController read(Yaml object, Optional<Yaml> template) {
        var kind = KubeObjects.kind(object);
        var labels = new TreeMap<>(
                template.map(there -> there.textsAt("metadata", "labels")).orElse(Map.of()));
        var setLater = switch (kind) {
            case "StatefulSet" -> PodTemplates.IDENTITY_LABELS;
            case "Job", "CronJob" -> List.of("job-name", "batch.kubernetes.io/job-name");
            case "Rollout" -> List.of("rollouts-pod-template-hash");
            default -> List.<String>of();
        };
        setLater.forEach(
                key -> labels.putIfAbsent(key, kind.equals("Job") ? KubeObjects.displayName(object) : Selector.ANY));
        PodController.labelsSetLater(object).forEach(key -> labels.put(key, Selector.ANY));
        var pod = template.flatMap(there -> there.at("spec"))
                .orElseGet(() -> object.parseGenerated("{}").get(0));
        var scaling = autoscalers.get(KubeObjects.id(object), object).toList();
        // A HorizontalPodAutoscaler leaves a workload with zero replicas alone, but KEDA starts it.
        var stopped = object.is("0", "spec", "replicas")
                && scaling.stream().allMatch(one -> one.equals(definitions.get(one)));
        var count = scaling.isEmpty() || stopped
                ? object.at("spec", "replicas")
                : scaling.get(0).at("spec", "minReplicas");
        var config = PodConfig.of(object, pod, byId);
        return new PodController(
                object,
                kind,
                KubeObjects.displayName(object),
                labels,
                kind.equals("DaemonSet")
                        ? workers
                        : count.flatMap(Yaml::numberAt).orElse(1),
                doubt(object, count, scaling),
                pod,
                config,
                Quorum.of(object, pod, config),
                scaling);
    }

    private Optional<String> doubt(Yaml object, Optional<Yaml> count, List<Yaml> scaling) {
        if (count.isPresent() && count.get().numberAt().isEmpty()) {
            return Optional.of("the replica count of " + KubeObjects.id(object) + " is not a number");
        }
        if (count.isEmpty()
                && scaling.isEmpty()
                && !KubeObjects.isKubernetes(object)
                && !ONE_BY_DEFAULT.contains(KubeObjects.kind(object))) {
            return Optional.of("the controller of " + KubeObjects.id(object) + " sets the replica count");
        }
        return controllers.scaling(object);
    }

    /** Adds up the voters of each group. Recognised software with a single pod runs standalone, and clients and tools do not vote. */
    private static List<PodController> withQuorums(List<PodController> workloads) {
        var voters = new HashMap<List<String>, Integer>();
        workloads.forEach(
                pods -> pods.quorumGroup().ifPresent(group -> voters.merge(group, pods.replicas(), Integer::sum)));
        return workloads.stream()
                .map(pods -> pods.withQuorum(pods.quorum()
                        .map(quorum -> new Quorum(
                                quorum.name(),
                                quorum.group(),
                                pods.quorumGroup()
                                        .map(group -> voters.get(group) - pods.replicas())
                                        .orElse(0)))
                        .filter(quorum -> pods.object().has("metadata", "annotations", OperatorResources.NEEDS_MAJORITY)
                                || (pods.isLongRunning() && pods.replicas() + quorum.otherVoters() > 1))))
                .toList();
    }
}
