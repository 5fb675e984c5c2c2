package aeterna.chaos.cli.audit;

import aeterna.chaos.audit.input.AuditRenderer;
import aeterna.chaos.manifest.ChartCapabilities;
import aeterna.chaos.manifest.RemoteChart;
import aeterna.chaos.process.Programs;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Option;

/** How the audit renders Helm charts; a picocli mixin. */
final class AuditChartOptions {
    @Option(
            names = {"-f", "--values"},
            paramLabel = "FILE",
            description = "A values file for the Helm chart. Repeatable.")
    private List<Path> values = new ArrayList<>();

    @Option(names = "--set", paramLabel = "KEY=VALUE", description = "A value for the Helm chart. Repeatable.")
    private List<String> set = new ArrayList<>();

    @Option(
            names = "--kube-version",
            paramLabel = "VERSION",
            description = "The Kubernetes version that charts see (default: the testbed's).")
    private String kubeVersion;

    @Option(
            names = "--api-versions",
            paramLabel = "API",
            split = ",",
            description = "An API that charts see in addition to the testbed's and the input's. Repeatable.")
    private List<String> apiVersions = new ArrayList<>();

    /** @param directory where relative paths start */
    AuditRenderer renderer(Programs programs, String namespace, Path directory, Map<String, RemoteChart> remote) {
        var testbed = ChartCapabilities.ofTestbed()
                .with(apiVersions.stream().map(ChartCapabilities::validApi).toList());
        return new AuditRenderer(
                programs,
                namespace,
                values.stream().map(directory::resolve).toList(),
                set,
                kubeVersion == null ? testbed : new ChartCapabilities(kubeVersion, testbed.apiVersions()),
                remote,
                Optional.empty());
    }
}
