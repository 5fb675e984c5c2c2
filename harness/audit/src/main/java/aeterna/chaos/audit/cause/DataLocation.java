package aeterna.chaos.audit.cause;

import aeterna.chaos.audit.kubernetes.pods.Remedies;
import aeterna.chaos.audit.kubernetes.scheduling.VolumeRules;
import aeterna.chaos.model.Explanation;
import aeterna.chaos.yaml.Yaml;
import aeterna.chaos.yaml.YamlText;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The causes of a store that started empty. They rest on the directories in which its pods had stored the clients' later writes. */
record DataLocation(Facts facts, PodSet workload) {
    private static final List<String> FLEETING = List.of("emptyDir", "ephemeral", "hostPath");

    /** A directory with keys, and the container's mount that it lies in. */
    private record Stored(Yaml container, String directory, Optional<Yaml> mount) {}

    Optional<FoundCause> cause() {
        var stored = facts.containers(workload)
                .flatMap(seen -> workload.container(seen.container()).stream()
                        .flatMap(container -> seen.keyDirectories().stream()
                                .map(directory -> new Stored(container, directory, mountOf(container, directory)))))
                .toList();
        // The copies elsewhere may be a cache, and a lasting volume loses data for reasons that no manifest shows.
        if (stored.stream().flatMap(one -> one.mount().stream()).anyMatch(this::lasts)) {
            return Optional.empty();
        }
        var mount = stored.stream().flatMap(one -> one.mount().stream()).findFirst();
        return mount.isPresent()
                ? onVolume(volume(mount.get()).orElseThrow(), mountPath(mount.get()))
                : stored.stream().findFirst().map(this::inContainer);
    }

    private FoundCause inContainer(Stored stored) {
        var keeps = workload.title() + " stores the clients' writes in " + stored.directory();
        var claimed = stored.container().listAt("volumeMounts").stream()
                .filter(mount -> volume(mount)
                        .map(volume -> volume.has("persistentVolumeClaim"))
                        .orElse(true))
                .findFirst();
        return claimed.map(mount -> FoundCause.of(
                                "data-outside-volume",
                                workload,
                                mount.at("mountPath"),
                                keeps + ", but its volume is mounted at " + mountPath(mount) + ".")
                        .advising("Copy the data to the volume, and point the application to it."))
                .orElseGet(() -> FoundCause.of(
                                "no-volume",
                                workload,
                                Optional.of(stored.container()),
                                keeps + ", which is on no volume, so its container started empty.")
                        .advising(VolumeRules.STORE_WITHOUT_VOLUME));
    }

    private Optional<FoundCause> onVolume(Yaml volume, String path) {
        var kind =
                FLEETING.stream().filter(volume.map()::containsKey).findFirst().orElseThrow();
        var place = Optional.of(volume.key(kind));
        var keeps = workload.title() + " keeps " + path;
        if (kind.equals("hostPath")) {
            var nodes = workload.before().stream().map(PodLife::node).toList();
            return Optional.of(FoundCause.of(
                                    "data-on-node",
                                    workload,
                                    place,
                                    keeps + " in a hostPath volume, and its new pod runs on another node.")
                            .advising(VolumeRules.STORE_WITHOUT_VOLUME))
                    .filter(any -> workload.successors().stream()
                            .anyMatch(pod -> !pod.node().isEmpty() && !nodes.contains(pod.node())));
        }
        // Such a volume outlasts the restart of a container, and one on disk also that of its node.
        var deleted = workload.before().stream()
                .anyMatch(pod -> pod.stopped() < facts.end
                        || (facts.lostItsNode(pod) && volume.is("Memory", "emptyDir", "medium")));
        return Optional.of(FoundCause.of(
                                "data-in-pod",
                                workload,
                                place,
                                keeps + " in an " + kind + " volume, which is deleted with its pod.")
                        .fixedBy(volume.textAt("name")
                                .filter(any -> kind.equals("emptyDir"))
                                .flatMap(this::claimed))
                        .orAdvising(VolumeRules.STORE_WITHOUT_VOLUME))
                .filter(any -> deleted);
    }

    /** A claim for the only pod. Several pods must not share one. */
    private Optional<Explanation.Fix> claimed(String volume) {
        var fixes = new Fixes(facts);
        var claim = YamlText.of(workload.name() + "-" + volume);
        var source = "persistentVolumeClaim: {claimName: " + claim + "}";
        // A rolling update would start a second pod on the same volume.
        var strategy = workload.kind().equals("Deployment") ? Remedies.RECREATE + ", " : "";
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

    /** Whether one of its pods holds an exclusive lock on a file of a claim. */
    boolean locksClaim() {
        return facts.containers(workload)
                .flatMap(seen -> workload.container(seen.container()).stream()
                        .flatMap(container ->
                                seen.lockedFiles().stream().flatMap(file -> mountOf(container, file).stream())))
                .anyMatch(this::lasts);
    }

    private boolean lasts(Yaml mount) {
        return volume(mount)
                .filter(volume -> volume.isMapping() && FLEETING.stream().anyMatch(volume.map()::containsKey))
                .isEmpty();
    }

    /** Empty for a claim of a StatefulSet's template. */
    private Optional<Yaml> volume(Yaml mount) {
        return workload.podSpec("volumes").map(Yaml::listAt).orElse(List.of()).stream()
                .filter(volume -> volume.textAt("name").equals(mount.textAt("name")))
                .findFirst();
    }

    /** A mount can also be one file of the directory, which then counts too. */
    private static Optional<Yaml> mountOf(Yaml container, String path) {
        var mounts = container.listAt("volumeMounts");
        return mounts.stream()
                .filter(mount -> (path + "/").startsWith(mountPath(mount) + "/"))
                .max(Comparator.comparingInt(mount -> mountPath(mount).length()))
                .or(() -> mounts.stream()
                        .filter(mount -> mount.has("subPath")
                                && mountPath(mount).replaceFirst("/[^/]*$", "").equals(path))
                        .findFirst());
    }

    private static String mountPath(Yaml mount) {
        return mount.textAt("mountPath").orElse("").replaceFirst("/$", "");
    }
}
