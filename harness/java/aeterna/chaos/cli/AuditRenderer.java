package aeterna.chaos.cli;

import aeterna.chaos.audit.input.ManifestRenderer;
import aeterna.chaos.own.ManifestSource;
import aeterna.chaos.process.Programs;
import aeterna.chaos.yaml.Yaml;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

/** Renders the audit's charts and overlays in the same way as those of a custom stack. */
record AuditRenderer(Programs programs, String namespace, List<Path> values, List<String> set)
        implements ManifestRenderer {
    private static final String RELEASE_NAME = "[a-z0-9]([a-z0-9-]{0,51}[a-z0-9])?";

    @Override
    public String chart(Path chart) {
        return ManifestSource.render(programs, chart, release(chart), namespace, values, set);
    }

    @Override
    public String overlay(Path directory) {
        return ManifestSource.render(programs, directory, "", namespace, List.of(), List.of());
    }

    @Override
    public boolean isInstalled(Yaml object) {
        return ManifestSource.isInstalled(object);
    }

    /** The chart's name: it differs between the charts of a repository, and does not depend on where that is checked out. */
    private static String release(Path chart) {
        var name = Files.isDirectory(chart)
                ? Yaml.read(chart.resolve("Chart.yaml")).textAt("name").orElse("")
                : chart.getFileName().toString().replaceFirst("(-v?\\d+\\.\\d+.*)?\\.tgz$", "");
        var lowerCase = name.toLowerCase(Locale.ROOT);
        return lowerCase.matches(RELEASE_NAME) ? lowerCase : "release";
    }
}
