package aeterna.chaos.audit.input;

import aeterna.chaos.audit.NextUpgrade;
import aeterna.chaos.manifest.HelmTemplate;
import aeterna.chaos.model.Problem;
import aeterna.chaos.yaml.Yaml;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Renders a local chart a second time, to find the values that each upgrade changes. */
public final class SecondRendering {
    private SecondRendering() {}

    /** Adds the second rendering of a chart's objects. */
    public static void addTo(NextUpgrade upgrade, List<Yaml> objects, HelmTemplate helm, Path chart) {
        if (objects.stream().noneMatch(NextUpgrade::concerns)) {
            return;
        }
        try {
            var templates = new ChartTemplates(chart);
            upgrade.addRendering(
                    objects,
                    HelmTemplate.byFile(render(helm, chart)).entrySet().stream()
                            .flatMap(file -> templates.readsCluster(file.getKey())
                                    ? file.getValue().stream().map(SecondRendering::withoutValues)
                                    : file.getValue().stream())
                            .toList());
        } catch (IOException | UncheckedIOException unreadable) {
            throw new Problem("cannot read the templates of " + chart, "Check their permissions.", unreadable);
        }
    }

    private static String render(HelmTemplate helm, Path chart) {
        var options = Stream.concat(helm.options().stream(), Stream.of("--is-upgrade"));
        try {
            return new HelmTemplate(
                            helm.programs(), helm.release(), helm.namespace(), options.toList(), helm.capabilities())
                    .render(chart);
        } catch (Problem refused) {
            // Some charts refuse an upgrade if lookup finds no password, which it never does without a cluster.
            return helm.render(chart);
        }
    }

    /** With a cluster, {@code lookup} may keep any value, so none of them counts as changed. */
    private static Yaml withoutValues(Yaml object) {
        return object.patched(Yaml.parse("lookup", "{data: null, stringData: null, spec: null}"));
    }
}
