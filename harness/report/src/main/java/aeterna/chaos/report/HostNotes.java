package aeterna.chaos.report;

import aeterna.chaos.model.Client;
import aeterna.chaos.model.ExperimentConditions;
import aeterna.chaos.model.History;
import aeterna.chaos.model.RunEvent;
import aeterna.chaos.model.Words;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/** What a result says about the CPUs of its host. */
final class HostNotes {
    /** If a third of the requests fail for this many intervals, at least 19 runs in 20 show a disruption. */
    static final int PARTIAL_ERRORS = 24;

    private HostNotes() {}

    /** Notes without measurements, so that many results can share a footnote. */
    static Stream<String> notes(History history) {
        return Stream.of(
                        lowered(history),
                        proceededDespite(history).map(any -> "the host had little spare CPU before the fault"),
                        history.first(RunEvent.OutageSaturated.class)
                                .map(
                                        any ->
                                                "the host's CPUs were saturated during the outage, which may have lengthened it"))
                .flatMap(Optional::stream);
    }

    /** The measurements behind the notes, one sentence in each line. */
    static Optional<String> measurements(History history) {
        return Stream.of(
                        proceededDespite(history).map(RunEvent.CpuShortage::statement),
                        history.first(RunEvent.OutageSaturated.class)
                                .map(outage -> "No CPU was idle for " + Words.of(outage.saturated())
                                        + " of an outage of " + Words.of(outage.outage())))
                .flatMap(Optional::stream)
                .map(Words::sentence)
                .reduce((one, other) -> one + "\n" + other);
    }

    private static Optional<RunEvent.CpuShortage> proceededDespite(History history) {
        return history.last(RunEvent.CpuShortage.class)
                .filter(shortage -> shortage.response() == RunEvent.ShortageResponse.PROCEED);
    }

    /** One failed request is a stray error, so a defect must last for two intervals to be seen for certain, even if it fails all. */
    private static Optional<String> lowered(History history) {
        return history.externalClients().stream()
                .map(Client::spacing)
                .max(Comparator.naturalOrder())
                .filter(any -> history.fittedPercent() < ExperimentConditions.FULL_RATE
                        && history.injectedAt().isPresent())
                .map(longest -> "request rates were lowered to as little as " + history.fittedPercent()
                        + "% to fit the host, so errors or data loss that last less than "
                        + Words.of(longest.multipliedBy(2)) + " could be missed, or less than "
                        + Words.of(longest.multipliedBy(PARTIAL_ERRORS)) + " if a third of the requests fail");
    }
}
