package aeterna.chaos.audit.cause;

import aeterna.chaos.audit.PodController;
import aeterna.chaos.manifest.Containers;
import aeterna.chaos.manifest.DataStore;
import aeterna.chaos.model.Client;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.Explanation;
import aeterna.chaos.model.Finding;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Reason;
import aeterna.chaos.yaml.Yaml;
import aeterna.chaos.yaml.YamlText;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The causes of acknowledged writes that are gone. */
record LostData(Facts facts) {
    private static final Pattern DIRECTORY = Pattern.compile(
            "(?im)^-*[\\w.-]*(?:data|(?:data|db|storage)[_.-]?(?:dir|directory|path))[= \\n](/[\\w./-]+)$");
    private static final Pattern SCRATCH =
            Pattern.compile("(?i)/(tmp|run|var/run|dev/shm|etc)(/.*)?|.*(cache|logs?|conf|config|tmp)");

    /** No volume helps a Redis that saves nothing. */
    private static final Pattern IN_MEMORY = Pattern.compile("--appendonly[= \\n]no");

    Optional<FoundCause> cause(Finding finding) {
        var writers = facts.history.externalClients().stream()
                .filter(client -> client.kind() == Op.Kind.WRITE)
                .toList();
        var emptied = writers.stream()
                .filter(client -> finding.reason() == Reason.OLD_DATA_LOST || lostOldWrites(client))
                .toList();
        if (emptied.isEmpty()) {
            return facts.hit().stream()
                    .filter(workload -> !new Stores(facts).leaderless(workload).isEmpty())
                    .flatMap(workload -> facts
                            .audit(workload, "acknowledged-alone")
                            .map(found -> FoundCause.of(
                                            "asynchronous-replication",
                                            workload,
                                            Optional.of(found.place()),
                                            workload.title()
                                                    + " acknowledges writes before a standby has them, and lost its primary.")
                                    .fixedBy(Fixes.advice(found)))
                            .stream())
                    .findFirst();
        }
        var path = emptied.stream()
                .flatMap(client -> Hop.of(facts, client).stream())
                .toList();
        var restarted = path.stream()
                .flatMap(hop -> hop.behind().stream())
                .distinct()
                .filter(workload -> workload.written().isPresent()
                        && (wasReplaced(workload)
                                || workload.before().stream()
                                        .anyMatch(pod -> !pod.restarts().isEmpty())))
                .toList();
        // A caller that was restarted together with its store is not where the data was.
        var stores = restarted.stream()
                .filter(workload -> path.stream()
                        .noneMatch(hop -> hop.caller().equals(Optional.of(workload))
                                && hop.behind().stream().anyMatch(restarted::contains)))
                .toList();
        return stores.size() == 1 ? withoutVolume(stores.get(0), path) : Optional.empty();
    }

    /** A store that started empty loses its oldest writes. Replication lag and write buffers lose only the latest. */
    private boolean lostOldWrites(Client client) {
        var before = facts.history.ops(client).stream()
                .filter(op -> op.acknowledged() && op.ended() < facts.fault)
                .toList();
        var oldest = before.subList(0, before.size() / 3);
        return !oldest.isEmpty()
                && facts.history
                        .all(Entry.ReadBack.class)
                        .filter(read -> read.client().equals(client.name()) && read.authoritative())
                        .anyMatch(read -> 4
                                        * oldest.stream()
                                                .filter(op -> read.copies().getOrDefault(op.key(), 0) == 0)
                                                .count()
                                >= oldest.size());
    }

    private boolean wasReplaced(PodSet workload) {
        return workload.before().stream().anyMatch(pod -> pod.stopped() < facts.end);
    }

    private Optional<FoundCause> withoutVolume(PodSet workload, List<Hop> path) {
        var pods = workload.written().orElseThrow();
        // An application that calls another workload may keep its data there.
        var calls = path.stream().anyMatch(hop -> hop.caller().equals(Optional.of(workload)));
        var served = path.stream()
                .filter(hop -> !calls && hop.behind().contains(workload))
                .flatMap(hop -> hop.container(facts, workload).stream())
                .findFirst();
        return pods.containers().stream()
                .filter(container -> DataStore.holdingData(container).isPresent())
                .findFirst()
                .or(() -> served)
                .filter(container ->
                        !IN_MEMORY.matcher(Containers.settings(container)).find())
                .flatMap(container -> {
                    var directory = dataDirectory(container);
                    var mounts = container.listAt("volumeMounts").stream()
                            .filter(mount -> !mount.isTrue("readOnly")
                                    && volume(pods, mount)
                                            .map(found -> Stream.of("configMap", "secret", "projected", "downwardAPI")
                                                    .noneMatch(key -> found.has(key)))
                                            .orElse(true))
                            .filter(mount -> directory
                                            .filter(data -> isBelow(data, mount))
                                            .isPresent()
                                    || !SCRATCH.matcher(mountPath(mount)).matches())
                            .toList();
                    var holding = mounts.stream()
                            .filter(mount ->
                                    directory.map(data -> isBelow(data, mount)).orElse(mounts.size() == 1))
                            .max(Comparator.comparingInt(
                                    mount -> mountPath(mount).length()));
                    if (holding.isPresent()) {
                        return volume(pods, holding.get())
                                .flatMap(volume ->
                                        onVolume(workload, volume, mountPath(holding.get()), directory.isPresent()));
                    }
                    if (mounts.isEmpty()) {
                        return Optional.of(FoundCause.of(
                                        "no-volume",
                                        workload,
                                        Optional.of(container),
                                        workload.title() + " has no volume for its data, so its pod started empty.")
                                .advising("Mount a PersistentVolumeClaim at its data directory."));
                    }
                    return directory
                            // A power cut also loses what a correct volume has not synced.
                            .filter(any -> mounts.size() == 1
                                    && workload.before().stream().noneMatch(facts::lostItsNode)
                                    && volume(pods, mounts.get(0))
                                            .map(volume -> volume.has("persistentVolumeClaim"))
                                            .orElse(true))
                            .map(data -> FoundCause.of(
                                            "data-outside-volume",
                                            workload,
                                            mounts.get(0).at("mountPath"),
                                            workload.title() + " is set to keep its data in " + data
                                                    + ", but its volume is mounted at " + mountPath(mounts.get(0))
                                                    + ".")
                                    .advising("Copy the data to the volume, and point the application to it."));
                });
    }

    /** Empty unless the settings name exactly one. A path with an extension is a file. */
    private static Optional<String> dataDirectory(Yaml container) {
        var named = DIRECTORY
                .matcher(Containers.settings(container))
                .results()
                .map(found -> found.group(1))
                .filter(path -> !path.matches(".*/[^/]+\\.\\w+"))
                .distinct()
                .toList();
        return named.stream().findFirst().filter(any -> named.size() == 1);
    }

    private Optional<FoundCause> onVolume(PodSet workload, Yaml volume, String path, boolean isDataDirectory) {
        var name = volume.textAt("name").orElse("");
        var keeps = workload.title() + " keeps " + path;
        var nodes = workload.before().stream().map(PodLife::node).toList();
        var moved =
                workload.successors().stream().anyMatch(pod -> !pod.node().isEmpty() && !nodes.contains(pod.node()));
        return Stream.of("emptyDir", "ephemeral", "hostPath")
                .filter(kind -> volume.isMapping()
                        && volume.map().containsKey(kind)
                        && (kind.equals("hostPath")
                                ? moved
                                : wasReplaced(workload) || volume.is("Memory", "emptyDir", "medium")))
                .findFirst()
                .map(kind -> FoundCause.of(
                                kind.equals("hostPath") ? "data-on-node" : "data-in-pod",
                                workload,
                                Optional.of(volume.key(kind)),
                                keeps
                                        + (kind.equals("hostPath")
                                                ? " in a hostPath volume, and its new pod runs on another node."
                                                : " in an " + kind + " volume, which is deleted with its pod."))
                        .fixedBy(
                                isDataDirectory && kind.equals("emptyDir") ? claimed(workload, name) : Optional.empty())
                        .orAdvising(
                                "Give each pod a PersistentVolumeClaim, and let the application save its data there."));
    }

    /** A claim for the only pod. Several pods must not share one. */
    private Optional<Explanation.Fix> claimed(PodSet workload, String volume) {
        var fixes = new Fixes(facts);
        var claim = YamlText.of(workload.name() + "-" + volume);
        var source = "persistentVolumeClaim: {claimName: " + claim + "}";
        // A rolling update would start a second pod on the same volume.
        var strategy = workload.kind().equals("Deployment") ? "strategy: {type: Recreate, rollingUpdate: null}, " : "";
        var text = source + ", with a new claim" + (strategy.isEmpty() ? "" : " and strategy: {type: Recreate}");
        var change = fixes.ofSpec(
                workload,
                text,
                strategy + "template: {spec: {volumes: [{name: " + YamlText.of(volume) + ", emptyDir: null, " + source
                        + "}]}}");
        var created = "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: " + claim
                + "}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}";
        return workload.before().size() == 1
                        && !workload.kind().equals("Pod")
                        && !change.patches().isEmpty()
                ? Optional.of(fixes.of(
                        text,
                        Stream.concat(
                                Stream.of(fixes.creation(created, workload.namespace())), change.patches().stream())))
                : Optional.empty();
    }

    /** Empty for a claim of a StatefulSet's template. */
    private static Optional<Yaml> volume(PodController pods, Yaml mount) {
        return pods.pod().listAt("volumes").stream()
                .filter(volume -> volume.textAt("name").equals(mount.textAt("name")))
                .findFirst();
    }

    private static String mountPath(Yaml mount) {
        return mount.textAt("mountPath").orElse("").replaceFirst("/$", "");
    }

    private static boolean isBelow(String directory, Yaml mount) {
        return (directory + "/").startsWith(mountPath(mount) + "/");
    }
}
