package aeterna.chaos.audit.cause;

import aeterna.chaos.model.Diagnostic;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The pods of a workload that a change has replaced, by their version. */
record PodVersions(Facts facts, PodSet workload) {
    /** Those of the workloads whose pods are not the same in both versions. */
    static List<PodVersions> of(Facts facts) {
        return facts.workloads.stream()
                .map(workload -> new PodVersions(facts, workload))
                .filter(versions -> !versions.fresh().isEmpty()
                        && !versions.workload.before().isEmpty())
                .toList();
    }

    /** The pods of the new version. */
    List<PodLife> fresh() {
        var earlier = workload.before().stream().map(PodLife::revision).toList();
        return workload.successors().stream()
                .filter(pod -> pod.created() < facts.rollback
                        && (pod.revision().isEmpty() || !earlier.contains(pod.revision())))
                .toList();
    }

    /** The pods that the rollback created. */
    List<PodLife> restored() {
        return workload.successors().stream()
                .filter(pod -> pod.created() >= facts.rollback)
                .toList();
    }

    /**
     * Those of the pods that failed in that time, before they were asked to stop. The requests of the clients decide that. For a pod that
     * got too few, an exit or a new error in its log does.
     */
    List<PodLife> failing(List<PodLife> pods, Spans period) {
        var requests = requests(period);
        var complaining = complaining(pods, period);
        return pods.stream()
                .filter(pod -> Optional.ofNullable(requests.get(pod.uid()))
                        .filter(its -> its.failed() || its.served())
                        .map(PodRequests::failed)
                        .orElseGet(() -> complaining.contains(pod)))
                .toList();
    }

    private Map<String, PodRequests> requests(Spans period) {
        return PodRequests.in(facts, period).stream()
                .collect(Collectors.toMap(its -> its.pod().uid(), PodRequests::beforeStop));
    }

    private List<PodLife> complaining(List<PodLife> pods, Spans period) {
        return pods.stream()
                .filter(pod -> pod.exits().stream().anyMatch(at -> period.touches(at - Facts.BLUR, at + Facts.BLUR))
                        || errors(pod, period).findAny().isPresent())
                .toList();
    }

    /** Whether the pods of the new version worked while those pods failed. */
    boolean freshWorkedBeside(List<PodLife> failed, Spans period) {
        return failing(fresh(), period).stream().allMatch(pod -> failedOnlyWhileStarting(pod, period))
                && !freshLoggedErrorOf(failed, period);
    }

    /** A request on a reused connection has no known pod, so only its log may show that a Ready pod failed. */
    private boolean freshLoggedErrorOf(List<PodLife> pods, Spans period) {
        return pods.stream()
                .flatMap(pod -> errors(pod, period))
                .min(Diagnostic.LogLine.MOST_TELLING_FIRST)
                .map(main -> Diagnostic.LogLine.shape(main.text()))
                .filter(main -> fresh().stream()
                        .flatMap(pod -> errors(pod, period)
                                .filter(line -> line.last() >= pod.ready().start()))
                        .anyMatch(line -> Diagnostic.LogLine.shape(line.text()).equals(main)))
                .isPresent();
    }

    private Stream<Diagnostic.LogLine> errors(PodLife pod, Spans period) {
        return errors(pod).filter(line -> period.touches(line.first() - Spans.SECOND, line.last() + Spans.SECOND));
    }

    private Stream<Diagnostic.LogLine> errors(PodLife pod) {
        return facts.log(pod).filter(line -> Diagnostic.LogLine.alarms(line.text()) && line.first() < pod.stopped());
    }

    /** A starting pod may log errors while it waits for a dependency, but it gets no requests. */
    private boolean failedOnlyWhileStarting(PodLife pod, Spans period) {
        var ready = pod.ready().start();
        return ready < period.end()
                && pod.exits().isEmpty()
                && !Optional.ofNullable(requests(period).get(pod.uid()))
                        .map(PodRequests::failed)
                        .orElse(false)
                && errors(pod).allMatch(line -> line.last() < ready);
    }

    /** Which versions' pods logged errors or exited; empty if none did. */
    Optional<String> evidence(Spans period) {
        var parts = Stream.of(
                        count(workload.before(), period, "of the previous version"),
                        count(fresh(), period, "of the new version"),
                        count(restored(), period, "that the rollback created"))
                .flatMap(Optional::stream)
                .toList();
        return Optional.of("In " + workload.title() + ", " + String.join(" and ", parts) + " logged errors or exited.")
                .filter(any -> !parts.isEmpty());
    }

    private Optional<String> count(List<PodLife> pods, Spans period, String version) {
        var failed = complaining(pods, period).size();
        var who = pods.size() == 1 ? "the pod " : failed + " of the " + pods.size() + " pods ";
        return Optional.of(who + version).filter(any -> failed > 0);
    }
}
