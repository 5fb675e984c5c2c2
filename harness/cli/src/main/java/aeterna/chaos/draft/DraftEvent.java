package aeterna.chaos.draft;

import java.util.Optional;

/** What an experiment of a draft does to its target. */
enum DraftEvent {
    CRASH("pod-kill", "kill-pod-abruptly", "a crash"),
    STOP("pod-stop", "kill-pod-gracefully", "a graceful kill"),
    ROLLOUT("rollout", "roll-out", "a rollout"),
    DRAIN("drain", "drain-node", "a drain"),
    EVICTION("eviction", "evict-node", "an eviction"),
    NODE_FAILURE("node-failure", "power-off-node", "a node failure"),
    IN_FLIGHT("in-flight", "power-off-node", "requests in flight during a failure"),
    ZONE_FAILURE("zone-failure", "power-off-zone", "a zone failure"),
    STANDBY_FAILURE("standby-failure", "fail-pod", "a standby's failure");

    private final String prefix;
    private final String fault;
    private final String phrase;

    DraftEvent(String prefix, String fault, String phrase) {
        this.prefix = prefix;
        this.fault = fault;
        this.phrase = phrase;
    }

    /** The start of an experiment's name. */
    String prefix() {
        return prefix + "-";
    }

    /** The fault's name in the catalogue. */
    String fault() {
        return fault;
    }

    /** A setting that an upgrade does not test. */
    enum Tested {
        REPLICAS_AND_PROBES,
        BUDGETS,
        PLACEMENT
    }

    /** The setting for which a pull request should run it. */
    Optional<Tested> tested() {
        return switch (this) {
            case CRASH, STOP -> Optional.of(Tested.REPLICAS_AND_PROBES);
            case DRAIN, EVICTION -> Optional.of(Tested.BUDGETS);
            case NODE_FAILURE, ZONE_FAILURE -> Optional.of(Tested.PLACEMENT);
            case ROLLOUT, IN_FLIGHT, STANDBY_FAILURE -> Optional.empty();
        };
    }

    /** Its name in a sentence. */
    String phrase() {
        return phrase;
    }
}
