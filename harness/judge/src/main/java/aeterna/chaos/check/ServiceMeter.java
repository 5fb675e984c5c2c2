package aeterna.chaos.check;

import aeterna.chaos.model.History;
import aeterna.chaos.model.Op;
import aeterna.chaos.model.Phase;
import aeterna.chaos.model.ServiceLevels;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Computes the service levels that every result reports. */
public final class ServiceMeter {
    private ServiceMeter() {}

    /** Empty if no fault was injected or no client ran. */
    public static Optional<ServiceLevels> of(History history) {
        var fault = history.injectedAt();
        var end = history.began(Phase.READ_BACK);
        if (fault.isEmpty() || end.isEmpty() || history.externalClients().isEmpty()) {
            return Optional.empty();
        }
        var clients = Outages.each(history);
        var recoveries = ServiceRecovery.of(history, ServedTime.of(history));
        return Optional.of(new ServiceLevels(
                fault.getAsLong() - history.began().judging().baseline().toNanos(),
                fault.getAsLong(),
                end.getAsLong(),
                longest(recoveries.stream().map(ServiceRecovery::took)),
                recoveries.stream().noneMatch(recovery -> recovery.ending() == ServiceRecovery.Ending.NOT_RECOVERED),
                longest(clients.stream()
                        .map(requests -> ClientDowntime.of(requests).measured())),
                clients.stream()
                        .mapToInt(requests -> requests.observed().size())
                        .sum(),
                (int) failed(clients).count(),
                latency(clients, requests -> LatencyPeriod.baseline(requests, history)),
                latency(clients, requests -> LatencyPeriod.DURING.of(requests, history)),
                latency(clients, requests -> LatencyPeriod.AFTER.of(requests, history))));
    }

    static Duration longest(Stream<Duration> times) {
        return times.max(Comparator.naturalOrder()).orElse(Duration.ZERO);
    }

    static Stream<Op> failed(List<Outages> clients) {
        return clients.stream().flatMap(requests -> requests.observed().stream().filter(requests::failed));
    }

    static ServiceLevels.Latency latency(List<Outages> clients, Function<Outages, List<Op>> period) {
        var nanos = clients.stream()
                .flatMapToLong(requests -> period.apply(requests).stream().mapToLong(requests::latency))
                .toArray();
        return new ServiceLevels.Latency(
                nanos.length,
                LatencyPeriod.percentile(LongStream.of(nanos), 50),
                LatencyPeriod.percentile(LongStream.of(nanos), 99));
    }
}
