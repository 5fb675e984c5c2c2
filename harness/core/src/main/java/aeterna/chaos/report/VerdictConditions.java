package aeterna.chaos.report;

import aeterna.chaos.model.Client;
import aeterna.chaos.model.History;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.model.Setting;
import aeterna.chaos.model.Words;
import aeterna.chaos.model.testbed.ImageIds;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The conditions under which a verdict holds, in the same words for every output. */
public final class VerdictConditions {
    private static final int NAMED_PATHS = 5;

    private VerdictConditions() {}

    /** What qualifies this verdict and belongs in its line: untested targets and mounts, tuned timers and the clients' caveats. */
    public static List<String> notes(History history) {
        return Stream.of(
                        history.all(RunEvent.NotTested.class).map(RunEvent.NotTested::what),
                        sparedMounts(history).stream(),
                        timers(history).stream(),
                        caveats(history).stream())
                .flatMap(notes -> notes)
                .toList();
    }

    /** The text, followed by the notes. */
    public static String withNotes(String text, History history) {
        var notes = notes(history);
        return notes.isEmpty() ? text : text + " [" + String.join("; ", notes) + "]";
    }

    /** The harness cannot tell whether a mount holds acknowledged data. Replicas share their paths, so the pods are left out. */
    private static Optional<String> sparedMounts(History history) {
        var paths = history.injection().stream()
                .flatMap(act -> act.planned().sparedMounts().stream())
                .map(mount -> mount.substring(mount.indexOf(':') + 1))
                .distinct()
                .toList();
        if (paths.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                "durability not tested for emptyDir or hostPath mounts at " + Words.first(NAMED_PATHS, paths));
    }

    /** Empty unless nodes were hit: node timers play no part when only pods fail. */
    private static Optional<String> timers(History history) {
        var conditions = history.began().setting().conditions();
        var nodesHit = history.injection()
                .map(act -> act.planned().hit())
                .filter(hit -> !hit.nodes().isEmpty() || !hit.zones().isEmpty())
                .isPresent();
        if (!nodesHit
                || (conditions.laterDetection().isZero()
                        && conditions.laterEviction().isZero())) {
            return Optional.empty();
        }
        return Optional.of(conditions.nodeTimers() + " timers: Kubernetes defaults add "
                + Words.of(conditions.laterDetection()) + " to node failure detection and "
                + Words.of(conditions.laterEviction()) + " to pod eviction");
    }

    static List<String> caveats(History history) {
        return history.users().stream()
                .filter(client -> !client.caveat().isEmpty())
                .collect(Collectors.groupingBy(
                        Client::caveat,
                        LinkedHashMap::new,
                        Collectors.mapping(Client::name, Collectors.toCollection(LinkedHashSet::new))))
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
        add(parts, "context", conditions.context());
        add(parts, "node timers", conditions.nodeTimers());
        add(parts, "substitutes", String.join(", ", conditions.substitutes()));
        add(parts, "supplied by the testbed", String.join(", ", conditions.adaptations()));
        if (!conditions.leftOut().isEmpty()) {
            add(parts, "deployed", String.join(", ", conditions.deployed()));
            add(parts, "not deployed", String.join(", ", conditions.leftOut()));
        }
        var byFlavour = new TreeMap<String, List<String>>();
        setting.flavours()
                .forEach((component, flavour) -> byFlavour
                        .computeIfAbsent(flavour, any -> new ArrayList<>())
                        .add(component));
        byFlavour.forEach((flavour, components) -> add(parts, flavour + " flavour", String.join(", ", components)));
        conditions.host().ifPresent(host -> add(parts, "host", host.toString()));
        return String.join("; ", parts);
    }

    /** The distinct conditions of a run: one that was continued may have several. */
    public static List<String> of(List<History> histories) {
        var mixed = images(histories).entrySet().stream()
                .filter(image -> image.getValue().size() > 1)
                .map(image -> "several builds of " + image.getKey() + ": " + String.join(", ", image.getValue()));
        return Stream.concat(
                        histories.stream().map(history -> of(history.began().setting())), mixed)
                .filter(conditions -> !conditions.isEmpty())
                .distinct()
                .toList();
    }

    /** The abbreviated ids of a run's images, by reference. */
    public static Map<String, Set<String>> images(List<History> histories) {
        var images = new TreeMap<String, Set<String>>();
        histories.forEach(history -> history.began()
                .setting()
                .conditions()
                .images()
                .forEach((reference, id) -> images.computeIfAbsent(reference, any -> new TreeSet<>())
                        .add(ImageIds.abbreviated(id))));
        return images;
    }

    private static void add(List<String> parts, String name, String value) {
        if (!value.isEmpty()) {
            parts.add(name + ": " + value);
        }
    }
}
