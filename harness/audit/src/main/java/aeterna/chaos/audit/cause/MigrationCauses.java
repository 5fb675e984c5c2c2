package aeterna.chaos.audit.cause;

import aeterna.chaos.model.Diagnostic;
import aeterna.chaos.model.MigrationEvent.TableLocked;
import aeterna.chaos.model.PodState.PodStep;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.model.Words;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The causes of failed requests and stuck steps that lie in a migration, or in another Job of a change. */
record MigrationCauses(Facts facts) {
    /** Kubernetes, and then Helm or the harness, notice a failed Job within this time. */
    private static final long NOTICED = 15 * Spans.SECOND;

    /** The requests must begin to fail with the lock, and recover soon after it. A changed schema makes them fail for longer. */
    Optional<FoundCause> ofLock(Failure failure, Story story) {
        var locks = facts.history
                .all(TableLocked.class)
                .filter(lock -> lock.until() - lock.from() >= Spans.SECOND
                        && failure.span().touches(lock.from(), lock.until()))
                .toList();
        // The requests that have queued up, and the readiness probes among them, need time too.
        var blocked = Spans.of(locks.stream()
                .map(lock -> new Spans.Span(lock.from(), lock.until() + (lock.until() - lock.from()) / 2)));
        if (!failure.isMostlyIn(blocked)
                || failure.wasRefused()
                || failure.share(op -> op.ended() >= blocked.start()) < Failure.NEARLY_ALL) {
            return Optional.empty();
        }
        var lock = locks.stream().max(Comparator.comparing(TableLocked::length)).orElseThrow();
        story.add(lock.from(), "the table " + lock.table() + " was locked");
        story.add(lock.until(), "its lock was released");
        var task = Task.of(facts).stream()
                .filter(one -> one.pods().pods().stream().anyMatch(pod -> sent(pod, lock)))
                .findFirst();
        var sender = task.map(one -> one.title() + ",").or(() -> container(lock));
        return Optional.of(FoundCause.of(
                        "migration-locks-table",
                        task.map(Task::pods).stream().toList(),
                        Optional.empty(),
                        sender.orElse("A migration") + " blocked the writes to the table " + lock.table() + " for "
                                + Words.of(lock.length()) + ": " + lock.work() + ".")
                .advising(advice(lock)));
    }

    /** An older pod may be a pooler. */
    private static boolean sent(PodLife pod, TableLocked lock) {
        return pod.isNew() && pod.id().equals(lock.pod()) && pod.alive().touches(lock.from(), lock.until());
    }

    private Optional<String> container(TableLocked lock) {
        var middle = lock.from() + (lock.until() - lock.from()) / 2;
        return facts.workloads.stream()
                .flatMap(workload -> workload.pods().stream()
                        .filter(pod -> sent(pod, lock))
                        .flatMap(pod -> pod.states().stream()
                                .filter(seen -> seen.at() <= middle)
                                .reduce((earlier, later) -> later)
                                .stream())
                        .map(Diagnostic.PodStateSeen::state)
                        .map(state -> (state.step() == PodStep.INITIALIZING
                                        ? "The init container " + state.container()
                                        : "A new pod")
                                + " of " + workload.title()))
                .findFirst();
    }

    private static String advice(TableLocked lock) {
        if (lock.rewrote()) {
            return "Add a nullable column, fill it in batches, and switch to it in a later release.";
        }
        return switch (lock.command()) {
            case "CREATE INDEX" -> "Use CREATE INDEX CONCURRENTLY, outside a transaction.";
            case "" -> "Commit the change of the schema first, and then change the rows in batches.";
            default ->
                "Add a check or a foreign key as NOT VALID, and validate it in another transaction."
                        + " SET NOT NULL reads no rows after such a check. Build a unique index CONCURRENTLY first.";
        };
    }

    /** A Job that succeeds when it is retried stops nothing. Nor does every failed one: Helm awaits only its hooks. */
    Optional<FoundCause> ofStuck(RunEvent.FaultStuck stuck) {
        var step = stuck.at() >= facts.rollback ? facts.rollback : facts.fault;
        return Task.of(facts).stream()
                .filter(task -> task.alive().start() >= step)
                .filter(task ->
                        isNamed(task, stuck) || (stuck.at() - task.ended() < NOTICED && changedOnly(task, step)))
                .flatMap(task -> task.exit().filter(exit -> exit.code() != 0).stream()
                        .map(exit -> FoundCause.of(
                                        "job-failed",
                                        task.pods(),
                                        task.title() + ", failed with exit code " + exit.code()
                                                + (exit.reason().equals("OOMKilled") ? " (OOMKilled)" : "")
                                                + task.error()
                                                        .map(line -> ". It logged: " + FoundCause.quoted(line))
                                                        .orElse("."))
                                .advising(
                                        "Fix the Job. Its migration must work on the data of the version before it.")))
                .findFirst();
    }

    private static boolean isNamed(Task task, RunEvent.FaultStuck stuck) {
        return Pattern.compile("(?i)\\b(job|pod)[ /](\\S+/)?"
                        + Pattern.quote(task.pods().name()) + "(?![\\w-])")
                .matcher(stuck.what())
                .find();
    }

    private boolean changedOnly(Task task, long step) {
        return facts.workloads.stream()
                .flatMap(workload -> workload.pods().stream())
                .allMatch(pod -> pod.created() < step || task.pods().pods().contains(pod));
    }

    /** For running pods that began to fail: the only Job that ran at that moment, and their error. */
    FoundCause withJobAtStart(FoundCause found, Failure failure, List<PodLife> failing) {
        var running = Task.of(facts).stream()
                .filter(task -> task.alive().contains(failure.from()))
                .toList();
        if (running.size() != 1) {
            return found;
        }
        return found.before("The failures began during " + running.get(0).title() + "."
                + failing.stream()
                        .flatMap(facts::log)
                        .filter(line -> Diagnostic.LogLine.isException(line.text())
                                && failure.span().touches(line.first(), line.last()))
                        .min(Diagnostic.LogLine.MOST_TELLING_FIRST)
                        .map(line -> " The pods logged: " + FoundCause.quoted(line.text()))
                        .orElse(""));
    }
}
