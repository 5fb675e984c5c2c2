package aeterna.chaos.audit.stores.postgres;

import aeterna.chaos.audit.Findings;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.Rule;
import aeterna.chaos.audit.Severity;
import aeterna.chaos.audit.kubernetes.pods.ByteSize;
import aeterna.chaos.audit.kubernetes.pods.ContainerConfig;
import aeterna.chaos.audit.kubernetes.pods.WorkloadCheck;
import aeterna.chaos.audit.stores.settings.PostgresCluster;
import aeterna.chaos.manifest.DataStore;
import aeterna.chaos.manifest.PodClaims;
import aeterna.chaos.manifest.PodController;
import aeterna.chaos.yaml.Yaml;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The rule for the disk space that PostgreSQL's write-ahead log takes. */
public final class WalRules {
    private WalRules() {}

    /** PostgreSQL settings that keep more WAL than its volume holds. */
    public static final Rule WAL_EXCEEDS_VOLUME = new Rule(
            "wal-exceeds-volume",
            Severity.ERROR,
            "The volume fills up with WAL. PostgreSQL then stops, and a standby with the same settings cannot replace it for long.",
            "Enlarge the volume, or lower the setting. The volume must hold wal_keep_size and max_wal_size together.",
            "https://www.postgresql.org/docs/current/wal-configuration.html",
            "DiskFullScenario",
            WalRules::walExceedsVolume);

    /** PostgreSQL always keeps this much. It reaches the other sizes only under load, or while a standby is down. */
    private static final String KEPT = "wal_keep_size";

    private static final List<String> SIZES = List.of(KEPT, "min_wal_size", "max_wal_size", "max_slot_wal_keep_size");
    private static final Pattern ASSIGNMENT =
            Pattern.compile("(?m)(?:^[ \\t]*|-c ?|--)(\\w*wal\\w*_size) *[=:] *['\"]?(-?\\d+ ?[kMGT]?B?)");

    private record Parameter(Yaml place, String value) {}

    private static void walExceedsVolume(Manifests manifests, Findings findings) {
        for (var cluster : PostgresCluster.of(manifests)) {
            var parameters = new HashMap<String, Parameter>();
            SIZES.forEach(name -> cluster.parameter(name)
                    .ifPresent(value -> parameters.put(
                            name, new Parameter(cluster.place("postgresql", "parameters", name), value))));
            cluster.walVolume()
                    .flatMap(volume -> volume.textAt("size")
                            .or(() -> volume.textAt("pvcTemplate", "resources", "requests", "storage")))
                    .flatMap(ByteSize::ofQuantity)
                    .ifPresent(volume -> compare(parameters, volume, cluster.id(), findings));
        }
        WorkloadCheck.written(manifests)
                .filter(PodClaims::has)
                .forEach(pods -> pods.containers().stream()
                        .filter(DataStore.POSTGRESQL::runsIn)
                        .forEach(container -> largestVolume(pods, manifests)
                                .ifPresent(volume -> compare(
                                        parameters(new ContainerConfig(container, pods)),
                                        volume,
                                        pods.id(),
                                        findings.of(pods)))));
    }

    private static Map<String, Parameter> parameters(ContainerConfig config) {
        var parameters = new HashMap<String, Parameter>();
        config.all()
                .forEach(text -> ASSIGNMENT
                        .matcher(text.text())
                        .results()
                        .forEach(found -> parameters.put(found.group(1), new Parameter(text, found.group(2)))));
        return parameters;
    }

    /** The manifests do not show which claim holds the WAL. Empty if the size of one of them is unknown. */
    private static Optional<ByteSize> largestVolume(PodController pods, Manifests manifests) {
        var sizes = Stream.concat(
                        pods.object().listAt("spec", "volumeClaimTemplates").stream()
                                .map(Optional::of),
                        PodClaims.shared(manifests, pods))
                .map(claim -> claim.flatMap(known -> known.textAt("spec", "resources", "requests", "storage"))
                        .flatMap(ByteSize::ofQuantity))
                .toList();
        return sizes.stream().anyMatch(Optional::isEmpty)
                ? Optional.empty()
                : sizes.stream().flatMap(Optional::stream).max(Comparator.comparingDouble(ByteSize::bytes));
    }

    private static void compare(Map<String, Parameter> parameters, ByteSize volume, String object, Findings findings) {
        SIZES.stream()
                .filter(parameters::containsKey)
                .filter(name -> ByteSize.ofSetting(parameters.get(name).value(), ByteSize.MEBIBYTE)
                        .filter(size -> size.fills(volume))
                        .isPresent())
                .findFirst()
                .ifPresent(name -> findings.atMost(Severity.WARNING, !name.equals(KEPT))
                        .at(
                                parameters.get(name).place(),
                                object,
                                name + " is " + parameters.get(name).value().strip()
                                        + ", and the volume of the WAL holds " + volume));
    }
}
