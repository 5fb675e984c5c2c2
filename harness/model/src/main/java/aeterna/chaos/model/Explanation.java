package aeterna.chaos.model;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Why an experiment was BROKEN, as far as the evidence decides. A verdict never depends on it.
 *
 * @param events what the clients waited for, in order
 * @param cause empty if the evidence does not decide
 * @param fix empty unless the run confirms what would help
 * @param logLines the most telling new log lines of the pods on the failing path, each with its pod and count
 * @param limits the resource limits that those pods ran into
 * @param versions what a change of version adds; empty for other faults
 * @param observations the failed requests by pod. Without a cause, also what the fault hit, whether those pods stayed in their Services,
 *     and which requests failed
 */
public record Explanation(
        List<Milestone> events,
        Optional<Cause> cause,
        Optional<Fix> fix,
        List<String> logLines,
        List<String> limits,
        Optional<VersionEvidence> versions,
        List<String> observations)
        implements Entry {
    public Explanation {
        events = List.copyOf(events);
        logLines = List.copyOf(logLines);
        limits = List.copyOf(limits);
        observations = List.copyOf(observations);
    }

    public Explanation(
            List<Milestone> events,
            Optional<Cause> cause,
            Optional<Fix> fix,
            List<String> logLines,
            List<String> limits) {
        this(events, cause, fix, logLines, limits, Optional.empty(), List.of());
    }

    public Explanation(List<Milestone> events, Optional<Cause> cause, Optional<Fix> fix, List<String> logLines) {
        this(events, cause, fix, logLines, List.of());
    }

    /** A copy in which each place is converted. */
    public Explanation withPlaces(UnaryOperator<String> convert) {
        return new Explanation(
                events,
                cause.map(given ->
                        new Cause(given.id(), given.text(), given.place().map(convert))),
                fix.map(given -> new Fix(
                        given.text(),
                        given.patches(),
                        given.edits().stream()
                                .map(edit -> new SourceEdit(convert.apply(edit.place()), edit.yaml()))
                                .toList())),
                logLines,
                limits,
                versions.map(given -> new VersionEvidence(
                        given.changes().stream()
                                .map(change -> new ChangeLine(
                                        change.text(), change.place().map(convert)))
                                .toList(),
                        given.failedPods())),
                observations);
    }

    public Explanation withEdits(List<SourceEdit> edits) {
        return new Explanation(
                events,
                cause,
                fix.map(given -> new Fix(given.text(), given.patches(), edits)),
                logLines,
                limits,
                versions,
                observations);
    }

    /**
     * One step of the outage.
     *
     * @param after the time since the fault
     */
    public record Milestone(Duration after, String text) {}

    /**
     * The reason for the failure.
     *
     * @param id the stable name of the rule that found it
     * @param text one sentence that names the workload
     * @param place where the setting is, such as {@code app.yaml:9}
     */
    public record Cause(String id, String text, Optional<String> place) {}

    /**
     * What removes the cause.
     *
     * @param text a setting as YAML, or one sentence
     * @param patches the same change for a cluster; empty unless the fix is a setting in the manifests
     * @param edits the same change for the charts and kustomizations that the objects come from
     */
    public record Fix(String text, List<ObjectPatch> patches, List<SourceEdit> edits) {
        public Fix {
            patches = List.copyOf(patches);
            edits = List.copyOf(edits);
        }

        public Fix(String text, List<ObjectPatch> patches) {
            this(text, patches, List.of());
        }
    }

    /**
     * A change to one object of the manifests.
     *
     * @param jsonPatch the operations of RFC 6902, as JSON. One {@code add} at the path {@code ""} creates the object, and one {@code
     *     remove} at that path deletes it
     */
    public record ObjectPatch(String apiVersion, String kind, String namespace, String name, String jsonPatch) {}

    /**
     * A change to a file of a chart or a kustomization.
     *
     * @param place the file, with a line if it already has the setting
     * @param yaml what to merge into the file; empty for a template that no value changes in this way
     */
    public record SourceEdit(String place, String yaml) {}

    /**
     * The evidence about two versions.
     *
     * @param changes the settings in which the involved objects differ
     * @param failedPods which version's pods logged errors or exited, one sentence for each workload
     */
    public record VersionEvidence(List<ChangeLine> changes, List<String> failedPods) {
        public VersionEvidence {
            changes = List.copyOf(changes);
            failedPods = List.copyOf(failedPods);
        }
    }

    /**
     * One changed setting.
     *
     * @param text the object, the field and both values, unless they may be secret
     * @param place where the new version has it, or its parent if it was removed
     */
    public record ChangeLine(String text, Optional<String> place) {}
}
