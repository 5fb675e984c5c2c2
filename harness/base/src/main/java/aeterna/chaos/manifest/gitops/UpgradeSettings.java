package aeterna.chaos.manifest.gitops;

import aeterna.chaos.yaml.Yaml;
import java.util.ArrayList;
import java.util.List;

/**
 * How a controller upgrades a chart.
 *
 * @param options Helm's options that affect the rendering
 * @param flags Helm's options that only {@code helm upgrade} has
 * @param waits whether the hooks wait for the workloads
 * @param reinstallsRenamed whether a release is uninstalled first if its chart has another name
 */
public record UpgradeSettings(
        List<String> options, List<String> flags, boolean waits, CrdPolicy crds, boolean reinstallsRenamed) {
    /** What happens to the CRDs in a chart's {@code crds} directory. */
    public enum CrdPolicy {
        SKIP,
        CREATE,
        CREATE_REPLACE
    }

    /** As {@code helm upgrade} does it. */
    static UpgradeSettings plain(List<String> options, List<String> flags) {
        return new UpgradeSettings(options, flags, false, CrdPolicy.SKIP, false);
    }

    /**
     * As Flux does it.
     *
     * @param settings the {@code upgrade} field of a HelmRelease
     */
    static UpgradeSettings ofFlux(Yaml settings, List<String> options) {
        var waits = !settings.isTrue("disableWait");
        var flags = new ArrayList<>(List.of("--force-conflicts"));
        if (!settings.isTrue("disableTakeOwnership")) {
            flags.add("--take-ownership");
        }
        if (waits && !settings.isTrue("disableWaitForJobs")) {
            flags.add("--wait-for-jobs");
        }
        if (settings.isTrue("force")) {
            flags.add("--force");
        }
        if (settings.isTrue("preserveValues")) {
            flags.addAll(List.of("--reset-values=false", "--reuse-values"));
        }
        var crds = switch (settings.textAt("crds").orElse("Create")) {
            case "Skip" -> CrdPolicy.SKIP;
            case "Create" -> CrdPolicy.CREATE;
            case "CreateReplace" -> CrdPolicy.CREATE_REPLACE;
            default ->
                throw settings.get("crds").problem("unknown policy for CRDs", "Specify Skip, Create or CreateReplace.");
        };
        return new UpgradeSettings(
                options, flags, waits, crds, !settings.is("InPlaceUpdate", "chartNameChangeStrategy"));
    }
}
