package aeterna.chaos.custom.deploy;

import aeterna.chaos.fault.change.HelmRelease;
import aeterna.chaos.fault.change.HelmUpgrade;
import aeterna.chaos.manifest.gitops.GitOpsPart;
import aeterna.chaos.manifest.gitops.UpgradeSettings;
import aeterna.chaos.manifest.gitops.UpgradeSettings.CrdPolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Deploys one chart of a version over the previous version. Each method returns the chart with the objects that Helm has installed. */
record ChartChange(ChangeWaits waits, DeployedVersion previous, DeployedVersion next, RenderedSource chart) {
    private HelmRelease helm() {
        return chart.on(waits.settings().testbed(), ChangeWaits.limit(chart));
    }

    RenderedSource upgrade() {
        return watching(this::upgradeOrInstall);
    }

    /** A GitOps rollback reverts the commit, so its controller upgrades to the earlier chart. It rolls back only a failed upgrade. */
    RenderedSource rollBack(int revision) {
        return watching(() -> {
            var reverts = chart.controllerUpgrade().isPresent()
                    && helm().latest().filter(HelmRelease.Revision::deployed).isPresent();
            if (reverts || previous.sameRelease(chart).isEmpty()) {
                upgradeOrInstall();
            } else {
                HelmUpgrade.rollBack(helm(), revision);
            }
        });
    }

    private RenderedSource watching(Runnable helm) {
        ChartInstaller.run(
                helm,
                List.of(),
                chart,
                waits.within(chart.place(), ChangeWaits.limit(chart)),
                waits.settings().clock());
        return chart.with(helm().objects(chart.place()));
    }

    private void upgradeOrInstall() {
        var earlier = previous.sameRelease(chart);
        var reinstalls = chart.controllerUpgrade()
                        .filter(UpgradeSettings::reinstallsRenamed)
                        .isPresent()
                && earlier.flatMap(ChartChange::name)
                        .filter(name -> !name.equals(name(chart).orElseThrow()))
                        .isPresent();
        if (reinstalls) {
            helm().uninstall();
        }
        if (reinstalls || earlier.isEmpty()) {
            helm().install(next.helmChart(chart, chart.chart().arguments()));
            return;
        }
        var arguments = new ArrayList<>(chart.upgradeChart().arguments());
        var release = helm();
        if (chart.controllerUpgrade().isPresent()) {
            var settings = chart.controllerUpgrade().get();
            applyCrds(settings.crds());
            arguments.addAll(release.upgradeFlags(settings.flags()));
            release = release.waiting(settings.waits());
        }
        HelmUpgrade.of(release, next.helmChart(chart, arguments), chart.objects(), chart.place())
                .perform(waits.settings().clock());
    }

    private static Optional<String> name(RenderedSource chart) {
        return chart.step().part().flatMap(GitOpsPart::chart).map(GitOpsPart.NamedChart::name);
    }

    /** Helm itself never upgrades the CRDs of a {@code crds} directory. */
    private void applyCrds(CrdPolicy policy) {
        if (policy == CrdPolicy.SKIP
                || (chart.definitions().isEmpty() && !chart.chart().options().contains("--skip-crds"))) {
            return;
        }
        var files = chart.upgradeChart()
                .byFile(
                        chart.programs(),
                        chart.release(),
                        chart.releaseNamespace(),
                        chart.earlierAmong(next.sources().toList()));
        var crds = files.keySet().stream()
                .filter(file -> file.matches("(charts/[^/]+/)*crds/.*"))
                .flatMap(file -> files.get(file).stream())
                .filter(crd ->
                        policy == CrdPolicy.CREATE_REPLACE || !chart.id(crd).exists(waits.cluster()))
                .toList();
        crds.forEach(crd -> waits.cluster().apply(crd.document()));
        waits.until(chart.place(), new SourceReadiness(waits.cluster(), chart.with(crds))::definitions);
    }
}
