package aeterna.chaos.audit.cause;

import aeterna.chaos.audit.PodController;
import aeterna.chaos.audit.kubernetes.pods.Backends;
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
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The causes of acknowledged writes that are gone. */
record LostData(Facts facts) {
    private static final Pattern DIRECTORY =
            Pattern.compile("(?im)^-*[\\w.-]*(?:data|dbpath|storage)[\\w.-]*[= \\n](/[\\w./-]+)$");
    private static final Pattern SCRATCH =
            Pattern.compile("(?i)/(tmp|run|var/run|dev/shm|etc)(/.*)?|.*(cache|logs?|conf|config|tmp)");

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
                                    .fixedBy(new Fixes(facts).of(found)))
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
                .flatMap(container -> {
                    var directory = Optional.of(DIRECTORY.matcher(Containers.settings(container)))
                            .filter(Matcher::find)
                            .map(found -> found.group(1));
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
                                .flatMap(volume -> onVolume(workload, volume, mountPath(holding.get())));
                    }
                    if (mounts.isEmpty()) {
                        return Optional.of(FoundCause.of(
                                        "no-volume",
                                        workload,
                                        Optional.of(container),
                                        workload.title() + " has no volume for its data, so its pod started empty.")
                                .fixedBy(directory.flatMap(data -> claimed(
                                        workload,
                                        "data",
                                        ", containers: [{name: " + YamlText.of(Backends.name(container))
                                                + ", volumeMounts: [{name: data, mountPath: " + YamlText.of(data)
                                                + "}]}]",
                                        "")))
                                .orAdvising("Mount a PersistentVolumeClaim at its data directory."));
                    }
                    return directory
                            .filter(any -> mounts.size() == 1
                                    && volume(pods, mounts.get(0))
                                            .map(volume -> volume.has("persistentVolumeClaim"))
                                            .orElse(true))
                            .map(data -> {
                                var setting = "mountPath: " + (data.matches("[\\w./-]+") ? data : YamlText.of(data));
                                return FoundCause.of(
                                                "data-outside-volume",
                                                workload,
                                                mounts.get(0).at("mountPath"),
                                                workload.title() + " writes its data to " + data
                                                        + ", but its volume is mounted at " + mountPath(mounts.get(0))
                                                        + ".")
                                        .fixedBy(new Fixes(facts)
                                                .ofContainer(
                                                        workload,
                                                        container,
                                                        setting,
                                                        "volumeMounts: [{name: "
                                                                + YamlText.of(mounts.get(0)
                                                                        .textAt("name")
                                                                        .orElse("")) + ", " + setting + "}]"));
                            });
                });
    }

    private Optional<FoundCause> onVolume(PodSet workload, Yaml volume, String path) {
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
                .map(
                        kind -> FoundCause.of(
                                        kind.equals("hostPath") ? "data-on-node" : "data-in-pod",
                                        workload,
                                        Optional.of(volume.key(kind)),
                                        keeps
                                                + (kind.equals("hostPath")
                                                        ? " in a hostPath volume, and its new pod runs on another node."
                                                        : " in an " + kind + " volume, which is deleted with its pod."))
                                .fixedBy(claimed(workload, name, "", kind + ": null, "))
                                .orAdvising(
                                        "Give each pod a PersistentVolumeClaim, with the volumeClaimTemplates of a StatefulSet."));
    }

    /** A claim for the only pod. Several pods must not share one. */
    private Optional<Explanation.Fix> claimed(PodSet workload, String volume, String mount, String removed) {
        var fixes = new Fixes(facts);
        var claim = YamlText.of(workload.name() + "-" + volume);
        var source = "persistentVolumeClaim: {claimName: " + claim + "}";
        // A rolling update would start a second pod on the same volume.
        var strategy = workload.kind().equals("Deployment") ? "strategy: {type: Recreate, rollingUpdate: null}, " : "";
        var text = source + ", with a new claim" + (strategy.isEmpty() ? "" : " and strategy: {type: Recreate}");
        var change = fixes.ofSpec(
                workload,
                text,
                strategy + "template: {spec: {volumes: [{name: " + YamlText.of(volume) + ", " + removed + source + "}]"
                        + mount + "}}");
        var created = "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: " + claim
                + "}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}";
        return workload.before().size() == 1
                        && !workload.kind().equals("Pod")
                        && !change.patches().isEmpty()
                ? Optional.of(
                        fixes.of(text, Stream.concat(Stream.of(fixes.creation(created)), change.patches().stream())))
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
