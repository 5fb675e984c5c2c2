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
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Renders the audit's charts and overlays in the same way as those of a custom stack.
 *
 * @param release empty to name each release after its chart
 */
public record AuditRenderer(
        Programs programs,
        String namespace,
        List<Path> values,
        List<String> set,
        ChartCapabilities capabilities,
        Map<String, RemoteChart> remote,
        Optional<String> release) {
    private static final String RELEASE_NAME = "[a-z0-9]([a-z0-9-]{0,51}[a-z0-9])?";
    private static final Pattern SET_KEY = Pattern.compile("(?:^|(?<!\\\\),)([\\w.-]+)[^=,]*=(?!null(?:,|$))");

    /** The output of {@code helm template} for a chart that is installed after the given objects. */
    String chart(InputChart chart, List<Yaml> earlier) {
        var helm = helm(chart, earlier);
        return chart.path().map(helm::render).orElseGet(() -> helm.render(remote.get(chart.name())));
    }

    HelmTemplate helm(InputChart chart, List<Yaml> earlier) {
        var name = name(chart);
        return new HelmTemplate(
                programs,
                release.orElse(name.matches(RELEASE_NAME) ? name : "release"),
                namespace,
                HelmTemplate.values(values, set),
                capabilities.after(earlier));
    }

    /** One document for each key that {@code --set} gives a value. The value is left out, because it may be a password. */
    List<Yaml> setKeys() {
        return set.stream()
                .flatMap(argument -> SET_KEY.matcher(argument).results())
                .map(key -> Yaml.parse("--set", "given").under(key.group(1).split("\\.", -1)))
                .toList();
    }

    String name(InputChart chart) {
        return chart.path()
                .map(AuditRenderer::localName)
                .orElseGet(() -> remote.get(chart.name()).name())
                .toLowerCase(Locale.ROOT);
    }

    /** The chart's name: it differs between the charts of a repository, and does not depend on where that is checked out. */
    private static String localName(Path chart) {
        return Files.isDirectory(chart)
                ? Yaml.read(chart.resolve(SourceFormat.CHART)).textAt("name").orElse("")
                : chart.getFileName().toString().replaceFirst("(-v?\\d+\\.\\d+.*)?\\.tgz$", "");
    }
}
