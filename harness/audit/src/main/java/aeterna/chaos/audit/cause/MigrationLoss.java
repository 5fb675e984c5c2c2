package aeterna.chaos.audit.cause;

import aeterna.chaos.model.Diagnostic;
import aeterna.chaos.model.Ledger;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.PodState.PodStep;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Old writes are gone, and all later ones are intact. That dates the loss, and its cause is what alone ran at that moment: a Job, or a
 * new pod before it was Ready. A store that starts empty, or a new version that deletes data while it serves, would do so later.
 *
 * @param lastLost when the newest lost write was acknowledged
 * @param firstKept when the next write of the same clients was
 * @param latest when the next write was due that would have been lost too, because a migration may damage only some kinds of records
 */
record MigrationLoss(Facts facts, long lastLost, long firstKept, long latest) {
    /** The kubelet reports that the next container runs up to this long after its start. */
    private static final long REPORTED = Spans.SECOND;

    /** Empty unless the loss has that form. */
    static Optional<MigrationLoss> of(Facts facts) {
        if (!facts.isChange()) {
            return Optional.empty();
        }
        var keys = Ledger.of(facts.history).lost();
        var writes = Ledger.writes(facts.history).filter(Op::acknowledged).toList();
        var lost = writes.stream().filter(write -> keys.contains(write.key())).toList();
        var times = lost.stream().mapToLong(Op::ended).sorted().toArray();
        if (times.length == 0 || times[0] >= facts.fault) {
            return Optional.empty();
        }
        var last = times[times.length - 1];
        var writers = lost.stream().map(Op::client).collect(Collectors.toSet());
        var interval = IntStream.range(1, times.length)
                .mapToLong(i -> times[i] - times[i - 1])
                .max()
                .orElse(0);
        return writes.stream()
                .filter(write -> writers.contains(write.client()) && write.ended() > last)
                .map(Op::ended)
                .min(Long::compare)
                .map(kept -> new MigrationLoss(facts, last, kept, Math.max(kept, last + interval)))
                .filter(loss -> !loss.wasReadLater(keys));
    }

    /** Records that expire leave the same boundary, but the newest of them outlive it. A changed record can still be found. */
    private boolean wasReadLater(Set<String> lost) {
        var changed = Ledger.marked(Ledger.CORRUPTED, facts.history, _ -> true);
        return facts.history
                .all(Op.class)
                .anyMatch(op -> op.readResult() == Op.ReadResult.FOUND
                        && lost.contains(op.key())
                        && !changed.contains(op.key())
                        && op.sent() > latest + Facts.BLUR);
    }

    Optional<FoundCause> cause() {
        var running = Task.of(facts).stream()
                .filter(task -> task.alive().touches(lastLost, firstKept))
                .toList();
        return switch (running.size()) {
            case 0 -> ofStart();
            case 1 -> ofJob(running.get(0));
            default -> Optional.empty();
        };
    }

    private Optional<FoundCause> ofJob(Task task) {
        return Optional.of(found(task.pods(), task.title() + ","))
                .filter(_ -> changedOnly(task.pods().pods())
                        && task.alive().contains(lastLost)
                        && firstKept <= task.alive().end() + Facts.BLUR);
    }

    /** The earlier pods served all writes until then, so the new pod is not where the data is. */
    private Optional<FoundCause> ofStart() {
        // A Job that had ended cannot have removed later writes.
        var ended = Task.of(facts).stream()
                .filter(task -> task.alive().end() < lastLost)
                .flatMap(task -> task.pods().pods().stream())
                .toList();
        for (var workload : facts.workloads) {
            var starting = workload.successors().stream()
                    .filter(pod -> pod.created() >= step() && pod.created() <= firstKept)
                    .toList();
            if (starting.stream().anyMatch(this::ran)
                    && starting.stream().allMatch(pod -> pod.ready().start() > firstKept)
                    && changedOnly(
                            Stream.concat(starting.stream(), ended.stream()).toList())) {
                return Optional.of(found(workload, actor(workload, starting)));
            }
        }
        return Optional.empty();
    }

    private boolean ran(PodLife pod) {
        return pod.created() <= lastLost
                && pod.in(PodStep.INITIALIZING, PodStep.STARTING, PodStep.UNREADY)
                        .touches(lastLost, latest + REPORTED);
    }

    /** It names a container only if no other one can have run at that moment. */
    private String actor(PodSet workload, List<PodLife> starting) {
        var states = starting.stream()
                .flatMap(pod -> Stream.concat(
                        pod.states().stream()
                                .filter(seen -> seen.at() <= lastLost)
                                .reduce((_, later) -> later)
                                .stream(),
                        pod.states().stream().filter(seen -> seen.at() > lastLost && seen.at() <= latest + REPORTED)))
                .map(Diagnostic.PodStateSeen::state)
                .filter(state -> !state.container().isEmpty())
                .toList();
        var container =
                states.stream().map(state -> state.container()).distinct().toList();
        var pod = "new pod of " + workload.title();
        if (container.size() == 1 && states.get(0).step() == PodStep.INITIALIZING) {
            return "The init container " + container.get(0) + " of a " + pod;
        }
        // A pod's state names only the first container that it waits for.
        var single =
                workload.written().filter(pods -> pods.containers().size() == 1).isPresent();
        return (container.size() == 1 && single ? "The container " + container.get(0) + " of a " : "A ") + pod
                + ", before it was Ready,";
    }

    /** When the upgrade or the rollback began. */
    private long step() {
        return lastLost >= facts.rollback ? facts.rollback : facts.fault;
    }

    private boolean changedOnly(List<PodLife> pods) {
        return facts.workloads.stream()
                .flatMap(workload -> workload.pods().stream())
                .filter(pod -> !pods.contains(pod))
                .flatMap(pod -> Stream.concat(Stream.of(pod.created(), pod.stopped()), pod.exits().stream()))
                .noneMatch(change -> change >= step() && change <= firstKept);
    }

    private static FoundCause found(PodSet workload, String actor) {
        return FoundCause.of(
                        "migration-loses-data",
                        workload,
                        actor
                                + " removed or changed stored records: writes from before it are lost, and all later ones are intact.")
                .advising("Check which rows its migration deletes or overwrites. A rollback does not restore them.");
    }
}
