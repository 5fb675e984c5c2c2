package aeterna.chaos.cluster;

import aeterna.chaos.model.Problem;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.yaml.Yaml;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Records on a testbed which objects an installation has created, and which of its one-time steps are complete. The record is a
 * ConfigMap outside the stack's namespace, so that it outlives an interrupted removal.
 */
public final class Inventory {
    /** Begins the checksum of a deployment that has a fix which is not in the user's manifests. */
    public static final String PATCHED = "patched-";

    /** Stands in place of the checksum of a deployment that has run two versions. */
    private static final String UPGRADED = "upgraded";

    private static final Duration DELETION = Duration.ofMinutes(2);
    private static final Duration INTERVAL = Duration.ofMillis(250);

    /** Without their pods, these block requests to the API server, and with that the deletion of a namespace. */
    private static final Set<String> API_EXTENSIONS =
            Set.of("MutatingWebhookConfiguration", "ValidatingWebhookConfiguration", "APIService");

    private final Testbed testbed;
    private final Cluster cluster;
    private final Timekeeper clock;
    private final String namespace;
    private final ObjectId record;
    private final Set<String> completed = new LinkedHashSet<>();
    private List<ObjectId> objects = List.of();
    private List<String> namespaces = List.of();
    private Optional<String> fingerprint = Optional.empty();
    private Optional<Instant> lastDone = Optional.empty();

    /** Reads the record of the stack in a namespace. An existing cluster has none. */
    public Inventory(Testbed testbed, String namespace, Timekeeper clock) {
        this.testbed = testbed;
        this.namespace = namespace;
        this.clock = clock;
        cluster = testbed.cluster();
        record = new ObjectId("v1", "ConfigMap", "default", "aeterna-chaos-inventory-" + namespace);
        if (testbed.disposable()) {
            record.read(cluster).ifPresent(this::load);
        }
    }

    private void load(Yaml stored) {
        fingerprint = stored.textAt("data", "fingerprint");
        completed.addAll(lines(stored, "completed"));
        lastDone = lines(stored, "lastDone").stream().map(Instant::parse).findFirst();
        namespaces = lines(stored, "namespaces");
        objects = lines(stored, "objects").stream()
                .map(line -> line.split(" ", 4))
                .filter(words -> words.length == 4)
                .map(words -> new ObjectId(words[0], words[1], words[2], words[3]))
                .toList();
    }

    private static List<String> lines(Yaml stored, String key) {
        return stored.textAt("data", key).orElse("").lines().toList();
    }

    /** Whether the stack was deployed in ordered steps. */
    public boolean exists() {
        return fingerprint.isPresent();
    }

    /** Describes the recorded deployment, as "the deployment …", if it must be removed instead of updated. */
    public Optional<String> outdated(String checksum) {
        if (isUpgraded()) {
            return Optional.of("the deployment that an upgrade has changed");
        }
        if (!fingerprint.equals(Optional.of(checksum))) {
            return Optional.of(
                    exists()
                            ? "the deployment with other charts, Jobs, hooks or commands"
                            : "the deployment from a single source");
        }
        // The results of completed steps may have been in it.
        return namespaces.stream()
                .filter(name -> !completed.isEmpty()
                        && cluster.namespaceAnnotations(name).isEmpty())
                .findFirst()
                .map(name -> "the deployment without its namespace " + name);
    }

    /**
     * Deletes the recorded objects that are no longer wanted, and records the wanted ones before they are applied. CRDs, and objects
     * outside the stack's namespace that already exist, are not recorded and so never deleted: another stack may use them.
     *
     * @param wanted in the order of their creation
     */
    public void track(List<ObjectId> wanted, String checksum) {
        delete(objects.stream()
                .filter(old -> wanted.stream().noneMatch(old::isSameAs))
                .filter(old -> !old.kind().equals("Namespace")
                        || wanted.stream().noneMatch(id -> id.namespace().equals(old.name())))
                .toList());
        var earlier = objects;
        objects = wanted.stream()
                .filter(id ->
                        !id.kind().equals("CustomResourceDefinition") && !id.equals(ObjectId.ofNamespace(namespace)))
                .filter(id -> id.namespace().equals(namespace)
                        || earlier.stream().anyMatch(id::isSameAs)
                        || !id.exists(cluster))
                .toList();
        fingerprint = Optional.of(checksum);
        namespaces = wanted.stream()
                .map(ObjectId::namespace)
                .filter(name -> !name.isEmpty())
                .distinct()
                .toList();
        save();
    }

    /**
     * Records that another version is about to be deployed over this one. No later deployment keeps the stack then, however this process
     * ends.
     *
     * @param further the objects of that version
     */
    public void markUpgraded(List<ObjectId> further) {
        track(Stream.concat(objects.stream(), further.stream()).distinct().toList(), UPGRADED);
    }

    public boolean isUpgraded() {
        return fingerprint.equals(Optional.of(UPGRADED));
    }

    /** Whether a one-time step is complete. */
    public boolean isDone(String step) {
        return completed.contains(step);
    }

    /** Records that a one-time step is complete. */
    public void done(String step) {
        completed.add(step);
        lastDone = Optional.of(clock.wallTime());
        save();
    }

    /** When the latest one-time step ended, which may have been in an earlier run. */
    public Optional<Instant> lastDone() {
        return lastDone;
    }

    private void save() {
        cluster.apply(record.manifest() + "data:\n"
                + entry("fingerprint", fingerprint.stream().toList())
                + entry("completed", completed)
                + entry("lastDone", lastDone.map(Instant::toString).stream().toList())
                + entry("namespaces", namespaces)
                + entry(
                        "objects",
                        objects.stream()
                                .map(id -> String.join(" ", id.apiVersion(), id.kind(), id.namespace(), id.name()))
                                .toList()));
    }

    private static String entry(String key, Collection<String> lines) {
        return "  " + key + ": |-\n"
                + lines.stream().map(line -> "    " + line + "\n").collect(Collectors.joining());
    }

    /**
     * Deletes the stack's namespace and the recorded objects. Custom resources go first, while their operator can still run their
     * finalizers.
     */
    public void removeStack() {
        removeStack(List.of());
    }

    /** Removes the stack only if it has a fix that is not in the user's manifests. */
    public void removeIfPatched() {
        if (fingerprint.filter(checksum -> checksum.startsWith(PATCHED)).isPresent()) {
            removeStack();
        }
    }

    /** As {@link #removeStack()}, with further objects. A deployment from a single source records none. */
    public void removeStack(List<ObjectId> further) {
        testbed.requireDisposable();
        var all = Stream.concat(objects.stream(), further.stream()).distinct().toList();
        delete(all.stream()
                .filter(id -> id.isCustom() || API_EXTENSIONS.contains(id.kind()))
                .toList());
        cluster.deleteNamespace(namespace);
        delete(all.stream().filter(id -> !id.namespace().equals(namespace)).toList());
        if (exists()) {
            cluster.delete(record.manifest());
        }
        objects = List.of();
        completed.clear();
        lastDone = Optional.empty();
        fingerprint = Optional.empty();
    }

    private void delete(List<ObjectId> inOrderOfCreation) {
        var reversed = new ArrayList<>(inOrderOfCreation);
        Collections.reverse(reversed);
        for (var id : reversed) {
            if (id.kind().equals("Namespace")) {
                cluster.deleteNamespace(id.name());
            } else if (id.exists(cluster)) {
                cluster.delete(id.manifest());
                if (id.isCustom()
                        && !new ClusterPolling(cluster, clock).until(DELETION, INTERVAL, () -> !id.exists(cluster))) {
                    throw new Problem(
                            id + " of the earlier deployment was not deleted within " + DELETION.toMinutes()
                                    + " minutes",
                            "Check its finalizers and its operator, or remove the testbed with `./chaos down`.");
                }
            }
        }
    }
}
