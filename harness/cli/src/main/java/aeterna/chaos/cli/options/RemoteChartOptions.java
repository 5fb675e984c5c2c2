package aeterna.chaos.cli.options;

import aeterna.chaos.manifest.RemoteChart;
import aeterna.chaos.model.Problem;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options that locate a chart in a repository or a registry; a picocli mixin. */
public final class RemoteChartOptions {
    @Option(
            names = "--repo",
            paramLabel = "URL|NAME",
            description = "The Helm repository of the chart that the last argument names.")
    private String repo;

    @Option(
            names = "--chart-version",
            paramLabel = "VERSION",
            description = "The version of the remote chart that the last argument names (default: the latest).")
    private String version;

    @Option(names = "--plain-http", description = "Connect to oci:// registries without TLS.")
    private boolean plainHttp;

    /** The arguments that are remote charts. Refuses an option that applies to none. */
    public Map<String, RemoteChart> among(List<String> arguments) {
        var charts = new HashMap<String, RemoteChart>();
        var last = arguments.isEmpty() ? "" : arguments.getLast();
        for (var argument : arguments) {
            var isLast = argument.equals(last);
            var repository = Optional.ofNullable(repo).filter(any -> isLast);
            if (repository.isPresent() || RemoteChart.isReference(argument)) {
                charts.put(
                        argument,
                        new RemoteChart(
                                argument,
                                repository,
                                Optional.ofNullable(version).filter(any -> isLast),
                                plainHttp && RemoteChart.isOci(repository.orElse(argument))));
            }
        }
        if ((repo != null || version != null) && !charts.containsKey(last)) {
            throw new Problem(
                    (repo != null ? "--repo" : "--chart-version")
                            + " has no effect unless the last argument is a remote chart",
                    "Specify oci://REGISTRY/CHART, or a chart's name and --repo.");
        }
        if (plainHttp && charts.values().stream().noneMatch(RemoteChart::plainHttp)) {
            throw new Problem("--plain-http has no effect without an oci:// chart", "Remove --plain-http.");
        }
        return charts;
    }
}
