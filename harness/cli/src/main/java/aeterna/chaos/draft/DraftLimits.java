package aeterna.chaos.draft;

import aeterna.chaos.custom.deploy.DataOwners;
import aeterna.chaos.floor.Configuration;
import aeterna.chaos.manifest.ContainerProbe;
import aeterna.chaos.manifest.ManifestModel;
import aeterna.chaos.model.FailureMode;
import aeterna.chaos.model.testbed.NodeTimers;
import aeterna.chaos.yaml.Yaml;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;

/** Recovery times that a sound stack can keep under some node timers: the worst case of the timers, and a margin. */
record DraftLimits(ManifestModel stack, NodeTimers timers) {
    private static final long STEP = 5;

    /** For routing and reconnects. */
    private static final long MARGIN = 10;

    /** For an election whose timers the manifests do not show. */
    private static final long ELECTION = 25;

    /** The formula of a single pod allows this long for its start. */
    private static final long START = 30;

    /** Sentinel's {@code down-after-milliseconds} and Patroni's {@code ttl} have this default. */
    private static final long FAILOVER_TIMER = 30;

    private static final Pattern DOWN_AFTER = Pattern.compile("down-after-milliseconds\\s+\\S+\\s+(\\d{1,7})\\b");

    /** Stands for pods that have no formula. */
    private static final String REPLICATED = "{apiVersion: apps/v1, kind: Deployment, spec: {replicas: 2}}";

    /** The limit, in steps of five seconds; empty if the target cannot recover while the fault lasts. */
    Optional<Duration> after(FailureMode failure, DraftTarget target) {
        var home = target.service().<ManifestModel>map(DraftService::manifests).orElse(stack);
        var configuration = new Configuration(home, timers);
        // A Service can select one pod of a workload, or the pods of several.
        var formula = target.pods()
                .map(pods -> configuration.formula(pods.withReplicas(target.single() ? 1 : 2)))
                .or(() -> target.owner().flatMap(configuration::formula));
        var worst = formula.or(() -> configuration.formula(Yaml.parse("pods", REPLICATED)))
                .orElseThrow()
                .after(failure)
                .most();
        if (worst.never()) {
            return Optional.empty();
        }
        // The formula of an operator's resource includes its election.
        var complete = formula.isPresent() && target.pods().isEmpty();
        var seconds = worst.total().toSeconds() + (complete ? STEP : margin(target));
        return Optional.of(Duration.ofSeconds((seconds + STEP - 1) / STEP * STEP));
    }

    private static long margin(DraftTarget target) {
        if (target.single()) {
            return Math.max(0, probeDelay(target).toSeconds() + MARGIN + STEP - START);
        }
        var elects = target.isLeader()
                || target.is("StatefulSet")
                || target.owner().filter(DataOwners::holdsData).isPresent();
        return elects ? Math.max(ELECTION, failoverTimer(target) + MARGIN + STEP) : MARGIN;
    }

    private static long failoverTimer(DraftTarget target) {
        var stated = target.service()
                .map(DraftService::environment)
                .flatMap(settings -> settings.configured(DOWN_AFTER)
                        .map(found -> found.group(1))
                        .findFirst()
                        .or(() -> settings.variable(".*DOWN_AFTER(_MILLISECONDS)?")
                                .flatMap(variable -> variable.text()))
                        .filter(text -> text.matches("\\d{1,7}")));
        var byDefault = target.owner()
                .filter(owner -> Pattern.compile("(?i)sentinel|patroni|spilo|acid\\.zalan")
                        .matcher(owner.scalarText())
                        .find());
        return stated.map(millis -> Long.parseLong(millis) / 1000).orElse(byDefault.isPresent() ? FAILOVER_TIMER : 0);
    }

    /** How long the probes alone can keep a started pod from being Ready. */
    static Duration probeDelay(DraftTarget target) {
        return Duration.ofSeconds(target.pods().stream()
                .flatMap(pods -> pods.containers().stream())
                .mapToLong(ContainerProbe::secondsToReady)
                .max()
                .orElse(0));
    }
}
