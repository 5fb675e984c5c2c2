package aeterna.chaos.audit.stores.postgres;

import aeterna.chaos.audit.Findings;
import aeterna.chaos.audit.Manifests;
import aeterna.chaos.audit.Rule;
import aeterna.chaos.audit.Severity;
import aeterna.chaos.audit.stores.settings.PostgresCluster;
import aeterna.chaos.model.TimerText;
import aeterna.chaos.model.Words;
import aeterna.chaos.yaml.Yaml;

/** The rules for the timers and probes of a CloudNativePG failover. */
public final class FailoverRules {
    private FailoverRules() {}

    /** A wal_receiver_timeout that expires while the Service still routes to a frozen primary. */
    public static final Rule SHORT_WAL_RECEIVER_TIMEOUT = new Rule(
            "standby-hangs-with-primary",
            Severity.WARNING,
            "After the primary freezes, its standbys can reconnect to it and wait indefinitely. Synchronous commits on the"
                    + " new primary then wait too.",
            "Set wal_receiver_timeout 4 s above the time that Kubernetes needs to detect a failed node: 60s with the"
                    + " default timers, 16s with the shortest.",
            "https://www.postgresql.org/docs/current/runtime-config-replication.html#GUC-WAL-RECEIVER-TIMEOUT",
            "PostgresPrimaryHungScenario",
            Rule.forEach(PostgresCluster::of, FailoverRules::shortWalReceiverTimeout));

    /** A standby notices up to half of wal_sender_timeout early, and the Service changes a second late. */
    private static final double MIN_RECEIVER_TIMEOUT = PostgresCluster.SILENT_NODE_NOTICED + 3.5;

    private static void shortWalReceiverTimeout(PostgresCluster cluster, Manifests manifests, Findings findings) {
        var timeout = cluster.settings().walTimer("wal_receiver_timeout");
        var unreadable = cluster.parameter("wal_receiver_timeout")
                .filter(text -> TimerText.seconds(text).isEmpty());
        if (cluster.settings().confirming() > 0
                && unreadable.isEmpty()
                && timeout.toMillis() / 1e3 < MIN_RECEIVER_TIMEOUT) {
            findings.at(
                    cluster.place("postgresql", "parameters", "wal_receiver_timeout"),
                    cluster.id(),
                    "standbys reconnect to the -rw Service after " + Words.of(timeout)
                            + " (wal_receiver_timeout), and it routes to a frozen primary for at least "
                            + PostgresCluster.SILENT_NODE_NOTICED + " s",
                    "spec: {postgresql: {parameters: {wal_receiver_timeout: 60s}}}");
        }
    }

    /** A CloudNativePG primary lease that is too long for a failover within 30 seconds. */
    public static final Rule LONG_PRIMARY_LEASE = new Rule(
            "lease-outlasts-promise",
            Severity.INFO,
            "After the primary's node fails, writes are unavailable for longer than 30 s.",
            "Shorten primaryLease: a duration of 6 s, a renew deadline of 4 s and a retry period of 1 s. This costs one"
                    + " API write per second.",
            PostgresCluster.DOCS + "failover/#tuning-the-primary-lease",
            "PostgresPrimaryNodeLossScenario",
            Rule.forEach(PostgresCluster::of, FailoverRules::longPrimaryLease));

    private static void longPrimaryLease(PostgresCluster cluster, Manifests manifests, Findings findings) {
        var lease = cluster.lease();
        var whole = PostgresCluster.SILENT_NODE_NOTICED + lease + PostgresCluster.WORK;
        if (cluster.instances() > 1 && whole > PostgresCluster.PROMISED) {
            findings.at(
                    cluster.place("primaryLease"),
                    cluster.id(),
                    "a standby waits " + lease + " s for the lease of a failed primary, so a failover takes at least "
                            + whole + " s",
                    "spec: {primaryLease: {leaseDurationSeconds: 6, renewDeadlineSeconds: 4, retryPeriodSeconds:"
                            + " 1}}");
        }
    }

    /** CloudNativePG readiness probe settings that detect a hung primary too late for a failover within 30 seconds. */
    public static final Rule SLOW_PRIMARY_READINESS_PROBE = new Rule(
            "hung-primary-noticed-late",
            Severity.INFO,
            "Replacing a primary that hangs takes longer than 30 s.",
            "Probe more often: set probes.readiness to periodSeconds: 2, timeoutSeconds: 2 and failureThreshold: 3.",
            PostgresCluster.DOCS + "instance_manager/#readiness-probe",
            "PostgresPrimaryHungScenario",
            Rule.forEach(PostgresCluster::of, FailoverRules::slowPrimaryReadinessProbe));

    private static void slowPrimaryReadinessProbe(PostgresCluster cluster, Manifests manifests, Findings findings) {
        var noticed = cluster.settings().probe("readiness").secondsToNoticeHang();
        // Another rule reports a longer lease.
        var whole = noticed + Math.min(cluster.lease(), PostgresCluster.SILENT_NODE_NOTICED) + PostgresCluster.WORK;
        if (cluster.instances() > 1 && whole > PostgresCluster.PROMISED) {
            findings.at(
                    cluster.place("probes", "readiness"),
                    cluster.id(),
                    "a hung primary is detected after " + noticed + " s, so a failover takes at least " + whole + " s",
                    "spec: {probes: {readiness: {periodSeconds: 2, timeoutSeconds: 2, failureThreshold: 3}}}");
        }
    }

    /** A CloudNativePG cluster whose stopDelay or switchoverDelay is longer than five minutes. */
    public static final Rule LONG_STOP_DELAY = new Rule(
            "endless-stop",
            Severity.WARNING,
            "A primary that cannot shut down, because it hangs or its WAL archive is unreachable, delays"
                    + " its successor by up to that time.",
            "Set stopDelay to 30 and switchoverDelay to between 10 and 60. A shutdown that takes longer becomes a crash"
                    + " recovery, and some WAL may not be archived.",
            PostgresCluster.DOCS + "instance_manager/#shutdown-control",
            "PostgresPrimaryHungScenario",
            Rule.forEach(PostgresCluster::of, FailoverRules::longStopDelay));

    /** Seconds. */
    private static final int MAX_STOP_DELAY = 300;

    private static void longStopDelay(PostgresCluster cluster, Manifests manifests, Findings findings) {
        var stop = cluster.settings().stopDelay().toSeconds();
        var switchover = cluster.settings().switchoverDelay().toSeconds();
        if (cluster.instances() > 1 && Math.max(stop, switchover) > MAX_STOP_DELAY) {
            findings.at(
                    stop > MAX_STOP_DELAY ? cluster.place("stopDelay") : cluster.place("switchoverDelay"),
                    cluster.id(),
                    "a shutdown can take " + stop + " s (stopDelay), and a switchover " + switchover
                            + " s (switchoverDelay)",
                    "spec: {stopDelay: 30, switchoverDelay: 30}");
        }
    }

    /** A CloudNativePG cluster with the primary isolation check turned off. */
    public static final Rule ISOLATION_CHECK_OFF = new Rule(
            "isolation-check-off",
            Severity.WARNING,
            "During a network partition, clients of the old primary can read stale data and make writes that are later discarded.",
            "Keep probes.liveness.isolationCheck on. It stops a primary that reaches neither the API server nor another instance.",
            PostgresCluster.DOCS + "instance_manager/#primary-isolation",
            "PostgresPartitionedScenario",
            Rule.forEach(PostgresCluster::of, FailoverRules::isolationCheckOff));

    private static void isolationCheckOff(PostgresCluster cluster, Manifests manifests, Findings findings) {
        cluster.spec()
                .at("probes", "liveness", "isolationCheck", "enabled")
                .filter(Yaml::isFalse)
                .ifPresent(off -> findings.at(
                        off,
                        cluster.id(),
                        "an isolated primary keeps serving",
                        "spec: {probes: {liveness: {isolationCheck: {enabled: true}}}}"));
    }

    /** A CloudNativePG cluster with a failoverDelay above one second. */
    public static final Rule FAILOVER_DELAYED = new Rule(
            "failover-delayed",
            Severity.WARNING,
            "Every failover takes this much longer, regardless of other settings.",
            "Set failoverDelay to 0 or 1, unless short network interruptions are more frequent than real failures.",
            PostgresCluster.DOCS + "failover/#delayed-failover",
            "PostgresPrimaryLossScenario",
            Rule.forEach(PostgresCluster::of, FailoverRules::failoverDelayed));

    /** In seconds. A short delay is useful: it avoids a failover when the kubelet restarts the primary. */
    private static final int MAX_FAILOVER_DELAY = 1;

    private static void failoverDelayed(PostgresCluster cluster, Manifests manifests, Findings findings) {
        var delay = cluster.settings().failoverDelay().toSeconds();
        if (delay > MAX_FAILOVER_DELAY) {
            findings.at(
                    cluster.place("failoverDelay"),
                    cluster.id(),
                    "each failover starts " + delay + " s late",
                    "spec: {failoverDelay: 0}");
        }
    }
}
