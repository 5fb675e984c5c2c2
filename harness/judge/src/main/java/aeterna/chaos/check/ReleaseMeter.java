package aeterna.chaos.check;

import aeterna.chaos.attribution.SaturatedTime;
import aeterna.chaos.attribution.StarvedTime;
import aeterna.chaos.model.Diagnostic;
import aeterna.chaos.model.Entry;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Outage;
import aeterna.chaos.model.Phase;
import aeterna.chaos.model.PodOwners;
import aeterna.chaos.model.Promise;
import aeterna.chaos.model.ReleaseEvent;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.lang3.ObjectUtils;

/** Computes the figures by which the gate compares a release with its reference. */
public final class ReleaseMeter {
    private ReleaseMeter() {}

    /** The entries of a finished history; none if no fault was injected or no client ran. */
    public static List<Entry> of(History history, List<Promise> promises, long now) {
        if (history.injectedAt().isEmpty() || history.externalClients().isEmpty()) {
            return List.of();
        }
        var clients = Outages.each(history);
        var latencies = new TreeMap<String, ReleaseEvent.BaselineLatency>();
        for (var requests : clients) {
            var baseline = LatencyPeriod.baseline(requests, history);
            if (!baseline.isEmpty()) {
                latencies.put(
                        requests.client().label(),
                        new ReleaseEvent.BaselineLatency(
                                requests.percentile(baseline, 50), requests.percentile(baseline, 90)));
            }
        }
        var errorRate = promises.stream()
                .filter(ErrorRateAtMost.class::isInstance)
                .map(promise -> ((ErrorRateAtMost) promise).measured(history))
                .findFirst();
        var measured = new ReleaseEvent.ClientsMeasured(now, latencies, errorRate);
        return List.of(
                measured,
                history.isUpgrade()
                        ? upgrade(history, clients, now)
                        : new ReleaseEvent.DisruptionMeasured(
                                now,
                                disruption(
                                        history, clients, history.injectedAt().orElseThrow(), Long.MAX_VALUE)));
    }

    private static ReleaseEvent.UpgradeMeasured upgrade(History history, List<Outages> clients, long now) {
        var began = history.injectedAt().orElseThrow();
        var rollback = history.first(ReleaseEvent.RollbackBegan.class).map(Entry::at);
        var until = rollback.orElseGet(() -> history.began(Phase.READ_BACK).orElse(now));
        var window = history.began().judging().window().toNanos();
        return new ReleaseEvent.UpgradeMeasured(
                now,
                disruption(history, clients, began, rollback.orElse(Long.MAX_VALUE)),
                rollback.map(from -> disruption(history, clients, from, Long.MAX_VALUE)),
                ServiceMeter.latency(clients, requests -> requests.due(Math.max(began, until - window), until)),
                replaced(history, began, until));
    }

    private static ReleaseEvent.StepDisruption disruption(
            History history, List<Outages> clients, long from, long until) {
        // An outage is dated from the last request before it, which may precede the injection.
        var step = new StepPeriod(from == history.injectedAt().orElseThrow() ? Long.MIN_VALUE : from, until);
        var starved = StarvedTime.of(history);
        var saturated = SaturatedTime.of(history);
        // The measured waits are a lower bound. A host without an idle CPU can stall a store for longer.
        Function<Outage, Duration> ofHost = outage -> {
            // Among slow answers, the last one before an outage arrives when most of it is over.
            var began = Math.max(
                    Math.min(outage.from(), outage.to() - outage.measured().toNanos()), step.from());
            var ended = Math.min(outage.to(), until);
            return ObjectUtils.max(starved.inGap(began, ended), saturated.between(began, ended));
        };
        return new ReleaseEvent.StepDisruption(
                ServiceMeter.longest(ServiceRecovery.of(history, ServedTime.of(history)).stream()
                        .filter(recovery -> recovery.disruptions().stream()
                                .limit(1)
                                .anyMatch(disruption -> step.contains(disruption.began())))
                        .map(ServiceRecovery::took)),
                step.downtime(clients, outage -> Duration.ZERO),
                (int) ServiceMeter.failed(clients)
                        .filter(op -> step.contains(op.scheduled()))
                        .count(),
                step.downtime(clients, ofHost));
    }

    private record StepPeriod(long from, long until) {
        boolean contains(long moment) {
            return moment >= from && moment < until;
        }

        Duration downtime(List<Outages> clients, Function<Outage, Duration> excused) {
            return ServiceMeter.longest(clients.stream().map(requests -> downtime(requests, excused)));
        }

        /** An outage that spans both steps is divided between them. A pause without a bad request is the host's. */
        Duration downtime(Outages requests, Function<Outage, Duration> excused) {
            return requests.unbroken().stream()
                    .filter(outage -> requests.hasBadRequest(outage) && outage.from() < until && outage.to() >= from)
                    .map(outage -> {
                        var inside = Math.min(outage.to(), until) - Math.max(outage.from(), from);
                        var outside = outage.to() - outage.from() - inside;
                        var length = ClientDowntime.of(requests, outage::equals)
                                .measured()
                                .minusNanos(outside);
                        return ObjectUtils.max(Duration.ZERO, length.minus(excused.apply(outage)));
                    })
                    .reduce(Duration.ZERO, Duration::plus);
        }
    }

    /** The pods show this whatever tool deployed the release, and whether or not a manifest names the workload. */
    private static List<ReleaseEvent.ReplacedWorkload> replaced(History history, long from, long until) {
        var seen = Stream.concat(
                        history.all(Entry.PodSeen.class),
                        history.all(Diagnostic.InNamespace.class)
                                .map(Diagnostic.InNamespace::seen)
                                .filter(Entry.PodSeen.class::isInstance)
                                .map(Entry.PodSeen.class::cast))
                .toList();
        var serving = seen.stream()
                .filter(pod -> pod.at() < from && pod.ready())
                .map(Entry.PodSeen::uid)
                .collect(Collectors.toSet());
        return seen.stream()
                .filter(pod -> pod.gone() && pod.at() >= from && pod.at() < until && serving.contains(pod.uid()))
                .map(pod -> {
                    var workload = PodOwners.workload(pod.pod(), pod.owner()).split("/", 2);
                    return new ReleaseEvent.ReplacedWorkload(workload[0], PodOwners.kind(pod.owner()), workload[1]);
                })
                .filter(workload -> !workload.kind().equals("Job"))
                .distinct()
                .toList();
    }
}
