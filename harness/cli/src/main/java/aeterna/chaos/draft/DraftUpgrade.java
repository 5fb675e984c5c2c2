package aeterna.chaos.draft;

import aeterna.chaos.audit.Audit;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.NextUpgrade;
import aeterna.chaos.audit.Rule;
import aeterna.chaos.audit.Severity;
import aeterna.chaos.audit.input.SecondRendering;
import aeterna.chaos.audit.kubernetes.controllers.UpgradeRules;
import aeterna.chaos.audit.kubernetes.network.SelectorRules;
import aeterna.chaos.custom.deploy.RenderedSource;
import aeterna.chaos.manifest.ChartCapabilities;
import aeterna.chaos.manifest.HelmTemplate;
import aeterna.chaos.manifest.SourceFormat;
import aeterna.chaos.model.Topology;
import aeterna.chaos.yaml.Yaml;
import java.util.List;
import java.util.stream.Stream;
import org.apache.commons.lang3.StringUtils;

/** Warns of the audit's findings that make the upgrade of {@code --against} fail. */
final class DraftUpgrade {
    private static final List<Rule> RULES = List.of(
            SelectorRules.VERSION_IN_SELECTOR, UpgradeRules.VERSION_IN_IMMUTABLE_FIELD, UpgradeRules.PASSWORD_CHANGES);

    private DraftUpgrade() {}

    /** One comment for each warning. */
    static List<String> comments(List<RenderedSource> sources, Topology topology) {
        var upgrade = new NextUpgrade();
        for (var source : sources) {
            source.step().part().ifPresent(part -> upgrade.addRules(source.objects(), part.rules()));
            source.step()
                    .source()
                    .filter(chart ->
                            chart.kind() == SourceFormat.HELM && chart.remote().isEmpty())
                    .ifPresent(chart -> SecondRendering.addTo(
                            upgrade,
                            source.objects(),
                            new HelmTemplate(
                                    source.programs(),
                                    source.release(),
                                    source.step().namespace().orElse(source.namespace()),
                                    Stream.concat(
                                                    HelmTemplate.values(chart.values(), chart.set()).stream(),
                                                    chart.options().stream())
                                            .toList(),
                                    ChartCapabilities.ofTestbed()
                                            .after(objectsOf(sources.subList(0, sources.indexOf(source))))),
                            chart.path()));
        }
        return new Audit(RULES)
                .of(Manifests.of(objectsOf(sources), upgrade, topology)).stream()
                        .filter(found -> found.about().severity() != Severity.INFO)
                        .map(found -> StringUtils.normalizeSpace("# Expect BROKEN in the upgrade of --against: in "
                                + found.issue().object() + ", " + found.issue().what()
                                + ". See: ./chaos audit --explain "
                                + found.about().id()))
                        .toList();
    }

    private static List<Yaml> objectsOf(List<RenderedSource> sources) {
        return sources.stream().flatMap(source -> source.objects().stream()).toList();
    }
}
