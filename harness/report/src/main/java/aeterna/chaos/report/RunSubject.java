package aeterna.chaos.report;

import aeterna.chaos.model.ExperimentConditions;
import aeterna.chaos.model.History;
import aeterna.chaos.model.Setting;
import aeterna.chaos.model.Words;
import java.time.Duration;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** What a run tested and under which load, for the top of its reports. */
public record RunSubject(List<History> histories) {
    private static final int NAMED_IMAGES = 4;

    /** The release of the built-in stack, or a custom stack with its images. */
    public String release() {
        return histories.stream()
                .map(history -> release(history.began().setting()))
                .distinct()
                .collect(Collectors.joining("; "));
    }

    private static String release(Setting setting) {
        var release = setting.conditions().release();
        if (!release.product().isEmpty()) {
            return release.title()
                    .map(title -> title + ", chart and values " + release.checksum())
                    .orElse("no " + release.product() + " release");
        }
        var images = setting.conditions().images().keySet();
        return setting.profile() + (images.isEmpty() ? "" : " with " + Words.first(NAMED_IMAGES, images));
    }

    /** The requests of the judged clients in the attempts that had a fault; empty if there were none. */
    public Optional<String> load() {
        var loaded = histories.stream()
                .filter(history -> history.injectedAt().isPresent()
                        && !history.externalClients().isEmpty())
                .toList();
        if (loaded.isEmpty()) {
            return Optional.empty();
        }
        var requests = loaded.stream().mapToInt(RunSubject::perSecond).summaryStatistics();
        var percent = loaded.stream().mapToInt(RunSubject::percent).summaryStatistics();
        var full = percent.getMin() == ExperimentConditions.FULL_RATE && percent.getMax() == percent.getMin();
        return Optional.of(range(requests) + (requests.getMax() == 1 ? " request" : " requests") + " a second"
                + (full ? "" : ", with the rates at " + range(percent) + "%"));
    }

    private static int perSecond(History history) {
        var second = (double) Duration.ofSeconds(1).toNanos();
        var rate = history.externalClients().stream()
                .distinct()
                .mapToDouble(client -> second / client.spacing().toNanos())
                .sum();
        return (int) Math.max(1, Math.round(rate));
    }

    private static int percent(History history) {
        return history.began().setting().conditions().ratePercent()
                * history.fittedPercent()
                / ExperimentConditions.FULL_RATE;
    }

    private static String range(IntSummaryStatistics values) {
        return values.getMin() + (values.getMax() == values.getMin() ? "" : " to " + values.getMax());
    }
}
