package aeterna.chaos.session.parts;

import aeterna.chaos.cluster.Inventory;
import aeterna.chaos.cluster.ObjectId;
import aeterna.chaos.cluster.Testbed;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Progress;
import aeterna.chaos.time.Timekeeper;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Removes one version of a stack with its data, so that the other version inherits nothing.
 *
 * @param outside its objects outside its namespace
 */
public record VersionRemoval(String namespace, List<ObjectId> outside) {
    /** Objects that are older than the namespace stay: they belong to the cluster or to another stack. */
    public void from(Testbed testbed, Timekeeper time, Progress progress) {
        created(ObjectId.ofNamespace(namespace), testbed).ifPresent(since -> {
            try (var step = progress.begin("stack: removing it with its data", Duration.ofSeconds(40))) {
                step.at(0, 1, "deleting namespace " + namespace);
                new Inventory(testbed, namespace, time)
                        .removeStack(outside.stream()
                                .filter(id -> created(id, testbed)
                                        .filter(at -> !at.isBefore(since))
                                        .isPresent())
                                .toList());
            }
        });
    }

    /** Removes this version and the other one, whichever is deployed. */
    public void togetherWith(VersionRemoval other, Testbed testbed, Timekeeper time, Progress progress) {
        if (namespace.equals(other.namespace)) {
            new VersionRemoval(
                            namespace,
                            Stream.concat(outside.stream(), other.outside.stream())
                                    .toList())
                    .from(testbed, time, progress);
        } else {
            from(testbed, time, progress);
            other.from(testbed, time, progress);
        }
        requireNoneLeftFor(other, testbed);
        other.requireNoneLeftFor(this, testbed);
    }

    /** Refuses an object that could not be removed, unless the other version overwrites it. */
    public void requireNoneLeftFor(VersionRemoval other, Testbed testbed) {
        var left = outside.stream()
                .filter(id -> other.outside.stream().noneMatch(id::isSameAs) && id.exists(testbed.cluster()))
                .map(ObjectId::toString)
                .toList();
        if (!left.isEmpty()) {
            throw new Problem(
                    "only one of the two versions declares " + String.join(", ", left)
                            + ", which the testbed had before the stack, so both would be measured with it",
                    "If an earlier run left it, run `./chaos down`. If it is a part of the cluster, declare it in both versions.");
        }
    }

    private static Optional<Instant> created(ObjectId id, Testbed testbed) {
        return id.read(testbed.cluster())
                .flatMap(object -> object.textAt("metadata", "creationTimestamp"))
                .map(Instant::parse);
    }
}
