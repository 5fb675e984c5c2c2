package aeterna.chaos.manifest.gitops;

import aeterna.chaos.manifest.KubeObjects;
import aeterna.chaos.manifest.RemoteChart;
import aeterna.chaos.manifest.gitops.GitOpsPart.NamedChart;
import aeterna.chaos.yaml.Yaml;
import aeterna.chaos.yaml.YamlText;
import java.util.ArrayList;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Reads a HelmChart of k3s, with the HelmChartConfig of the same name. */
final class K3sChart {
    private K3sChart() {}

    static NamedChart of(Yaml chart, FluxObjects objects) {
        var name = KubeObjects.name(chart);
        var spec = chart.get("spec");
        var location = spec.get("chart");
        if (location.text().contains("%{") || !(spec.has("repo") || RemoteChart.isReference(location.text()))) {
            throw ControllerFields.refusal(chart, location, "'chart: " + location.text() + "'");
        }
        var values = new ArrayList<String>();
        var config = objects.find(chart, Yaml.parse(name, "{kind: HelmChartConfig, name: " + YamlText.of(name) + "}"));
        for (var layer : Stream.concat(Stream.of(chart), config.stream()).toList()) {
            ControllerFields.check(layer, "HelmChart", layer.get("spec"));
            layer.at("spec", "valuesContent").ifPresent(content -> values.add(content.text()));
            layer.at("spec", "values").ifPresent(inline -> values.add(inline.document()));
        }
        var options = new ArrayList<String>();
        new TreeMap<>(spec.at("set").map(Yaml::map).orElse(Map.of())).forEach((key, value) -> {
            var typed = value.text().matches("(?i)true|false|null")
                    || (value.isPlain() && value.text().matches("-?\\d+"));
            options.addAll(NamedChart.set(key, NamedChart.withEscapedCommas(value.text()), !typed));
        });
        var version = spec.textAt("version").filter(text -> !text.isEmpty());
        var remote = new RemoteChart(location.text(), spec.textAt("repo"), version, spec.isTrue("plainHTTP"));
        var files = values.stream().map(Checkout::valuesFile).toList();
        var flags = NamedChart.flags(
                spec, Map.of("takeOwnership", "--take-ownership", "forceConflicts", "--force-conflicts"));
        return new NamedChart(
                objects.checkout().root(),
                Optional.of(remote),
                name,
                files,
                options,
                false,
                UpgradeSettings.plain(options, flags));
    }
}
