package aeterna.chaos.draft;

import aeterna.chaos.custom.deploy.CustomManifests;
import aeterna.chaos.custom.deploy.DataOwners;
import aeterna.chaos.manifest.Containers;
import aeterna.chaos.manifest.DataStore;
import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.PodController;
import aeterna.chaos.manifest.PodTemplates;
import aeterna.chaos.model.Words;
import aeterna.chaos.yaml.Yaml;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What a draft does not test, and therefore what HELD would not prove.
 *
 * @param clients the enabled clients, by name
 * @param usesOutsideHosts whether the pods connect to hosts that the manifests lack, which may be databases
 */
record DraftGaps(
        CustomManifests manifests,
        ManifestIndex stack,
        Map<String, DraftedClient> clients,
        List<DraftLeader> leaders,
        boolean usesOutsideHosts) {
    private static final Pattern IDLE = Pattern.compile("sleep\\s+(inf|\\d{4,})|tail\\s+-f\\s+/dev/null");
    static final int MOST_NAMES = 5;

    /** One sentence or two for each gap. */
    List<String> sentences() {
        var gaps = new ArrayList<String>();
        var stores = manifests.objects().stream().filter(DataOwners::holdsData).toList();
        // Without a store, there is no data to check and nothing that a health path could hide.
        if (!stores.isEmpty() || usesOutsideHosts) {
            if (clients.values().stream().noneMatch(DraftedClient::checksData)) {
                gaps.add(
                        "this draft checks no data. Lost writes go unnoticed until a client writes and is listed under noDataLoss.");
            }
            gaps.addAll(shallowClients());
        }
        clients.forEach((name, client) -> {
            if (client.reachesCache()) {
                gaps.add("the data of the client " + name
                        + ", because its store is configured as a cache that may lose writes.");
            }
        });
        if (clients.values().stream().allMatch(DraftedClient::pollsMetrics)) {
            gaps.add("the clients only read metrics, which may succeed while the pods do no work.");
        }
        var reached = new HashSet<Yaml>();
        for (var client : clients.values()) {
            reached.addAll(client.owners());
            client.entrance()
                    .ifPresent(
                            entrance -> reached.addAll(entrance.port().service().workloads()));
        }
        for (var store : stores) {
            if (!reached.contains(store)) {
                gaps.add("no client connects to " + title(store) + ", so a run can be HELD while it is down.");
                continue;
            }
            // A volume alone may hold a cache or plugins.
            if (!isWritten(store)
                    && (KubeObjects.isCustom(store) || DataStore.in(store).isPresent())) {
                gaps.add("no client checks the data in " + title(store) + ".");
            }
            if (hasUnknownLeader(store)) {
                gaps.add("a failover of " + title(store)
                        + ". Its leader is unknown, so faults hit a random pod. Add it under leaders.");
            }
        }
        var others = manifests.objects().stream()
                .filter(object -> runsPods(object) && !reached.contains(object) && !DataOwners.holdsData(object))
                .map(KubeObjects::title)
                .toList();
        if (!others.isEmpty()) {
            gaps.add("no client connects to " + Words.first(MOST_NAMES, others) + ", and no experiment aims there.");
        }
        storageClasses().ifPresent(gaps::add);
        return gaps;
    }

    /** One sentence for all the clients that do the same and do not write. */
    private List<String> shallowClients() {
        var byActivity = new LinkedHashMap<String, List<String>>();
        clients.forEach((name, client) -> {
            if (!client.writes()) {
                ManifestIndex.append(byActivity, client.activity(), name);
            }
        });
        return byActivity.entrySet().stream()
                .map(same -> (same.getValue().size() == 1 ? "the client " : "each of the clients ")
                        + String.join(", ", same.getValue()) + " only " + same.getKey()
                        + ", which may succeed while data cannot be read or written.")
                .toList();
    }

    private boolean isWritten(Yaml store) {
        return clients.values().stream()
                .anyMatch(client -> client.writes() && client.owners().contains(store));
    }

    private static String title(Yaml store) {
        return KubeObjects.title(store)
                + DataStore.in(store).map(known -> " (" + known.label() + ")").orElse("");
    }

    /** Only for stores in which one pod takes all writes. All members of Galera take them, so there a client writes without a leader. */
    private boolean hasUnknownLeader(Yaml store) {
        return stack.replicas(store) > 1
                && leaders.stream().noneMatch(leader -> leader.owners().contains(store))
                && !isWritten(store)
                && DataStore.in(store)
                        .filter(EnumSet.of(
                                DataStore.POSTGRESQL,
                                DataStore.MYSQL,
                                DataStore.REDIS,
                                DataStore.MONGODB,
                                DataStore.ETCD,
                                DataStore.ZOOKEEPER)::contains)
                        .isPresent();
    }

    /** The replicas of a topic are not pods. */
    private boolean runsPods(Yaml object) {
        return KubeObjects.kind(object).matches("Deployment|StatefulSet")
                ? stack.workload(object).filter(PodController::isStopped).isEmpty() && !isIdle(object)
                : DataOwners.hasOperatorPods(object)
                        && !KubeObjects.kind(object).endsWith("Topic");
    }

    /** Whether its pods only wait for someone to run a command in them. */
    private static boolean isIdle(Yaml workload) {
        return PodTemplates.containers(workload).stream()
                .allMatch(container -> container.listAt("ports").isEmpty()
                        && (IDLE.matcher(Containers.command(container)).find()
                                || KubeObjects.name(workload)
                                        .matches(".*-((tool)?box|client|cli|console|debug|tools)")));
    }

    private Optional<String> storageClasses() {
        var names = manifests.objects().stream()
                .flatMap(object ->
                        Stream.concat(Stream.of(object), object.listAt("spec", "volumeClaimTemplates").stream()))
                .flatMap(
                        claim -> claim
                                .textAt("spec", "storageClassName")
                                .or(() -> claim.textAt("spec", "storage", "storageClass"))
                                .stream())
                .filter(name -> !name.isEmpty())
                .distinct()
                .toList();
        return Optional.of(
                        "the StorageClass " + Words.first(MOST_NAMES, names)
                                + ". A testbed supplies node-local volumes under that name, and they cannot move to another node.")
                .filter(sentence -> !names.isEmpty());
    }
}
