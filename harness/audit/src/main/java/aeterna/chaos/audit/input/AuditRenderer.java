package aeterna.chaos.audit.input;

import aeterna.chaos.manifest.ChartCapabilities;
import aeterna.chaos.manifest.HelmTemplate;
import aeterna.chaos.manifest.RemoteChart;
import aeterna.chaos.manifest.SourceFormat;
import aeterna.chaos.process.Programs;
import aeterna.chaos.yaml.Yaml;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Renders the audit's charts and overlays in the same way as those of a custom stack. */
public record AuditRenderer(
        Programs programs,
        String namespace,
        List<Path> values,
        List<String> set,
        ChartCapabilities capabilities,
        Map<String, RemoteChart> remote) {
    private static final String RELEASE_NAME = "[a-z0-9]([a-z0-9-]{0,51}[a-z0-9])?";

    /** The output of {@code helm template} for a chart that is installed after the given objects. */
    String chart(InputChart chart, List<Yaml> earlier) {
        var name = chart.path()
                .map(AuditRenderer::name)
                .orElseGet(() -> remote.get(chart.name()).name())
                .toLowerCase(Locale.ROOT);
        var helm = new HelmTemplate(
                programs,
                name.matches(RELEASE_NAME) ? name : "release",
                namespace,
                HelmTemplate.values(values, set),
                capabilities.after(earlier));
        return chart.path().map(helm::render).orElseGet(() -> helm.render(remote.get(chart.name())));
    }

    /** The chart's name: it differs between the charts of a repository, and does not depend on where that is checked out. */
    private static String name(Path chart) {
        return Files.isDirectory(chart)
                ? Yaml.read(chart.resolve(SourceFormat.CHART)).textAt("name").orElse("")
                : chart.getFileName().toString().replaceFirst("(-v?\\d+\\.\\d+.*)?\\.tgz$", "");
    }
}
