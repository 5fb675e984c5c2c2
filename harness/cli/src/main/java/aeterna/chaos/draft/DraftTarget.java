package aeterna.chaos.draft;

import aeterna.chaos.cluster.ObjectId;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.PodController;
import aeterna.chaos.yaml.Yaml;
import aeterna.chaos.yaml.YamlText;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;

/**
 * Pods that a client depends on, and that an experiment can aim at.
 *
 * @param keys the target, as the inside of a flow mapping
 * @param owner their workload or custom resource, if the manifests have it
 * @param service the Service that leads to them, if the manifests have it
 */
record DraftTarget(String name, String keys, Optional<Yaml> owner, Optional<DraftService> service) {
    /** The targets in the order of the clients. A group's leader stands for the group. */
    static List<DraftTarget> of(Collection<DraftedClient> clients, List<DraftLeader> leaders, String namespace) {
        var targets = new LinkedHashMap<String, DraftTarget>();
        for (var client : clients) {
            var found = new ArrayList<DraftTarget>();
            leaders.stream()
                    .filter(leader -> !Collections.disjoint(leader.owners(), client.owners()))
                    .findFirst()
                    .ifPresentOrElse(
                            leader -> found.add(new DraftTarget(
                                    leader.name(),
                                    "leader: " + YamlText.of(leader.name()),
                                    leader.owners().stream().findFirst(),
                                    client.service())),
                            () -> found.addAll(withoutLeader(client, namespace)));
            client.entrance()
                    .ifPresent(entrance -> found.addAll(behind(entrance.port().service(), namespace)));
            found.forEach(target -> targets.putIfAbsent(target.keys(), target));
        }
        return List.copyOf(targets.values());
    }

    private static List<DraftTarget> withoutLeader(DraftedClient client, String namespace) {
        return client.service()
                .map(service -> behind(service, namespace))
                .orElseGet(() -> client.owners().stream()
                        .limit(1)
                        .map(resource -> new DraftTarget(
                                KubeObjects.name(resource),
                                "service: " + YamlText.of(client.draft().service()),
                                Optional.of(resource),
                                Optional.empty()))
                        .toList());
    }

    private static List<DraftTarget> behind(DraftService service, String namespace) {
        var home = service.manifests().namespace();
        var elsewhere = home.equals(namespace) ? "" : ", namespace: " + YamlText.of(home);
        var workloads = service.pods().stream()
                .filter(pods -> ObjectId.WORKLOAD_KINDS.contains(pods.kind()) && !pods.isStopped())
                .map(PodController::object)
                .toList();
        if (workloads.isEmpty() || service.selectsOnePod()) {
            return List.of(new DraftTarget(
                    service.name(),
                    "service: " + YamlText.of(service.name()) + elsewhere,
                    service.workloads().stream().findFirst(),
                    Optional.of(service)));
        }
        return workloads.stream()
                .map(workload -> new DraftTarget(
                        KubeObjects.name(workload),
                        "workload: " + YamlText.of(KubeObjects.name(workload)) + elsewhere,
                        Optional.of(workload),
                        Optional.of(service)))
                .toList();
    }

    /** Whether no other pod can take over. */
    boolean single() {
        return service.filter(one -> !one.workloads().isEmpty())
                .map(one -> one.selectsOnePod() || one.replicas() < 2)
                .orElse(false);
    }

    boolean is(String kind) {
        return owner.filter(object -> KubeObjects.kind(object).equals(kind)).isPresent();
    }

    /** Their workload; empty if an operator creates it. */
    Optional<PodController> pods() {
        return service.flatMap(one -> owner.filter(one.workloads()::contains).flatMap(one.manifests()::workload));
    }
}
