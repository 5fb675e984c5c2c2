package aeterna.chaos.draft;

import aeterna.chaos.custom.deploy.DataOwners;
import aeterna.chaos.fault.spec.TargetSpec.TargetRole;
import aeterna.chaos.manifest.DataStore;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.PodController;
import aeterna.chaos.manifest.PodTemplates;
import aeterna.chaos.model.WorkloadKinds;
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
 * @param selected the name of the workload, the Service or the leader's group
 * @param otherNamespace empty for the stack's namespace
 * @param owner their workload or custom resource, if the manifests have it
 * @param service the Service that leads to them, if the manifests have it
 */
record DraftTarget(
        String name,
        TargetRole role,
        String selected,
        Optional<String> otherNamespace,
        Optional<Yaml> owner,
        Optional<DraftService> service) {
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
                                    TargetRole.LEADER,
                                    leader.name(),
                                    Optional.empty(),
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
                                TargetRole.SERVICE,
                                client.draft().service(),
                                Optional.empty(),
                                Optional.of(resource),
                                Optional.empty()))
                        .toList());
    }

    private static List<DraftTarget> behind(DraftService service, String namespace) {
        var elsewhere = Optional.of(service.manifests().namespace()).filter(home -> !home.equals(namespace));
        var workloads = service.pods().stream()
                .filter(pods -> WorkloadKinds.ALL.contains(pods.kind()) && !pods.isStopped())
                .map(PodController::object)
                .toList();
        if (workloads.isEmpty() || service.selectsOnePod()) {
            return List.of(new DraftTarget(
                    service.name(),
                    TargetRole.SERVICE,
                    service.name(),
                    elsewhere,
                    service.workloads().stream().findFirst(),
                    Optional.of(service)));
        }
        return workloads.stream()
                .map(workload -> new DraftTarget(
                        KubeObjects.name(workload),
                        TargetRole.WORKLOAD,
                        KubeObjects.name(workload),
                        elsewhere,
                        Optional.of(workload),
                        Optional.of(service)))
                .toList();
    }

    /** The pods of an object that no client connects to; empty if it has none. */
    static Optional<DraftTarget> withoutClient(Yaml object, String namespace) {
        var name = KubeObjects.name(object);
        var elsewhere = object.textAt("metadata", "namespace").filter(home -> !home.equals(namespace));
        if (!WorkloadKinds.ALL.contains(KubeObjects.kind(object)) && !DataOwners.hasOperatorPods(object)) {
            return Optional.empty();
        }
        return Optional.of(
                new DraftTarget(name, TargetRole.WORKLOAD, name, elsewhere, Optional.of(object), Optional.empty()));
    }

    /** The target, as the inside of a flow mapping. */
    String keys() {
        return keys(role, selected);
    }

    /** The same for all pods of its owner. */
    String keysOfOwner() {
        return keys(TargetRole.WORKLOAD, KubeObjects.name(owner.orElseThrow()));
    }

    private String keys(TargetRole by, String text) {
        return by + ": " + YamlText.of(text)
                + otherNamespace
                        .map(home -> ", namespace: " + YamlText.of(home))
                        .orElse("");
    }

    boolean isLeader() {
        return role == TargetRole.LEADER;
    }

    /** Whether its pods have data or roles of their own. The pods of a Deployment with a claim share their data. */
    boolean isStore() {
        return isLeader()
                || owner.filter(DataOwners::holdsData)
                        .filter(object ->
                                !is("Deployment") || DataStore.in(object).isPresent())
                        .isPresent();
    }

    boolean canRollOut() {
        return owner.filter(object -> WorkloadKinds.ALL.contains(KubeObjects.kind(object)))
                .filter(PodTemplates::replacesItsPods)
                .isPresent();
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
