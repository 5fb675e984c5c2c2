package aeterna.chaos.audit.cause;

import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.model.Diagnostic;
import aeterna.chaos.model.PodState;
import aeterna.chaos.model.PodState.PodStep;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A Job or a hook's pod, as one step of a change ran it. */
record Task(Facts facts, PodSet pods) {
    /** In the order of their starts. A CronJob runs whether or not anything changes. */
    static List<Task> of(Facts facts) {
        var bare = facts.workloads.stream().filter(one -> one.kind().equals("Pod"));
        return Stream.concat(facts.jobs.stream(), bare)
                .filter(one -> facts.isChange()
                        && facts.manifests.ofKind("CronJob").stream()
                                .noneMatch(cron -> one.name().matches("\\Q" + KubeObjects.name(cron) + "\\E-\\d+")))
                .flatMap(one -> Stream.of(false, true)
                        .map(back -> one.successors().stream()
                                .filter(pod -> (pod.created() >= facts.rollback) == back)
                                .toList())
                        .filter(pods -> !pods.isEmpty())
                        .map(pods -> new Task(facts, new PodSet(one.name(), pods, Optional.empty()))))
                .sorted(Comparator.comparingLong(task -> task.alive().start()))
                .toList();
    }

    /** From the creation of each pod, because the watch reports a container's start late. */
    Spans alive() {
        return Spans.union(pods.pods().stream().map(PodLife::alive)).and(Spans.of(facts.fault, facts.end));
    }

    /** Such as {@code Job migrate, which ran for 14 s}. */
    String title() {
        return pods.title() + ", which ran for " + Spans.seconds(alive().length());
    }

    /** How its latest pod has ended; empty if it has not. */
    Optional<PodState.Exit> exit() {
        return latest().exitAt(ended());
    }

    /** When that was. */
    long ended() {
        var pod = latest();
        return Stream.concat(
                        pod.exits().stream(),
                        pod.in(PodStep.ENDED).all().stream().map(Spans.Span::from))
                .reduce(0L, Math::max);
    }

    private PodLife latest() {
        return pods.pods().getLast();
    }

    /** The last exception of a log is its root or repeats it. Without one, the last line that reads like an error. */
    Optional<String> error() {
        return facts.log(pods).stream()
                .filter(line -> Diagnostic.LogLine.alarms(line.text()))
                .max(Comparator.comparing((Diagnostic.LogLine line) -> Diagnostic.LogLine.isException(line.text()))
                        .thenComparingLong(Diagnostic.LogLine::last))
                .map(Diagnostic.LogLine::text);
    }
}
