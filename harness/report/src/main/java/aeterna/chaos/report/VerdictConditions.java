package aeterna.chaos.report;

import aeterna.chaos.model.Client;
import aeterna.chaos.model.Diagnostic;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.ExperimentConditions;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Injected;
import aeterna.chaos.model.LedgerEvent;
import aeterna.chaos.model.Pods;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.model.Setting;
import aeterna.chaos.model.Undo;
import aeterna.chaos.model.Words;
import aeterna.chaos.model.testbed.ImageIds;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The conditions under which a verdict holds, in the same words for every output. */
public final class VerdictConditions {
    private static final int NAMED_PATHS = 5;

    private VerdictConditions() {}

    /** What qualifies this verdict and belongs in its line: untested targets and mounts, tuned timers and the clients' caveats. */
    public static List<String> notes(History history) {
        return Stream.of(
                        MigrationNotes.of(history),
                        history.all(RunEvent.NotTested.class).map(RunEvent.NotTested::what),
                        history.all(LedgerEvent.ClientNoticed.class)
                                .filter(notice -> notice.kind().qualifiesVerdict())
                                .map(notice -> "client " + notice.endpoint() + " " + notice.text()),
                        sparedMounts(history).stream(),
                        HostNotes.notes(history),
                        timers(history).stream(),
                        caveats(history).stream())
                .flatMap(notes -> notes)
                .toList();
    }

    /** The notes without the one about timers, which the console states among the run's conditions. */
    public static List<String> notesWithoutTimers(History history) {
        var timers = timers(history).stream().toList();
        return notes(history).stream().filter(note -> !timers.contains(note)).toList();
    }

    /** Such as {@code tuned timers (stock +40 s)}; empty unless the timers played a part. */
    public static Optional<String> timersInBrief(History history) {
        var conditions = conditions(history);
        return timers(history)
                .map(any -> conditions.nodeTimers() + " timers (stock +" + Words.of(conditions.laterDetection()) + ")");
    }

    /** The conditions of a run in which the testbed differs from production. The host and the list of components are left out. */
    public static List<String> inBrief(List<History> histories) {
        var parts = new LinkedHashSet<String>();
        var all = histories.stream().map(VerdictConditions::conditions).toList();
        all.forEach(one -> addReleaseAndRate(parts, one));
        add(parts, "context", distinct(all, one -> List.of(one.context())));
        histories.stream()
                .filter(history -> timers(history).isPresent())
                .map(VerdictConditions::conditions)
                .map(one -> "stock timers add " + Words.of(one.laterDetection()) + " to node failure detection and "
                        + Words.of(one.laterEviction()) + " to eviction")
                .findFirst()
                .ifPresentOrElse(
                        parts::add, () -> add(parts, "node timers", distinct(all, one -> List.of(one.nodeTimers()))));
        add(parts, "substitutes", distinct(all, ExperimentConditions::substitutes));
        add(parts, "adapted for the testbed", distinct(all, ExperimentConditions::adaptations));
        add(parts, "not deployed", distinct(all, ExperimentConditions::leftOut));
        for (var history : histories) {
            var flavours = flavours(history.began().setting());
            flavours.forEach((flavour, components) -> parts.add(
                    flavour + " flavour" + (flavours.size() == 1 ? "" : ": " + String.join(", ", components))));
        }
        mixedBuilds(histories).forEach(parts::add);
        return parts.isEmpty() ? List.of() : List.of(String.join("; ", parts));
    }

    private static String distinct(
            List<ExperimentConditions> all, Function<ExperimentConditions, List<String>> values) {
        return all.stream()
                .flatMap(one -> values.apply(one).stream())
                .filter(value -> !value.isEmpty())
                .distinct()
                .collect(Collectors.joining(", "));
    }

    /** The spared mounts that a pod was writing to. Replicas share their paths, so the pods are left out. */
    private static Optional<String> sparedMounts(History history) {
        var paths = history.injection().stream()
                .flatMap(act -> act.planned().sparedMounts().stream())
                .filter(mount -> !isOfAnotherStack(history, mount))
                .map(mount -> mount.substring(mount.indexOf(':') + 1))
                .distinct()
                .toList();
        if (paths.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                "durability not tested for emptyDir or hostPath mounts at " + Words.first(NAMED_PATHS, paths));
    }

    /** A node also runs the pods that earlier runs left behind. All namespaces of the stack under test are watched. */
    private static boolean isOfAnotherStack(History history, String mount) {
        var watched = Stream.concat(
                        history.first(Entry.PodSeen.class).map(pod -> pod.pod().replaceFirst("/.*", "")).stream(),
                        history.all(Diagnostic.InNamespace.class).map(Diagnostic.InNamespace::namespace))
                .collect(Collectors.toSet());
        return !watched.isEmpty() && !watched.contains(mount.replaceFirst("/.*", ""));
    }

    /** Empty unless nodes may have failed. */
    private static Optional<String> timers(History history) {
        var conditions = conditions(history);
        if (history.injection().filter(act -> mayFailNodes(history, act)).isEmpty()
                || (conditions.laterDetection().isZero()
                        && conditions.laterEviction().isZero())) {
            return Optional.empty();
        }
        return Optional.of(conditions.nodeTimers() + " timers: Kubernetes defaults add "
                + Words.of(conditions.laterDetection()) + " to node failure detection and "
                + Words.of(conditions.laterEviction()) + " to pod eviction");
    }

    /** A drain fails no node. A traffic rule, such as added latency, did not if the nodes' pods stayed Ready. */
    private static boolean mayFailNodes(History history, Entry.Injecting act) {
        var fault = act.planned();
        var hit = fault.hit();
        if ((hit.nodes().isEmpty() && hit.zones().isEmpty()) || undoneOnlyBy(fault, Undo.Uncordon.class)) {
            return false;
        }
        return !undoneOnlyBy(fault, Undo.ClearTraffic.class)
                || Pods.changes(history, act.at(), Long.MAX_VALUE).stream()
                        .anyMatch(pod -> !pod.ready() && hit.nodes().contains(pod.node()));
    }

    private static boolean undoneOnlyBy(Injected fault, Class<? extends Undo> kind) {
        return !fault.undo().isEmpty() && fault.undo().stream().allMatch(kind::isInstance);
    }

    static List<String> caveats(History history) {
        return history.externalClients().stream()
                .filter(client -> !client.caveat().isEmpty())
                .collect(Collectors.groupingBy(
                        Client::caveat,
                        LinkedHashMap::new,
                        Collectors.mapping(
                                client -> client.origin().endpoint(), Collectors.toCollection(LinkedHashSet::new))))
                .entrySet()
                .stream()
                .map(caveat -> (caveat.getValue().size() == 1 ? "client " : "clients ")
                        + String.join(", ", caveat.getValue()) + ": " + caveat.getKey())
                .toList();
    }

    /** Such as {@code node timers: tuned; substitutes: Qdrant server; offline flavour: api, qdrant}; empty if nothing is known. */
    public static String of(Setting setting) {
        var conditions = setting.conditions();
        var parts = new ArrayList<String>();
        addReleaseAndRate(parts, conditions);
        add(parts, "context", conditions.context());
        add(parts, "node timers", conditions.nodeTimers());
        add(parts, "substitutes", String.join(", ", conditions.substitutes()));
        add(parts, "adapted for the testbed", String.join(", ", conditions.adaptations()));
        if (!conditions.leftOut().isEmpty()) {
            add(parts, "deployed", String.join(", ", conditions.deployed()));
            add(parts, "not deployed", String.join(", ", conditions.leftOut()));
        }
        flavours(setting)
                .forEach((flavour, components) -> add(parts, flavour + " flavour", String.join(", ", components)));
        conditions.host().ifPresent(host -> add(parts, "host", host.toString()));
        return String.join("; ", parts);
    }

    /** The distinct conditions of a run: one that was continued may have several. */
    public static List<String> of(List<History> histories) {
        return Stream.concat(
                        histories.stream().map(history -> of(history.began().setting())), mixedBuilds(histories))
                .filter(conditions -> !conditions.isEmpty())
                .distinct()
                .toList();
    }

    /** One sentence on the release that a run of the built-in stack tested; empty for a custom stack. */
    public static Optional<String> release(List<History> histories) {
        return histories.stream()
                .map(history -> conditions(history).release())
                .filter(release -> !release.product().isEmpty())
                .map(release -> release.title().orElse("No " + release.product() + " release") + " was tested.")
                .distinct()
                .reduce((one, other) -> one + " " + other);
    }

    /** The abbreviated ids of a run's images, by reference. */
    public static Map<String, Set<String>> images(List<History> histories) {
        var images = new TreeMap<String, Set<String>>();
        histories.forEach(history -> conditions(history)
                .images()
                .forEach((reference, id) -> images.computeIfAbsent(reference, any -> new TreeSet<>())
                        .add(ImageIds.abbreviated(id))));
        return images;
    }

    private static ExperimentConditions conditions(History history) {
        return history.began().setting().conditions();
    }

    private static Map<String, List<String>> flavours(Setting setting) {
        Map<String, String> flavours = setting.flavours();
        return flavours.keySet().stream()
                .collect(Collectors.groupingBy(flavours::get, TreeMap::new, Collectors.toList()));
    }

    private static Stream<String> mixedBuilds(List<History> histories) {
        return images(histories).entrySet().stream()
                .filter(image -> image.getValue().size() > 1)
                .map(image -> "several builds of " + image.getKey() + ": " + String.join(", ", image.getValue()));
    }

    private static void addReleaseAndRate(Collection<String> parts, ExperimentConditions conditions) {
        var release = conditions.release();
        release.title().ifPresent(title -> parts.add(title + ", chart and values " + release.checksum()));
        parts.addAll(release.caveats());
        if (conditions.ratePercent() != ExperimentConditions.FULL_RATE) {
            parts.add("request rates at " + conditions.ratePercent() + "%");
        }
    }

    private static void add(Collection<String> parts, String name, String value) {
        if (!value.isEmpty()) {
            parts.add(name + ": " + value);
        }
    }
}
