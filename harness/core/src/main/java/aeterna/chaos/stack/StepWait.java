package aeterna.chaos.stack;

import aeterna.chaos.cluster.Cluster;
import aeterna.chaos.cluster.state.PodStatus;
import aeterna.chaos.model.Problem;
import aeterna.chaos.model.Progress;
import aeterna.chaos.time.DurationText;
import aeterna.chaos.time.Timekeeper;
import aeterna.chaos.yaml.Yaml;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Waits within the time limit of one step of an {@link Installation}. Time spent pulling images does not count. */
public final class StepWait {
    private static final Duration INTERVAL = Duration.ofMillis(500);

    private final Cluster cluster;
    private final Timekeeper clock;
    private final List<String> namespaces;
    private final Yaml place;
    private final Duration limit;
    private final Progress.Step shown;
    private final long began;
    private final ImagePulls pulls;
    private final List<RefusedPods> refused;
    private final StuckPods stuck;
    private final Set<String> ignored;

    /**
     * Starts the step's clock.
     *
     * @param place the step's position in the stack file
     */
    public StepWait(StackSettings settings, StartupScope scope, Yaml place, Duration limit, Progress.Step shown) {
        cluster = settings.testbed().cluster();
        namespaces = scope.namespaces();
        ignored = scope.ignored();
        this.place = place;
        this.limit = limit;
        this.shown = shown;
        clock = settings.clock();
        began = clock.nanos();
        pulls = new ImagePulls(
                settings.testbed(), namespaces.stream().findFirst().orElse("default"), clock);
        refused = namespaces.stream()
                .map(namespace -> new RefusedPods(cluster, namespace, clock))
                .toList();
        stuck = new StuckPods(settings.testbed(), scope, clock);
    }

    /**
     * Polls until nothing is pending.
     *
     * @param pending what is still missing; an exception that it throws ends the wait, unless the cluster was unavailable
     * @throws Problem with logs and events when the time is up, or with the cause when a pod will never start
     */
    public void until(Supplier<Optional<String>> pending) {
        for (var still = poll(pending); still.isPresent(); still = poll(pending)) {
            shown.at(0, 1, stuck.explained(still.orElseThrow()));
            if (clock.since(began).compareTo(limit.plus(pulls.counted())) >= 0 && !pulls.recount()) {
                throw place.problem(
                        place.text() + " was not ready after " + DurationText.of(limit) + ": " + still.orElseThrow()
                                + namespaces.stream()
                                        .map(namespace -> "\nin the namespace " + namespace + ":\n"
                                                + StackDeployer.diagnosis(cluster, namespace, ExpectedIssues.none()))
                                        .collect(Collectors.joining()),
                        "Fix the reported cause, or raise the entry's 'timeout'."
                                + namespaces.stream()
                                        .map(namespace -> StackDeployer.standbyAdvice(cluster, namespace))
                                        .collect(Collectors.joining()));
            }
            pause();
        }
    }

    private Optional<String> poll(Supplier<Optional<String>> pending) {
        try {
            var still = pending.get();
            if (still.isPresent()) {
                refused.forEach(pods -> pods.lasting().ifPresent(problem -> {
                    throw problem;
                }));
                stuck.hopeless(pod -> isAwaited(pod, still.orElseThrow())).ifPresent(problem -> {
                    throw problem;
                });
            }
            return still;
        } catch (Problem lasting) {
            throw lasting;
        } catch (RuntimeException unanswered) {
            if (!cluster.isTransient(unanswered)) {
                throw unanswered;
            }
            return Optional.of("the check failed: " + unanswered.getMessage());
        }
    }

    /** An older pod may belong to a later step, which will update it. */
    private boolean isAwaited(PodStatus pod, String pending) {
        return !ignored.contains(pod.controllerKind() + "/" + pod.controller())
                && (!stuck.inherited(pod)
                        || PodDependencies.hasName(pending, pod.owner().isEmpty() ? pod.name() : pod.controller()));
    }

    /** Repeats a check until it passes, and throws its last {@link Problem} after the given time. */
    public void retrying(Duration grace, Runnable check) {
        var first = clock.nanos();
        until(() -> {
            try {
                check.run();
                return Optional.empty();
            } catch (Problem failed) {
                if (clock.since(first).compareTo(grace) >= 0) {
                    throw failed;
                }
                return failed.getMessage().lines().findFirst();
            }
        });
    }

    private void pause() {
        try {
            clock.pause(INTERVAL);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new Problem("interrupted while deploying", "Run the command again.", stopped);
        }
    }
}
